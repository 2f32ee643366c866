// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says on stderr that messages were removed before they could be printed: at once, and then at most once a
// second, however many gaps there are.
#pragma once

#include <optional>

#include <QObject>
#include <QTimer>

#include "core/client/Types.h"

namespace dsmsg::cli {

class GapReport : public QObject
{
    Q_OBJECT

public:
    GapReport();
    /// Prints the gaps that are not reported yet.
    ~GapReport() override;

    void add(const client::MessageGap& gap);

private:
    void tell();

    std::optional<client::MessageGap> untold_;
    QTimer quiet_; ///< the pause after a report
};

} // namespace dsmsg::cli
