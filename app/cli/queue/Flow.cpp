// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg flow`: lists flows, and shows, awaits, cancels or retries one.
#include "app/cli/Commands.h"
#include "app/cli/arguments/ListOptions.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/MessageText.h"
#include "app/cli/output/Texts.h"
#include "app/cli/queue/FlowText.h"
#include "core/client/FlowAdmin.h"

namespace dsmsg::cli {

namespace flowParts {

constexpr CommandLine::Option options[] = {
    {"state", "STATE", "list: only flows in this state; unfinished is running, stopping or failed",
     "running stopping failed cancelled done unfinished"},
    {"ref", "TEXT", "list: only flows whose first job has this reference"},
    {"group", "GROUP", "list: only flows whose first job has this group"},
    {"limit", "N", "list: at most this many, 1 to 1000 (50)"},
    {"after", "SEQ", "list: only flows that are older than this one"},
    {"seq", "SEQ", "show, wait, cancel, retry: the flow of the job with this seq, instead of ID"},
    {"id-space", "NAME",
     "show, wait, cancel, retry: the id space of ID; '' is the common space (the token's)"},
    {"for", "DURATION", "wait: give up after this long (never)"},
    {"yes", "", "cancel: do not ask. A script needs it"},
};

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "flow", "ACTION [ID] [OPTIONS]",
        "  list         list the flows, the newest first\n"
        "  show ID      show its state, its counts by queue and name, and what holds it up\n"
        "  wait ID      wait until it has ended, and show it\n"
        "  cancel ID    cancel it for good: no job of it begins, and none is added\n"
        "  retry ID     run its dead, failed and cancelled jobs again\n\n"
        "A flow is the jobs of a graph, and all the jobs that they return, in any queues. ID is the id of any of them.\n"
        "A single job is listed once it has returned one.\n\n"
        "The exit code of wait is 0 if the flow is done, 1 if it has failed or was cancelled, and 3 if it has not ended.",
        "  dsmsg flow list --state unfinished\n"
        "  dsmsg flow show import-12\n"
        "  dsmsg flow wait import-12 --for 10m\n"
        "  dsmsg flow cancel import-12\n"
        "  dsmsg flow retry --seq 4711",
        "list show wait cancel retry"};
    return CommandLine(page, {options});
}

/// Asks for further pages while they come short.
void listFrom(const CommandLine& line, client::Client& client, const client::FlowsQuery& query,
              const QList<client::FlowStatus>& found)
{
    client::FlowAdmin::list(
        client, query, [&line, &client, query, found](const Result<client::FlowPage>& page) {
            if (!page)
                return exitWith(page.error());
            const QList<client::FlowStatus> flows = found + page->flows;
            client::FlowsQuery rest = query;
            rest.after = page->nextAfter.value_or(0);
            rest.limit -= static_cast<quint32>(page->flows.size());
            if (rest.after != 0 && rest.limit > 0)
                return listFrom(line, client, rest, flows);
            for (qsizetype at = 0; line.isSet("json") && at < flows.size(); ++at)
                print(jsonLine(flows[at].json));
            if (!line.isSet("json"))
                print(flows.isEmpty() ? u"there is no such flow"_s : flowsInWords(flows).join(u'\n'));
            if (rest.after != 0)
                tellNextPage(filled("--after %1", rest.after));
            QCoreApplication::exit(ExitCode::Ok);
        });
}

int list(const CommandLine& line, client::Client& client)
{
    const auto limit = line.number("limit", 50, 1, 1000);
    const auto after = line.number("after", 0, 1, numberMax);
    if (!limit || !after)
        return ExitCode::Usage;
    for (const char* option : {"ref", "group"}) {
        if (line.isSet(option) && line.text(option).isEmpty())
            return line.wrongUsage(filled("--%1 is empty; leave it out to list all flows", option));
    }
    listFrom(line, client,
             {line.choice("state", ""), line.text("ref"), line.text("group"), *after,
              static_cast<quint32>(*limit)},
             {});
    return QCoreApplication::exec();
}

Result<Impact> impactOfCancelling(const client::FlowAdmin& named)
{
    Result<Impact> impact = Impact{{}, Impact::Consent::None};
    named.status([&](const Result<client::FlowStatus>& flow) {
        QCoreApplication::exit();
        if (!flow) {
            impact = flow.error();
            return;
        }
        const quint64 jobs = unfinishedJobsOf(*flow);
        if (flow->state < client::FlowState::Cancelled)
            impact = Impact{filled("cancels the flow %1 for good, with %2 unfinished %3",
                                   flow->id.isEmpty() ? QString::number(flow->seq) : printable(flow->id),
                                   grouped(jobs), jobs == 1 ? u"job"_s : u"jobs"_s),
                            Impact::alwaysIf(jobs > 0 || flow->growing)};
    });
    QCoreApplication::exec();
    return impact;
}

void show(const CommandLine& line, const client::FlowStatus& flow)
{
    line.isSet("json") ? print(jsonLine(flow.json)) : printShortened(flowInWords(flow).join(u'\n'));
}

int change(const CommandLine& line, const client::FlowAdmin& flow)
{
    if (line.positional().first() == "retry"_L1) {
        flow.retry(showAndExit([&line](const client::FlowStatus& retried) {
            if (!line.isSet("json"))
                print(filled(retried.retried == 1 ? "%1 job runs again\n" : "%1 jobs run again\n",
                             grouped(retried.retried)));
            show(line, retried);
        }));
        return QCoreApplication::exec();
    }
    if (const auto ended = withoutConsent(line, [&] { return impactOfCancelling(flow); }))
        return *ended;
    flow.cancel(showAndExit([&line](const client::FlowStatus& cancelled) { show(line, cancelled); }));
    return QCoreApplication::exec();
}

int run(const CommandLine& line)
{
    constexpr std::chrono::years forEver(10);
    const QStringList words = line.positional();
    const QString action = words.value(0);
    const bool lists = action == "list"_L1;
    if (!line.actions().contains(action) || words.contains(QString()) ||
        words.size() != (lists || line.isSet("seq") ? 1 : 2))
        return line.wrongAction();
    if (!line.fitsAction(options))
        return ExitCode::Usage;
    const auto seq = line.number("seq", 0, 1, numberMax);
    const auto patience = line.seconds("for", forEver, forEver);
    const auto clientOptions = line.clientOptions();
    if (!seq || !patience || !clientOptions)
        return ExitCode::Usage;
    client::Client client(*clientOptions);
    if (lists)
        return list(line, client);
    const client::FlowAdmin flow(client, line.isSet("seq") ? client::JobId(*seq) : words.last(),
                                 line.isSet("id-space") ? std::optional(line.text("id-space"))
                                                        : std::nullopt);
    if (action == "cancel"_L1 || action == "retry"_L1)
        return change(line, flow);
    if (action == "show"_L1) {
        flow.status(showAndExit([&line](const client::FlowStatus& status) { show(line, status); }));
        return QCoreApplication::exec();
    }
    flow.wait(*patience, [&line](const Result<client::FlowStatus>& status) {
        if (!status)
            return exitWith(status.error());
        show(line, *status);
        QCoreApplication::exit(status->state == client::FlowState::Done ? ExitCode::Ok
                               : status->hasEnded()                     ? ExitCode::Refused
                                                                        : ExitCode::Unreachable);
    });
    return QCoreApplication::exec();
}

} // namespace flowParts

const Command flowCommand{"flow", "list flows of jobs; show, await, cancel or retry one",
                          flowParts::commandLine, flowParts::run};

} // namespace dsmsg::cli
