// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg request`: sends a question and waits for its answer. All state is in the stored messages
// (Replies.h), so an interrupted run can be repeated, and the question is still stored once.
#include <unistd.h>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>
#include <QUuid>

#include "app/cli/Commands.h"
#include "app/cli/calls/Members.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/request/Replies.h"
#include "app/cli/send/HeaderOption.h"
#include "app/cli/send/Receipt.h"
#include "app/cli/send/Slip.h"
#include "app/cli/send/TextInput.h"

namespace dsmsg::cli {

namespace requestParts {

constexpr Milliseconds longPoll{30000}; ///< the nodes take up to 60 s
constexpr Milliseconds pause{200};      ///< after a read that failed
constexpr Milliseconds leastWait{500};  ///< for the answer, however long the question took

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "request", "--to NAME [OPTIONS] [TEXT]",
        "Sends TEXT, or stdin, to NAME and waits for the answer (request-reply). It prints the answer, and nothing else,\n"
        "on stdout. With --json it prints the whole message. --timeout is the total waiting time.\n\n"
        "After a timeout the question stays stored. Repeat the command with the same --id and TEXT to keep waiting, or to\n"
        "print an answer that has arrived since. The question is not sent twice.\n\n"
        "With a token that has as:reply.* and read:reply.*, other clients cannot read the answer.\n\n"
        "dsmsg inbox NAME -f --exec COMMAND --reply answers questions. Any other program can answer, too: see\n"
        "docs/API.md.\n\n"
        "The exit code is 3 if no answer came in time. The answer goes to reply.@TOKEN:ID; a long ID, or one with a\n"
        "colon, is replaced by a hash. If the token's rights cover only some names under reply., or its name has nearly\n"
        "256 bytes, the answer goes to reply.ID, which other clients can read.",
        "  dsmsg request --to prices apples\n"
        "  dsmsg request --to prices --value '{\"fruit\": \"apples\"}' --timeout 2m\n"
        "  dsmsg inbox prices -f --exec ./price --reply"};
    static constexpr CommandLine::Option options[] = {
        {"to", "NAME", "the recipient of the question"},
        {"id", "ID", "id of the question, up to 250 bytes (a new UUID)"},
        {"value", "", "TEXT is one JSON value, stored exactly as written"},
        headerOption,
        {"ttl", "DURATION", "remove the question and its answer after this long (1d)"},
    };
    return CommandLine(page, {options});
}

/// A program gets the answer unchanged. For a terminal, control characters are made harmless.
void printAnswer(const client::Message& answer, bool json)
{
    if (json)
        return print(messageJson(answer));
    const QString text = answer.payloadText();
    if (!isTerminal(STDOUT_FILENO))
        return print(text);
    for (const QString& line : text.split(QLatin1Char('\n')))
        print(printable(line));
}

class Question : public QObject
{
public:
    Question(client::Client& client, client::Draft draft, Milliseconds timeout, bool json)
        : client_(client)
        , draft_(std::move(draft))
        , timeout_(timeout)
        , json_(json)
    {
    }

    void ask()
    {
        clock_.start();
        if (client_.access().token.isEmpty())
            return send();
        client_.request({client::HttpRequest::Method::Get, u"/whoami"_s, {}, {}}, client::Client::To::AnyNode,
                        [this](const Result<QByteArray>& answer) { identified(answer); });
    }
    /// The user has interrupted the wait.
    void interrupt() { end(ExitCode::Interrupted, u"no answer yet"_s); }

private:
    void identified(const Result<QByteArray>& answer)
    {
        if (!answer) {
            const QString why = printable(QString::fromStdString(answer.error().text));
            // A proxy that passes on only the paths for messages hides /whoami. That is no failure.
            if (answer.error().kind != Error::Kind::Invalid || answer.error().code == Code::Unauthenticated)
                return fail(exitCodeOf(answer.error()), why);
            complain(filled("the answer is not private, because /whoami does not report the token's name: %1",
                            why));
            return send();
        }
        const QJsonObject token = QJsonDocument::fromJson(*answer).object();
        const QString address = token[u"name"].isString() ? privateAskerOf(draft_.msgId, token) : QString();
        if (!address.isEmpty())
            draft_.sender = address;
        send();
    }

    static bool isIdTaken(const client::SendResult& result) { return result.differs || result.isConflict(); }

    void send()
    {
        client_.send(draft_, [this](const client::SendResult& result) {
            isIdTaken(result) && draft_.sender != askerOf(draft_.msgId) ? resumeShared(result)
                                                                        : asked(result);
        });
    }

