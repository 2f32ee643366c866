// SPDX-License-Identifier: MIT
#include "core/client/Client.h"

#include <memory>
#include <utility>

#include <QScopeGuard>
#include <QUrlQuery>

#include "core/client/Answers.h"
#include "core/client/JsonText.h"
#include "core/client/Route.h"
#include "core/client/Verdicts.h"

namespace dsmsg::client {

namespace {

QString inSeconds(Milliseconds time)
{
    return QString::number(double(time.count()) / 1000.0);
}

/// For a request whose answer may be held back for so long.
Call::Limits waiting(Call::Limits limits, Milliseconds wait)
{
    limits.attempt += wait;
    limits.total += wait;
    return limits;
}

QString pageQuery(const MessagesQuery& query)
{
    QUrlQuery parameters;
    const auto add = [&parameters](const char* name, const QString& value) {
        parameters.addQueryItem(QLatin1String(name), QString::fromLatin1(QUrl::toPercentEncoding(value)));
    };
    const auto addNumber = [&add](const char* name, const std::optional<quint64>& value) {
        if (value)
            add(name, QString::number(*value));
    };
    const auto addTime = [&add](const char* name, const std::optional<double>& value) {
        if (value)
            add(name, QString::number(*value, 'f', 6));
    };
    const auto addName = [&add](const char* name, const QString& value) {
        if (!value.isEmpty())
            add(name, value);
    };
    add("limit", QString::number(query.limit));
    addNumber("after", query.after);
    if (query.after)
        addName("cluster_id", query.clusterId);
    addNumber("before", query.before);
    if (query.order == Order::Delivery)
        add("order", QStringLiteral("delivery"));
    addName("sender", query.sender);
    addName("recipient", query.recipient);
    addName("filter", query.filter);
    addName("msg_id", query.msgId);
    if (query.idSpace)
        add("id_space", *query.idSpace);
    addTime("from_ts", query.fromTs);
    addTime("to_ts", query.toTs);
    addNumber("min_seq", query.minSeq);
    if (query.advances)
        add("advance", QStringLiteral("true"));
    if (query.isComplete)
        add("complete", QStringLiteral("true"));
    if (query.wait.count() > 0)
        add("wait", inSeconds(query.wait));
    return parameters.toString(QUrl::FullyEncoded);
}

Client::Options withResolvedAccess(Client::Options options)
{
    options.endpoints = options.access.resolve(std::move(options.endpoints));
    if (!options.access.clusterId)
        options.access.clusterId = std::make_shared<QByteArray>();
    return options;
}

QUrl baseOf(const QUrl& url)
{
    return url.adjusted(QUrl::RemovePath | QUrl::RemoveQuery);
}

} // namespace

Client::Client(Options options)
    : options_(withResolvedAccess(std::move(options)))
    , random_(options_.seed)
    , endpoints_(options_.endpoints)
    , readers_(options_.endpoints)
    , http_(options_.proxy, options_.access)
    , meter_(options_.clock, options_.endpoints, options_.proxy, options_.access, clock_)
    , outbox_(options_.window, options_.limits,
              [this](Call::Request request, Call::Limits limits, Call::Judge judge, Call::Done done) {
                  Call* call = newCall(endpoints_, std::move(request), limits);
                  call->start(std::move(judge), std::move(done), options_.observer);
                  return call;
              })
{
    http_.setLocalReads(options_.localReads);
}

Client::~Client() = default;

Call* Client::newCall(Endpoints& endpoints, Call::Request request, Call::Limits limits)
{
    auto* call = new Call(http_, endpoints, std::move(request), limits, random_.next());
    call->setParent(&calls_);
    return call;
}

void Client::messages(const MessagesQuery& query, std::function<void(Result<Page>)> receiver)
{
    Call::Request request{HttpRequest::Method::Get, QStringLiteral("/messages"), pageQuery(query),
                          QByteArray()};
    newCall(readers_, std::move(request), waiting(options_.limits, query.wait))
        ->start(
            judgeRead,
            [order = query.order, receiver = std::move(receiver)](const Call::Outcome& outcome) {
                if (outcome.last.status != 200)
                    return receiver(failureOf(outcome.last));
                Result<Page> page = readPage(outcome.last.body, order);
                if (page)
                    page->node = baseOf(outcome.last.url);
                receiver(std::move(page));
            },
            options_.observer);
}

std::unique_ptr<Subscription> Client::subscribe(const SubscribeQuery& query, Subscription::Receiver receiver,
                                                Subscription::Observer observer)
{
    Subscription::Settings settings;
    settings.endpoints = readers_.fromTurn();
    settings.connection = options_.stream;
    settings.connection.proxy = options_.proxy;
    settings.connection.access = options_.access;
    settings.seed = random_.next();
    settings.isLocal = options_.localReads;
    return std::make_unique<Subscription>(std::move(settings), query, std::move(receiver),
                                          std::move(observer));
}

void Client::inbox(const QString& recipient, const InboxQuery& query,
                   std::function<void(Result<InboxPage>)> receiver)
{
    Call::Request request =
        Route("readInbox").request(recipient, QStringLiteral("limit=%1").arg(query.limit));
    if (query.after > 0)
        request.query += QStringLiteral("&after=%1").arg(query.after);
    if (query.wait.count() > 0)
        request.query += QStringLiteral("&wait=") + inSeconds(query.wait);
    ask(readers_, std::move(request), waiting(options_.limits, query.wait),
        [this, recipient, receiver = std::move(receiver)](const Result<QByteArray>& body) {
            const auto page = body ? readInbox(*body) : Result<InboxPage>(body.error());
            if (page)
                inboxClusters_.insert(recipient, page->clusterId);
            receiver(page);
        });
}

void Client::acknowledgeInbox(const QString& recipient, quint64 seq,
                              std::function<void(Result<quint64>)> receiver)
{
    // The cluster id keeps a seq that was read from another cluster from acknowledging a message of this one.
    const QString cluster = inboxClusters_.value(recipient);
    const QByteArray shownBy = cluster.isEmpty() ? QByteArray() : ",\"cluster_id\":" + jsonString(cluster);
    Call::Request request =
        Route("acknowledgeInbox")
            .request(recipient, {}, "{\"seq\":" + QByteArray::number(seq) + shownBy + '}');
    ask(endpoints_, std::move(request), options_.limits,
        [receiver = std::move(receiver)](const Result<QByteArray>& body) {
            receiver(body ? readCursor(*body) : Result<quint64>(body.error()));
        });
}

std::unique_ptr<QueueWorker> Client::work(const QueueQuery& query, QueueWorker::Receiver receiver,
                                          QueueWorker::Observer observer)
{
    auto handler = [shared = isInHandler_, receiver = std::move(receiver)](const QueueJob& job) {
        // The guard has its own pointer, because the receiver may destroy its worker.
        const auto restore =
            qScopeGuard([shared, before = std::exchange(*shared, true)] { *shared = before; });
        receiver(job);
    };
    return std::make_unique<QueueWorker>(QueueWorker::Settings{endpoints_.fromTurn(), options_.limits,
                                                               options_.proxy, options_.access,
                                                               options_.observer, random_.next()},
                                         query, std::move(handler), std::move(observer));
}

void Client::measureClock(std::function<void(std::optional<ClockOffset>)> receiver)
{
    meter_.measure([this, receiver = std::move(receiver)] { receiver(clockOffset()); });
}

std::optional<ClockOffset> Client::clockOffset() const
{
    return meter_.offset(clock_.wall());
}

void Client::whoami(std::function<void(Result<QByteArray>)> receiver)
{
    const auto judge = [](const HttpReply& reply) {
        const JsonObject answer(reply.body);
        const JsonValue id = answer["cluster_id"];
        const bool isOutside = reply.status == 200 && !id.missing() && textOf(id).isEmpty();
        return isOutside ? Call::Verdict::Retry : judgeRead(reply);
    };
    const auto done = [receiver = std::move(receiver)](Call::Outcome outcome) {
        HttpReply& reply = outcome.last;
        if (reply.status == 200 && outcome.settled)
            return receiver(reply.body);
        if (reply.status == 200) {
            reply.status = 0;
            reply.problem = QStringLiteral("this node belongs to no cluster yet; start the other nodes");
        }
        receiver(failureOf(reply));
    };
    newCall(readers_, Route("tellWho").request(), options_.limits)->start(judge, done, options_.observer);
}

void Client::status(const QUrl& node, std::function<void(Result<NodeStatus>)> receiver)
{
    requestFrom(node, Route("showStatus").request(),
                [receiver = std::move(receiver)](const Result<QByteArray>& body) {
                    receiver(body ? readStatus(*body) : Result<NodeStatus>(body.error()));
                });
}

void Client::requestFrom(const QUrl& node, const Call::Request& request,
                         std::function<void(Result<QByteArray>)> receiver)
{
    HttpRequest asked;
    asked.method = request.method;
    asked.url = node;
    asked.url.setPath(request.path);
    asked.url.setQuery(request.query);
    asked.body = request.body;
    asked.prefersFresh = request.prefersFresh;
    asked.timeout = options_.limits.attempt;
    asked.aliveWithin = Milliseconds(1500);
    http_.start(asked, &calls_, [receiver = std::move(receiver)](const HttpReply& reply) {
        if (isAnswer(reply.status))
            return receiver(reply.body);
        receiver(failureOf(reply));
    });
}

void Client::request(Call::Request request, To to, std::function<void(Result<QByteArray>)> receiver)
{
    ask(to == To::Leader ? endpoints_ : readers_, std::move(request), options_.limits, std::move(receiver));
}

void Client::ask(Endpoints& endpoints, Call::Request request, Call::Limits limits,
                 std::function<void(Result<QByteArray>)> receiver)
{
    newCall(endpoints, std::move(request), limits)
        ->start(
            judgeRead,
            [receiver = std::move(receiver)](const Call::Outcome& outcome) {
                if (outcome.settled && isAnswer(outcome.last.status))
                    receiver(outcome.last.body);
                else
                    receiver(failureOf(outcome.last));
            },
            options_.observer);
}

} // namespace dsmsg::client

#include "moc_Client.cpp"
