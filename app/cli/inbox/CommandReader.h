// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs a command for each message, one after the other. A message is processed when its command exits with 0;
// until then the command is retried with backoff. The command's output may be sent back to the sender; then
// the message is processed when that reply is stored.
#pragma once

#include <optional>

#include <QTimer>

#include "app/cli/inbox/Reader.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/process/UserCommand.h"
#include "core/client/Backoff.h"

namespace dsmsg::cli {

class CommandReader final : public Reader
{
public:
    /// Sends the command's output for a message. `sent` gets the error, or an empty text when it is stored.
    using Reply = std::function<void(const client::Message& message, const QByteArray& output,
                                     std::function<void(const QString& why)> sent)>;
    struct Settings
    {
        QString command;                ///< for /bin/sh
        bool json = false;              ///< its input is the whole message
        std::optional<quint64> retries; ///< none: unlimited
        std::uint64_t seed = 0;         ///< for the jitter of the backoff
        Reply reply{};                  ///< none: the commands' output is printed
        Milliseconds timeMax{0};        ///< of one run of the command; 0: no limit
    };

    explicit CommandReader(Settings settings);

    void take(const client::Message& message) override;
    void hurry() override;
    int end() override;
    Milliseconds pace() const override { return Milliseconds(0); }

private:
    void run();
    void ended(const UserCommand::End& end);
    void reply();
    void done(const QString& problem);
    void endNow();

    const Settings settings_;
    client::Backoff backoff_;
    Warden warden_;
    UserCommand command_;
    QTimer pause_;
    client::Message message_;
    QByteArray output_;
    bool ending_ = false;  ///< the program exits as soon as the command has ended
    bool worked_ = false;  ///< the command succeeded, but its output is not sent yet
    quint64 failures_ = 0; ///< of this message
    bool hurried_ = false;
    std::optional<Interrupt> secondSignal_; ///< while a command is waited for
};

} // namespace dsmsg::cli