    /// Repeats the question from the address that is not private, because an earlier version may have asked
    /// it from there. The id is taken, so this request stores nothing.
    void resumeShared(const client::SendResult& first)
    {
        draft_.sender = askerOf(draft_.msgId);
        client_.send(draft_, [this, first](const client::SendResult& result) {
            asked(result.outcome == client::SendOutcome::Refused ? first : result);
        });
    }

    void asked(const client::SendResult& result)
    {
        if (isIdTaken(result))
            return fail(ExitCode::Refused,
                        u"another question was asked with this id; leave --id out, or choose another"_s);
        if (!result.isStored())
            return fail(exitCodeOf(result), failureInWords(result, draft_.recipient));
        const QJsonObject told = QJsonDocument::fromJson(result.body).object();
        isRemoved_ = flagAt(told, "expired");
        isAsked_ = true;
        query_.recipient = draft_.sender;
        query_.after = result.seq;
        if (!isRemoved_)
            query_.wait = longPoll;
        QTimer::singleShot(std::max(timeout_ - Milliseconds(clock_.elapsed()), leastWait), this, [this] {
            end(ExitCode::Unreachable, filled("no answer from %1 within %2 s", printable(draft_.recipient),
                                              double(timeout_.count()) / 1000));
        });
        read();
    }

    void read()
    {
        client_.messages(query_, [this](const Result<client::Page>& page) {
            if (!page && page.error().kind == Error::Kind::Invalid)
                return end(ExitCode::Refused, printable(QString::fromStdString(page.error().text)));
            if (!page)
                return QTimer::singleShot(pause, this, &Question::read);
            for (const client::Message& message : page->messages) {
                if (message.msgId == answerIdOf(draft_.msgId)) {
                    printAnswer(message, json_);
                    return QCoreApplication::exit(ExitCode::Ok);
                }
                query_.after = message.seq;
            }
            if (isRemoved_ && page->messages.empty())
                return fail(ExitCode::Refused,
                            u"the question with this id was removed, and no answer to it is stored; to ask "
                            "again, choose another --id"_s);
            read();
        });
    }

    /// Stops waiting, although the answer may still arrive.
    void end(ExitCode code, const QString& why)
    {
        fail(code,
             isAsked_ ? filled("%1. The question is stored; to keep waiting, repeat the command with --id %2",
                               why, printable(draft_.msgId))
                      : why);
    }

    static void fail(ExitCode code, const QString& why)
    {
        complain(why);
        QCoreApplication::exit(code);
    }

    client::Client& client_;
    client::Draft draft_;
    const Milliseconds timeout_;
    const bool json_;
    QElapsedTimer clock_;
    client::MessagesQuery query_;
    bool isAsked_ = false;
    bool isRemoved_ = false; ///< the question was removed; only an answer that is already stored counts
};

int run(const CommandLine& line)
{
    auto options = line.clientOptions();
    const auto ttl = line.seconds("ttl", std::chrono::hours(24), std::chrono::hours(24 * 36500));
    if (!options || !ttl)
        return ExitCode::Usage;
    client::Draft question;
    question.recipient = line.text("to");
    question.msgId = line.isSet("id") ? line.text("id") : QUuid::createUuid().toString(QUuid::WithoutBraces);
    question.sender = askerOf(question.msgId);
    question.ttl = double(ttl->count()) / 1000;
    if (question.recipient.isEmpty())
        return line.wrongUsage(u"--to NAME is required: name the recipient of the question"_s);
    if (question.msgId.isEmpty() || question.msgId.toUtf8().size() > questionIdBytesMax)
        return line.wrongUsage(filled("--id takes 1 to %1 bytes", questionIdBytesMax));
    if (ttl->count() == 0)
        return line.wrongUsage(u"--ttl takes a duration over 0"_s);
    if (const QString ignored = ignoredOption(line); !ignored.isEmpty())
        return line.wrongUsage(ignored);
    if (!readHeaderOptions(line, question.headers))
        return ExitCode::Usage;
    Result<Input> input = givenText(line.positional(), {});
    if (input)
        input = asPayload(std::move(*input), line.isSet("value"));
    if (!input)
        return line.wrongUsage(QString::fromStdString(input.error().text));
    question.payload = input->bytes;

    client::Client client(*options);
    Question asking(client, question, options->limits.total, line.isSet("json"));
    const Interrupt interrupt([&asking] { asking.interrupt(); });
    asking.ask();
    return QCoreApplication::exec();
}

} // namespace requestParts

const Command requestCommand{"request", "send a question and wait for the answer", requestParts::commandLine,
                             requestParts::run};

} // namespace dsmsg::cli
