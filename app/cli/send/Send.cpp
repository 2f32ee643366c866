// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg send` and `dsmsg pub`: one message or a stream of them, each acknowledged or not, said in words and
// by exit code.
#include <unistd.h>

#include <QCoreApplication>

#include "app/cli/Commands.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/send/GraphDrafts.h"
#include "app/cli/send/HeaderOption.h"
#include "app/cli/send/QueueOptions.h"
#include "app/cli/send/SendRun.h"
#include "app/cli/send/Source.h"
#include "core/client/DraftBody.h"

namespace dsmsg::cli {

namespace sendParts {

constexpr CommandLine::Option messageOptions[] = {
    {"from", "NAME", "sender (unknown)"},
    {"id", "ID", "message id, up to 256 bytes (a new UUID); for several messages: ID-1, ID-2, ..."},
    {"keep-first", "", "if the id belongs to a different message, keep that one and succeed"},
    {"value", "", "TEXT is one JSON value, stored exactly as written"},
    {"file", "FILE", "read the message from FILE, text or binary; repeat the option for several"},
    {"type", "TYPE", "content type, such as text/csv; the payload can be read back byte for byte"},
    headerOption,
    {"ndjson", "", "each line of the input is one message"},
    {"import", "FILE", "send the messages in FILE: a table, a JSON list, an export"},
    {"repeat", "N", "send TEXT N times, with values for its variables"},
    {"dry-run", "", "show what --import or --repeat would send or refuse"},
    {"yes", "", "--import: send the readable messages, even if other lines are wrong"},
    {"ttl", "DURATION", "the message expires after this long"},
    keyOption,
    priorityOption,
    groupOption,
    {"delay", "DURATION", "workers get it after this long"},
    {"at", "TIME", "workers get it at this time"},
    {"window", "N", "send each line in its own request, up to N at a time, 1 to 64"},
    {"verbose", "", "print each attempt on stderr: redirects, retries"},
};

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "send", "--to NAME [TEXT] [OPTIONS]",
        "Sends TEXT as one message. Without TEXT it sends all of stdin, except the last newline. It retries with the same\n"
        "message id until the cluster answers or --timeout expires. The cluster deduplicates by id, and refuses\n"
        "another message with a known id. Every message needs a recipient; --to all sends it to every inbox.\n\n"
        "With --ndjson each line is one message {payload, sender?, recipient?, msg_id?, ts?, ttl?, headers?, key?,\n"
        "priority?, group?, delay?, at?, job?}, or a line that dsmsg messages --json has printed. Lines are stored in\n"
        "their order. With --json or --window each line is sent in its own request, several at a time; then only\n"
        "--window 1 keeps the order.\n"
        "Reading stops at the first message that the cluster cannot accept. With --id, or an id in each line, the same\n"
        "input can be sent again: every line is stored once.\n\n"
        "--import sends the messages of a table (CSV), a JSON list or an export of the monitor. Columns are payload or\n"
        "payload_json, sender, recipient, msg_id, ts and ttl. If there is a payload column, dsmsg also reads key,\n"
        "priority, group, delay, at, headers, content_type and id_space. Otherwise all other columns form the payload. In\n"
        "a JSON list without payload fields, each object is a payload. If a line is not a message, or looks like a total,\n"
        "nothing is sent unless you confirm or give --yes. The same file can be sent again.\n\n"
        "--repeat sends N messages. In TEXT, --to, --from, --id, --key, --group and header values it replaces {{n}},\n"
        "{{uuid}}, {{now}}, {{iso}}, {{random 1 100}}, {{pick a|b|c}} and {{fill 64}}; \\{{ stays two braces.\n\n"
        "--key, --priority, --group, --delay and --at apply when a worker takes the message from the queue of --to\n"
        "(dsmsg work). Inboxes show the message immediately.\n\n"
        "If a line of --ndjson or --import has \"job\":{\"after\":[ID,...]}, the input is a graph: all of it is stored,\n"
        "or nothing. That holds for up to 10000 lines and 8 MiB, from a file or from a pipe that delivers them without a\n"
        "pause, and not with --window. Otherwise it is stored in parts, and a job must come after the jobs that it waits\n"
        "for.\n\n"
        "After Ctrl+C dsmsg reads no more input, waits for outstanding answers and reports what was acknowledged.\n\n"
        "Edge cases:\n"
        "- Text is UTF-8; files and pipes may be UTF-16. A file that is not text is sent as bytes. An empty input is an\n"
        "  error.\n"
        "- --header takes NAME:TEXT, which drops whitespace after the colon, NAME=TEXT, which keeps it, or a JSON object.\n"
        "  With --ndjson and --import, each message gets the headers that it does not set itself.\n"
        "- --ndjson reports and skips a line that is not a message. The exit code is the most serious of all results: 4,\n"
        "  3, 1, 5.\n"
        "- A copied message keeps its id, id space, names, headers and times. Its ttl starts again. Only an administrator\n"
        "  may copy messages of other id spaces.\n"
        "- --import reads up to 256 MB and 1048576 messages, in UTF-8 or UTF-16. Tables may use commas, semicolons, tabs\n"
        "  or bars. Lines above the column names are refused. Columns that are left out are listed.\n"
        "- Times in a table are seconds since 1970, or dates such as 2026-12-31 23:59:59, local if they name no zone.\n"
        "  01/02/2026 is refused, because its meaning depends on the country.\n"
        "- An imported message without an id gets one from the file's content, its line, --to and --from. So a corrected\n"
        "  file has new ids.\n"
        "- --dry-run asks no node, and assumes the default limits. It does not know your rights, or which ids are stored.",
        "  dsmsg send --to alice \"Hello, Alice\"\n"
        "  dsmsg send --to sensors --value '{\"temperature\": 21.50}'\n"
        "  git log -1 | dsmsg send --to builds --from build --id build-4711\n"
        "  dsmsg send --to reports --file report.txt --file picture.png\n"
        "  dsmsg send --to orders --header trace:4711 -H 'Reply-To: shop' \"12 apples\"\n"
        "  dsmsg send --to mails --key alice --delay 10m \"Your cart waits\"\n"
        "  dsmsg send --to albums --after resize-1 --after resize-2 holiday\n"
        "  dsmsg send --ndjson --file orders.ndjson --id orders-2026-11 --json\n"
        "  dsmsg send --import orders.csv --to orders --dry-run\n"
        "  dsmsg send --repeat 1000 --to orders --value '{\"order\": {{n}}, \"item\": \"{{pick nut|bolt}}\"}'"};
    static constexpr CommandLine::Option to[] = {
        {"to", "NAME", "recipient, or all; with --ndjson and --import, for the messages that name none"}};
    return CommandLine(page, {to, messageOptions, jobOptions, afterOptions});
}

