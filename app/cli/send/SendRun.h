// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends everything a source has, a window of it at a time, and accounts for each message: acknowledged,
// refused, or not known. The first one that the cluster cannot take stops the reading, because the next ones
// would fail like it, only later; what is under way gets its answer.
#pragma once

#include <functional>
#include <set>

#include <QElapsedTimer>
#include <QTimer>

#include "app/cli/output/Progress.h"
#include "app/cli/process/ExitCode.h"
#include "app/cli/send/Drafts.h"
#include "app/load/Sender.h"

namespace dsmsg::cli {

class SendRun : public QObject
{
    Q_OBJECT

public:
    struct Settings
    {
        int window = 6;       ///< requests in flight at a time, at least 1
        int together = 1;     ///< messages in a request, at most; at least 1
        bool json = false;    ///< a line of JSON for each result
        bool many = false;    ///< a summary in place of one receipt
        bool ownClock = true; ///< the messages' times are by this computer's clock, whose error is stated
    };
    using Done = std::function<void(ExitCode)>;

    /// `client` and `drafts` outlive it. `done` is called once.
    SendRun(client::Client& client, Drafts& drafts, Settings settings, Done done);

    /// Measures the offset of the local clock, with a short timeout, and then sends.
    void start();
    /// Reads no further; the end comes when what is under way has its answers.
    void interrupt();

private:
    void setUp(load::Window window);
    void feed();
    std::optional<load::Sender::Message> next();
    void settled(quint64 number, const QString& recipient, const client::SendResult& result);
    void failed(quint64 number, const QString& words, ExitCode code);
    void showProgress();
    void finishIfDone();
    void summarise();
    quint64 acknowledged() const { return sender_->counts().stored - sender_->counts().belowQuorum; }

    static constexpr Milliseconds clockPatience{250};

    client::Client& client_;
    Drafts& drafts_;
    const Settings settings_;
    Done done_;
    Progress progress_{Progress::Elsewhere::Silent};
    QTimer clockPatience_;
    QTimer progressTimer_;
    QElapsedTimer clock_;
    bool reading_ = true;
    bool interrupted_ = false;
    quint64 malformed_ = 0;       ///< parts of the input that are not valid messages
    std::set<quint64> unsettled_; ///< numbers that the cluster could not take; the window bounds them
    ExitCode code_ = ExitCode::Ok;
    QList<client::Draft> graph_; ///< the whole input, if it is a graph
    std::optional<load::Sender> sender_;
};

} // namespace dsmsg::cli
