// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run of `dsmsg inbox`: reads pages from the recipient's cursor on, hands the messages out, and
// acknowledges the processed ones, in this order, so that a consumer that dies in between sees a message
// again rather than never.
#pragma once

#include <memory>

#include <QElapsedTimer>
#include <QTimer>

#include "app/cli/calls/Follow.h"
#include "app/cli/inbox/Reader.h"
#include "core/client/Client.h"

namespace dsmsg::cli {

class InboxRun : public QObject
{
public:
    struct Settings
    {
        QString recipient;
        quint32 limit = 50;
        Milliseconds wait{0};
        bool json = false;
        bool acknowledges = false;
        bool follows = false;
        Milliseconds patience{20000};
    };

    /// `reader` gets the messages. If it is null, they are printed and then count as processed.
    InboxRun(client::Client& client, Settings settings, std::unique_ptr<Reader> reader);

    void read();
    /// Acknowledges all messages through `seq`, and reads none.
    void acknowledgeOnly(quint64 seq);
    /// Ends the run; processed messages are still acknowledged.
    void interrupt();
    /// The reader of stdout has gone: ends the program once the messages that it read are acknowledged.
    void endWithReader();
    /// The page that was read last.
    const client::InboxPage& page() const { return page_; }

private:
    void show(const client::InboxPage& page);
    void giveNext();
    void taken(quint64 done);
    void pageDone();
    void acknowledgeSoon();
    void acknowledge();
    void whenAcknowledged(std::function<void()> then);
    void stop();
    void fail(const Error& error, void (InboxRun::*again)());

    client::Client& client_;
    const Settings settings_;
    const std::unique_ptr<Reader> reader_;
    std::unique_ptr<Follow> follow_;
    QElapsedTimer waited_;
    client::InboxPage page_;
    qsizetype given_ = 0;      ///< messages of the page that were handed out
    bool readerBusy_ = false;  ///< the reader is processing the last of them
    bool readerEnded_ = false; ///< the reader takes no more, and has not processed the last message
    quint64 done_ = 0;         ///< all messages through this seq are processed
    quint64 acknowledged_ = 0; ///< the cluster has confirmed the cursor up to this seq
    quint64 printed_ = 0;      ///< a run that follows without acknowledging goes on after this seq
    bool acknowledging_ = false;
    QElapsedTimer lastAcknowledgement_;
    QTimer nextAcknowledgement_;
    std::function<void()> then_; ///< called when all processed messages are acknowledged
    bool answered_ = false;      ///< a node has answered at least once
    bool interrupted_ = false;
};

} // namespace dsmsg::cli
