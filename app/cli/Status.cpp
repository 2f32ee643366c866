// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg status`: asks every node at once and shows them side by side. A node that does not answer is a row
// like the others: what is missing is the point of looking.
#include <algorithm>
#include <deque>
#include <set>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QTimer>

#include "app/cli/BridgeText.h"
#include "app/cli/CommandLine.h"
#include "app/cli/Commands.h"
#include "app/cli/ConcernText.h"
#include "app/cli/Console.h"
#include "app/cli/EachNode.h"
#include "app/cli/Members.h"
#include "app/cli/Texts.h"
#include "core/client/Route.h"

namespace dsmsg::cli {

namespace statusParts {

constexpr Milliseconds pollEvery{50};
constexpr Milliseconds answerWithin{2000};
constexpr Milliseconds probeWithin{500};

CommandLine commandLine()
{
    static constexpr CommandLine::Page page{
        "status", "[OPTIONS]",
        "Shows each member of the cluster: role, term, commit index, number of messages, and how many of its peers\n"
        "it hears. Members that --node does not name are asked too, at the addresses that the other members have for\n"
        "them. --json, --urls and the exit code are only about the nodes of --node. The exit code is 0 when a\n"
        "majority of them names one leader, 1 when all refuse to answer, else 3.\n\n"
        "Below the nodes it lists what is wrong with queues, webhooks, MQTT clients and bridges, and what to do.\n"
        "That does not change the exit code.",
        "  dsmsg status\n"
        "  dsmsg status --wait 10 --quiet && echo ready\n"
        "  curl --noproxy '*' \"$(dsmsg status --role leader --urls)/metrics\""};
    static constexpr CommandLine::Option options[] = {
        {"wait", "DURATION", "first wait for a leader, this long at most"},
        {"all", "", "every node must answer and name the leader, not a majority"},
        {"role", "ROLE", "only nodes in this role: leader, follower, candidate", "leader follower candidate"},
        {"urls", "", "only the URLs of the nodes that answer, one a line"},
        {"quiet", "", "nothing but the exit code"},
    };
    return CommandLine(page, {options});
}

struct Row
{
    explicit Row(QUrl address)
        : url(std::move(address))
    {
    }

