// SPDX-License-Identifier: GPL-3.0-or-later
//
// A program that reads this program's output through a pipe. A pipe buffers 64 KiB, so the next message is
// written only when the last one has been read. A read of a message shows that the reader has processed the
// earlier ones, whatever the size of its buffer.
#pragma once

#include <QElapsedTimer>

#include "app/cli/inbox/Reader.h"

namespace dsmsg::cli {

class PipeReader final : public Reader
{
public:
    /// Whether stdout is a pipe or socket whose unread bytes can be counted.
    static bool isThere();

    /// `endless`: the output never ends, so the reader cannot be waiting for its end before it reads.
    PipeReader(bool json, bool endless)
        : json_(json)
        , endless_(endless)
    {
    }

    void take(const client::Message& message) override;
    void hurry() override { hurried_.start(); }
    int end() override;
    Milliseconds pace() const override { return Milliseconds(100); }

private:
    void look();

    const bool json_;
    const bool endless_;
    bool everTook_ = false;
    quint64 before_ = 0; ///< the seq that was taken before `seq_`
    quint64 seq_ = 0;    ///< written last
    QElapsedTimer written_;
    QElapsedTimer begun_;
    QElapsedTimer hurried_;
};

} // namespace dsmsg::cli
