// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes many messages from one template. The variables are the same as in the monitor.
#pragma once

#include "app/cli/send/Drafts.h"
#include "app/drafts/DraftMaker.h"

namespace dsmsg::cli {

class TemplateDrafts : public Drafts
{
public:
    /// `common`: names and the id, all of them templates too, and the times. Fails if the first message would
    /// be invalid.
    static Result<std::unique_ptr<Drafts>> of(const client::Draft& common, const QString& text, bool isValue,
                                              quint64 count);

    TemplateDrafts(drafts::DraftMaker maker, client::Draft common, quint64 count);

    Next next(client::Draft& draft) override;
    QString nameOf(quint64 number) const override;
    qint64 done() const override { return qint64(taken_); }
    qint64 total() const override { return qint64(count_); }

private:
    const drafts::DraftMaker maker_;
    const client::Draft common_;
    const quint64 count_;
    Random random_;
};

} // namespace dsmsg::cli