    QUrl url;
    bool answered = false;
    client::NodeStatus status; ///< if the node did not answer, only the id, from its peers
    QJsonObject report;        ///< status.json, parsed
    QString problem;           ///< when it did not answer
    bool refused = false;      ///< the node answered, but with a refusal
    bool unready = false;      ///< it answered that it cannot check tokens yet
    NodeAnswer work{};         ///< to GET /concerns
};

/// Fills in the ids of nodes that did not answer, by their URL, and adds a row for each member that has none.
void addMembers(std::deque<Row>& rows)
{
    std::set<QString> shown;
    for (const Row& row : std::as_const(rows))
        shown.insert(row.status.nodeId);
    for (const Row& row : std::deque<Row>(rows)) {
        const QJsonObject peers = objectAt(row.report, "peer_status");
        for (auto peer = peers.begin(); peer != peers.end(); ++peer) {
            const QString id = peer.value().toObject().value("id"_L1).toString();
            // A node may have been asked at another address than the others have for it.
            if (!id.isEmpty() && shown.contains(id))
                continue;
            const QUrl url(peer.key());
            // Members keep http:// in their addresses when they speak TLS.
            auto at =
                std::ranges::find(rows, url.authority(), [](const Row& one) { return one.url.authority(); });
            if (at == rows.end()) {
                rows.emplace_back(url);
                at = std::prev(rows.end());
            }
            if (!at->answered)
                at->status.nodeId = id;
            shown.insert(id);
        }
    }
}

/// The most nodes that name one leader in one term.
qsizetype greatestAgreement(const std::deque<Row>& rows)
{
    QMap<std::pair<quint64, QString>, qsizetype> votes;
    for (const Row& row : rows) {
        if (row.answered && !row.status.leaderId.isEmpty())
            ++votes[{row.status.term, row.status.leaderId}];
    }
    return votes.isEmpty() ? 0 : *std::max_element(votes.cbegin(), votes.cend());
}

/// Whether the node needs no token and is reachable from other machines.
bool isExposed(const Row& row)
{
    return row.report[u"access"][u"exposed"].toBool();
}

/// Whether the node leads other voters, and acknowledges without waiting for them.
bool acknowledgesAlone(const Row& row)
{
    return row.status.role == u"Leader" && textAt(row.report, "replication_mode") == u"async" &&
           row.report[u"effective_quorum"].toInt() > 1;
}

/// The warnings about certificates, tokens and disks, each once, after the nodes that give it.
QStringList warningsOf(const std::deque<Row>& rows)
{
    QMap<QString, QStringList> nodes;
    for (const Row& row : rows) {
        QJsonArray warners = arrayAt(row.report, "expiries");
        warners.append(row.report[u"disk"]);
        for (const auto& listed : std::as_const(warners)) {
            const QJsonValue warner = listed;
            if (const QString warning = warner["warning"_L1].toString(); !warning.isEmpty())
                nodes[warning].append(row.status.nodeId);
        }
    }
    QStringList lines;
    for (auto each = nodes.cbegin(); each != nodes.cend(); ++each)
        lines.append(each.value().join(", "_L1) + ": "_L1 + each.key());
    return lines;
}

/// The nodes by what they say, such as "n1, n2 (A); n3 (B)". Empty: all that say something agree.
QString disagreementOf(const std::deque<Row>& rows, QString (*saidBy)(const Row&))
{
    QMap<QString, QStringList> nodes;
    for (const Row& row : rows) {
        if (const QString said = saidBy(row); !said.isEmpty())
            nodes[said].append(row.status.nodeId);
    }
    QStringList groups;
    for (auto each = nodes.cbegin(); nodes.size() > 1 && each != nodes.cend(); ++each)
        groups.append(filled("%1 (%2)", each.value().join(", "_L1), each.key()));
    return groups.join("; "_L1);
}

QString clusterOf(const Row& row)
{
    return row.report[u"consensus"][u"cluster_id"].toString();
}

QString versionOf(const Row& row)
{
    return textAt(row.report, "version");
}

/// The bridges as reported by the node with the highest applied index.
QJsonArray bridgesOf(const std::deque<Row>& rows)
{
    const auto newest =
        std::ranges::max_element(rows, {}, [](const Row& row) { return row.status.appliedIndex; });
    return newest == rows.end() ? QJsonArray() : newest->report[u"bridges"].toArray();
}

QString tableOf(const std::deque<Row>& rows)
{
    Table table({{"node"},
                 {"address"},
                 {"role"},
                 {"term", true},
                 {"leader"},
                 {"commit index", true},
                 {"messages", true},
                 {"peers", true}});
    QStringList remarks;
    for (const Row& row : rows) {
        const QString address = row.url.toString(QUrl::RemoveScheme).mid(2);
        if (!row.answered) {
            const QString id = row.status.nodeId;
            table.addRow({{id.isEmpty() ? u"-"_s : printable(id)},
                          {address},
                          row.unready ? Table::Cell{u"not ready"_s, Style::Bad} : silence(row.refused)});
            remarks.append(row.problem);
            continue;
        }
        const client::NodeStatus& status = row.status;
        const Style roleStyle = status.role == "Leader"_L1      ? Style::Good
                                : status.role == "Candidate"_L1 ? Style::Bad
                                                                : Style::Plain;
        table.addRow({{printable(status.nodeId)},
                      {address},
                      {printable(status.role), roleStyle},
                      {QString::number(status.term)},
                      {status.leaderId.isEmpty() ? u"none"_s : printable(status.leaderId),
                       status.leaderId.isEmpty() ? Style::Bad : Style::Plain},
                      {grouped(status.commitIndex)},
                      {grouped(status.committedSeq)},
                      {filled("%1/%2", status.peersAlive, status.peers),
                       status.peersAlive < status.peers ? Style::Bad : Style::Plain}});
        if (!status.explain.isEmpty())
            remarks.append(filled("%1: %2", status.nodeId, status.explain));
    }
    if (std::ranges::any_of(rows, isExposed))
        remarks.append(u"whoever reaches a node may read, send and remove everything; the first token "
                       "ends that: dsmsg token --help"_s);
    if (std::ranges::any_of(rows, acknowledgesAlone))
        remarks.append(
            u"the leader acknowledges a message before a majority has it, so it can be lost with that "
            "node; to end that, start each node with --replication-mode sync_quorum"_s);
    QStringList lines = table.lines();
    for (const QString& remark : std::as_const(remarks))
        lines.append(styled(printable(remark), Style::Faint));
    for (const QString& warning : warningsOf(rows))
        lines.append(styled(printable(warning), Style::Bad));
    if (const QString clusters = disagreementOf(rows, clusterOf); !clusters.isEmpty())
        lines.append(
            styled(filled("these nodes belong to different clusters: %1. A node that starts empty, without "
                          "peers or join, forms a new one. If so, save its messages, empty its directory, "
                          "and start it with peers",
                          printable(clusters)),
                   Style::Bad));
    if (const QString versions = disagreementOf(rows, versionOf); !versions.isEmpty())
        lines.append(
            filled("the nodes run different versions: %1. Use new features only when all are upgraded",
                   printable(versions)));
    if (const QStringList bridges = bridgesInWords(bridgesOf(rows)); !bridges.isEmpty())
        lines << QString() << bridges;
    QList<NodeAnswer> work;
    for (const Row& row : rows) {
        if (row.answered)
            work.append(row.work);
    }
    if (const QStringList concerns = concernsInWords(work); !concerns.isEmpty())
        lines << QString() << concerns;
    return lines.join(QLatin1Char('\n'));
}

QByteArray jsonOf(const Row& row)
{
    QByteArray line = "{\"url\":" + client::jsonString(row.url.toString());
    if (row.answered)
        line += ",\"answered\":true,\"status\":" +
                QByteArray(row.status.json).replace('\n', ' ').replace('\r', ' ');
    else
        line += ",\"answered\":false,\"reason\":" + client::jsonString(row.problem);
    if (row.work.answered)
        line += ",\"work\":" + row.work.body.trimmed();
    return line + '}';
}

/// One run of the command.
class StatusRun : public QObject
{
public:
    struct Settings
    {
        bool json = false, all = false, urls = false, quiet = false;
        QString role;
        Milliseconds wait{0};
    };

