// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes the messages of an inbox, one at a time, and reports which are processed: only those are
// acknowledged.
#pragma once

#include <functional>

#include <QObject>

#include "core/client/Types.h"

namespace dsmsg::cli {

class Reader : public QObject
{
public:
    /// Called later or from within take().
    struct Receiver
    {
        std::function<void(quint64 done)> wantsNext; ///< all messages through `done` are processed
        std::function<void()> hasEnded;              ///< takes no more
    };

    virtual void take(const client::Message& message) = 0;
    /// The program is about to end: the reader must finish or abandon its current message.
    virtual void hurry() = 0;
    /// After hasEnded(), when everything is acknowledged: returns the exit code, or ends the program itself.
    virtual int end() = 0;
    /// The least time between two acknowledgements, when messages follow each other fast.
    virtual Milliseconds pace() const = 0;

    Receiver receiver;
};

} // namespace dsmsg::cli