CommandLine pubCommandLine()
{
    static constexpr CommandLine::Page page{
        "pub", "NAME [TEXT] [OPTIONS]",
        "Sends TEXT, or stdin, to the queue, inbox or topic NAME. It is the same as dsmsg send --to NAME, except that a\n"
        "JSON object or list needs no --value.",
        "  dsmsg pub alice \"Hello, Alice\"\n"
        "  dsmsg pub orders '{\"item\": \"nut\"}'"};
    return CommandLine(page, {messageOptions, jobOptions, afterOptions});
}

void tellAttempt(const client::Attempt& attempt)
{
    const client::HttpReply& reply = attempt.reply;
    QString line =
        filled("%1 %2: ", attempt.method == client::HttpRequest::Method::Post ? u"POST"_s : u"GET"_s,
               reply.url.toString());
    line += reply.status == 0 ? reply.problem : QString::number(reply.status);
    line += filled(", %1 ms", reply.elapsed.count());
    if (attempt.redirectedTo.isValid())
        line += filled(", the leader is %1", attempt.redirectedTo.toString());
    else if (attempt.nextIn)
        line += filled(", again in %1 ms", attempt.nextIn->count());
    writeTo(STDERR_FILENO, line.toUtf8() + '\n');
}

/// Reads the options that only queues use. If one is wrong, prints the error and returns false.
bool readForQueue(const CommandLine& line, client::Draft& draft)
{
    if (!readDueOptions(line, draft.delay, draft.at) || !readOrderOptions(line, draft) ||
        !readJobOptions(line, draft.job) || !readAfterOptions(line, draft.job))
        return false;
    if (line.isSet("unique") && (line.isSet("import") || line.isSet("repeat"))) {
        line.wrongUsage(u"--unique names one job; give each its own name in its line of JSON"_s);
        return false;
    }
    const bool lacksQueue = client::isForQueue(draft) && draft.recipient == "all"_L1;
    if (lacksQueue)
        line.wrongUsage(
            u"--key, --priority, --group, --delay, --at and the options of a job apply only in a queue: name "
            "the queue with --to"_s);
    return !lacksQueue;
}