    StatusRun(const client::Client::Options& options, Settings settings)
        : options_(options)
        , client_(options)
        , settings_(std::move(settings))
    {
        waiting_.start();
    }

    void ask()
    {
        rows_.clear();
        for (const QUrl& url : client_.endpoints())
            rows_.emplace_back(url);
        askFrom(0, [this] { answered(); });
    }

private:
    /// Queries the nodes of all rows from `first` on, in parallel.
    void askFrom(qsizetype first, const std::function<void()>& done)
    {
        missing_ = std::ssize(rows_) - first;
        if (missing_ == 0)
            return done();
        for (qsizetype at = first; at < std::ssize(rows_); ++at) {
            client_.status(rows_[std::size_t(at)].url, [this, at, done](Result<client::NodeStatus> status) {
                Row& row = rows_[std::size_t(at)];
                row.answered = status.ok();
                row.refused = !status && exitCodeOf(status.error()) == ExitCode::Refused;
                if (status) {
                    row.report = QJsonDocument::fromJson(status->json).object();
                    row.status = std::move(*status);
                } else {
                    row.problem = QString::fromStdString(status.error().text);
                }
                row.unready = !status && status.error().code == Code::CatchingUp;
                const auto counted = [this, done] {
                    if (--missing_ == 0)
                        done();
                };
                row.unready&& settings_.wait == Milliseconds(0) ? askWhyNotReady(row, counted) : counted();
            });
        }
    }

    /// A node that has not loaded the tokens shows no status. Its readiness probe needs no token.
    void askWhyNotReady(Row& row, const std::function<void()>& done)
    {
        client::Client::Options options = options_;
        options.endpoints = {row.url};
        options.limits.total = options.limits.attempt = probeWithin;
        probes_.emplace_back(std::move(options))
            .request({client::HttpRequest::Method::Get, u"/readyz"_s, {}, {}}, client::Client::To::AnyNode,
                     [&row, done](const Result<QByteArray>& answer) {
                         if (!answer)
                             row.problem = QString::fromStdString(answer.error().text);
                         done();
                     });
    }

    bool healthy() const
    {
        const qsizetype agreed = greatestAgreement(rows_);
        return settings_.all ? agreed == std::ssize(rows_) : agreed * 2 > std::ssize(rows_);
    }

    void answered()
    {
        const bool ready = healthy();
        const bool refused = std::ranges::all_of(rows_, &Row::refused);
        if (!ready && !refused && Milliseconds(waiting_.elapsed()) < settings_.wait) {
            QTimer::singleShot(pollEvery, this, &StatusRun::ask);
            return;
        }
        const qsizetype asked = std::ssize(rows_);
        if (!settings_.json && !settings_.urls && !settings_.quiet)
            addMembers(rows_);
        askFrom(asked, [this, ready, refused] {
            askAboutWork([this, ready, refused] {
                show();
                QCoreApplication::exit(ready     ? ExitCode::Ok
                                       : refused ? ExitCode::Refused
                                                 : ExitCode::Unreachable);
            });
        });
    }

    void askAboutWork(const std::function<void()>& done)
    {
        missing_ = settings_.urls || settings_.quiet ? 0 : std::ranges::count_if(rows_, &Row::answered);
        if (missing_ == 0)
            return done();
        for (Row& row : rows_) {
            if (!row.answered)
                continue;
            client_.requestFrom(row.url, client::Route("listConcerns").request(),
                                [this, &row, done](const Result<QByteArray>& answer) {
                                    row.work = {row.url, answer.ok(), answer ? *answer : QByteArray()};
                                    if (!answer)
                                        row.work.problem = answer.error().code == Code::NotFound
                                                               ? u"it needs an upgrade for that"_s
                                                               : QString::fromStdString(answer.error().text);
                                    if (--missing_ == 0)
                                        done();
                                });
        }
    }

    void show()
    {
        std::deque<Row> rows;
        std::copy_if(rows_.cbegin(), rows_.cend(), std::back_inserter(rows), [this](const Row& row) {
            return settings_.role.isEmpty() ||
                   (row.answered && row.status.role.compare(settings_.role, Qt::CaseInsensitive) == 0);
        });
        if (settings_.quiet)
            return;
        if (settings_.urls) {
            for (const Row& row : std::as_const(rows)) {
                if (row.answered)
                    print(row.url.toString());
            }
        } else if (settings_.json) {
            for (const Row& row : std::as_const(rows))
                print(jsonOf(row));
        } else {
            print(tableOf(rows));
        }
    }

    const client::Client::Options options_;
    client::Client client_;
    std::deque<client::Client> probes_;
    Settings settings_;
    QElapsedTimer waiting_;
    std::deque<Row> rows_;
    qsizetype missing_ = 0;
};

int run(const CommandLine& line)
{
    const QString role = line.choice("role", "");
    const auto wait = line.seconds("wait", Milliseconds(0));
    auto options = line.clientOptions();
    if (!wait || !options)
        return ExitCode::Usage;
    options->limits.attempt = std::min(options->limits.attempt, answerWithin);

    StatusRun status(*options, {.json = line.isSet("json"),
                                .all = line.isSet("all"),
                                .urls = line.isSet("urls"),
                                .quiet = line.isSet("quiet"),
                                .role = role,
                                .wait = *wait});
    status.ask();
    return QCoreApplication::exec();
}

} // namespace statusParts

const Command statusCommand{"status", "show the nodes, and problems of queues, webhooks and devices",
                            statusParts::commandLine, statusParts::run};

} // namespace dsmsg::cli