/// Prints what would be sent, a message a line, as POST /send takes it.
int showAll(Drafts& source)
{
    int code = ExitCode::Ok;
    client::Draft draft;
    for (auto next = source.next(draft); next != Drafts::Next::End; next = source.next(draft)) {
        if (next == Drafts::Next::Draft) {
            QByteArray body = client::draftBody(draft, SystemClock().wall(), draft.clock);
            for (const char blank : {'\n', '\r', '\t'}) // in JSON they occur only between tokens
                body.replace(blank, ' ');
            print(printable(QString::fromUtf8(body)));
            continue;
        }
        const QString place = next == Drafts::Next::Bad ? source.nameOf(source.taken()) + ": "_L1 : QString();
        complain(place + printable(source.problem()));
        code = ExitCode::Refused;
    }
    return code;
}

int run(const CommandLine& line)
{
    auto options = line.clientOptions();
    const auto window = line.number("window", 6, 1, 64);
    const auto ttl = line.seconds("ttl", Milliseconds(0), std::chrono::hours(24 * 36500));
    if (!options || !window || !ttl)
        return ExitCode::Usage;
    client::Draft common;
    common.msgId = line.text("id");
    common.keepFirst = line.isSet("keep-first");
    common.sender = line.text("from");
    common.recipient = line.text("to");
    if (line.isSet("ttl"))
        common.ttl = double(ttl->count()) / 1000;
    if (common.ttl == 0.0)
        return line.wrongUsage(u"--ttl takes a duration over 0"_s);
    if (!readForQueue(line, common) || !readHeaderOptions(line, common.headers))
        return ExitCode::Usage;
    ExitCode whyNot{};
    auto source = sourceOf(line, common, whyNot);
    if (!source)
        return whyNot;
    if (line.isSet("dry-run"))
        return showAll(*source);
    if (line.isSet("verbose"))
        options->observer = tellAttempt;
    options->window.inFlightMax = int(*window);
    const bool isImport = line.isSet("import");
    options->clock.enabled = !isImport; // a file's times do not come from this computer's clock
    if ((isImport || line.isSet("ndjson")) && !line.isSet("window"))
        source = std::make_unique<GraphDrafts>(std::move(source));

    client::Client client(*options);
    const bool many =
        line.isSet("ndjson") || isImport || line.isSet("repeat") || line.texts("file").size() > 1;
    // A line of JSON is the node's whole answer to one message, and --window counts messages.
    const bool together = many && !line.isSet("json") && !line.isSet("window");
    SendRun sending(client, *source,
                    {together ? 1 : int(*window), together ? 1000 : 1, line.isSet("json"), many, !isImport},
                    [](ExitCode code) { QCoreApplication::exit(code); });
    const Interrupt interrupt([&sending] { sending.interrupt(); });
    QMetaObject::invokeMethod(&sending, &SendRun::start, Qt::QueuedConnection);
    return QCoreApplication::exec();
}

} // namespace sendParts

const Command sendCommand{"send", "send a message", sendParts::commandLine, sendParts::run};
const Command pubCommand{"pub", "send a message to a queue or a topic", sendParts::pubCommandLine,
                         sendParts::run};

} // namespace dsmsg::cli
