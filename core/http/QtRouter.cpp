// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/QtRouter.h"

#include <QHttpServer>
#include <QHttpServerRequest>
#include <QHttpServerResponder>
#include <QPointer>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>
#include <QUrl>
#include <algorithm>
#include <array>
#include <cstring>
#include <functional>
#include <optional>
#include <sys/socket.h>
#include <unistd.h>
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
#include <QHttpHeaders>
#endif

#include "core/base/Assert.h"
#include "core/http/MethodName.h"
#include "core/http/Query.h"
#include "core/net/Arrival.h"

namespace dsmsg::http {

namespace {

/// A connected socket without a descriptor: reads what feed() gave it, swallows what is written to it.
class ParserSocket final : public QTcpSocket
{
public:
    explicit ParserSocket(QObject* owner)
        : QTcpSocket(owner)
    {
        setOpenMode(QIODevice::ReadWrite);
        setSocketState(QAbstractSocket::ConnectedState);
    }
    ~ParserSocket() override { setSocketState(QAbstractSocket::UnconnectedState); }

    void feed(std::string_view bytes)
    {
        unread_ = bytes;
        Q_EMIT readyRead();
        unread_ = {};
    }

    /// Qt does this with a request it does not understand and, from 6.9 on, with a connection it finds idle.
    void disconnectFromHost() override
    {
        if (state() == QAbstractSocket::UnconnectedState)
            return;
        setSocketState(QAbstractSocket::UnconnectedState);
        Q_EMIT disconnected();
    }
    qint64 bytesAvailable() const override
    {
        // The socket below has no descriptor and nothing to count: QAbstractSocket's own answer means nothing
        // here.
        // NOLINTNEXTLINE(bugprone-parent-virtual-call)
        return QIODevice::bytesAvailable() + static_cast<qint64>(unread_.size());
    }

protected:
    qint64 readData(char* data, qint64 sizeMax) override
    {
        const std::size_t count = std::min(unread_.size(), static_cast<std::size_t>(sizeMax));
        if (count != 0)
            std::memcpy(data, unread_.data(), count);
        unread_.remove_prefix(count);
        return static_cast<qint64>(count);
    }
    qint64 writeData(const char*, qint64 size) override { return size; }

private:
    std::string_view unread_;
};

/// Hands ParserSockets to Qt HTTP Server. bind() wants a server that listens (6.8 refuses any other, 6.4
/// warns), so this one is given a TCP socket that was never bound: it counts as listening, but no port is
/// open.
class SocketSource final : public QTcpServer
{
public:
    SocketSource()
    {
        const int descriptor = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        DSMSG_ASSERT(descriptor >= 0 && setSocketDescriptor(descriptor),
                     "no descriptor is left for the HTTP parser; raise the limit on open files");
        pauseAccepting();
    }

    void offer(QTcpSocket* socket)
    {
        addPendingConnection(socket);
        // Taking a pending connection resumes accepting, which an unbound socket answers with endless
        // wake-ups.
        pauseAccepting();
    }
};

using QtMethod = QHttpServerRequest::Method;

struct MethodNames
{
    Method own;
    QtMethod qt;
};

/// Maps each Method to Qt's. The last entry stands for all methods that no route has.
constexpr std::array<MethodNames, 7> methods{{{Method::Get, QtMethod::Get},
                                              {Method::Head, QtMethod::Head},
                                              {Method::Post, QtMethod::Post},
                                              {Method::Delete, QtMethod::Delete},
                                              {Method::Put, QtMethod::Put},
                                              {Method::Options, QtMethod::Options},
                                              {Method::Other, QtMethod::Patch}}};

const MethodNames& namesOf(auto method, auto MethodNames::*member)
{
    const auto found = std::ranges::find(methods, method, member);
    return found != methods.end() ? *found : methods.back();
}

void addHeader(Request& to, QByteArrayView name, QByteArrayView text)
{
    auto& [lowerName, value] =
        to.headers.emplace_back(name.toByteArray().toLower().toStdString(), std::string());
    value.assign(text.data(), static_cast<std::size_t>(text.size()));
    to.hasForwardingHeader = to.hasForwardingHeader || net::isForwardingHeader(lowerName);
}

void copyHeaders(const QHttpServerRequest& from, Request& to)
{
    const auto& headers = from.headers();
    to.headers.reserve(static_cast<std::size_t>(headers.size()));
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    for (qsizetype i = 0; i < headers.size(); ++i) {
        const QLatin1StringView name = headers.nameAt(i);
        addHeader(to, QByteArrayView(name.data(), name.size()), headers.valueAt(i));
    }
#else
    for (const auto& [name, text] : headers)
        addHeader(to, name, text);
#endif
}

Request copyOf(const QHttpServerRequest& from)
{
    const QUrl url = from.url();
    Request request;
    request.method = namesOf(from.method(), &MethodNames::qt).own;
    request.path = url.path().toStdString();
    request.rawPath = url.path(QUrl::FullyEncoded).toStdString();
    if (url.hasQuery())
        request.query = url.query(QUrl::FullyEncoded).toStdString();
    copyHeaders(from, request);
    return request;
}

/// The pattern in QHttpServer's form: a regular expression, with <arg> for the segment.
QString qtPatternOf(std::string_view path)
{
    static const QRegularExpression name(QStringLiteral(R"(\{\w+\})"));
    return QString::fromUtf8(path.data(), static_cast<qsizetype>(path.size()))
        .replace(QLatin1Char('.'), QStringLiteral("\\."))
        .replace(name, QStringLiteral("<arg>"));
}

/// The segment of `rawPath` in the place where `pattern` has its {name}; empty without one.
std::string_view segmentOf(std::string_view rawPath, std::string_view pattern)
{
    const std::size_t name = pattern.find('{');
    if (name == std::string_view::npos)
        return {};
    for (auto before = std::ranges::count(pattern.substr(0, name), '/'); before > 0; --before)
        rawPath.remove_prefix(rawPath.find('/') + 1);
    return rawPath.substr(0, rawPath.find('/'));
}

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
using Responder = QHttpServerResponder&;
#else
using Responder = QHttpServerResponder&&;
#endif

/// The result of Qt's parsing and routing of a head.
struct Match
{
    Request request;
    const RoutePattern* pattern = nullptr; ///< null: no route has the path
    bool otherMethod = false;
};

struct Known
{
    std::string head;
    Request request;
};

} // namespace

struct QtRouter::Impl
{
    const std::vector<RoutePattern> patterns;
    QHttpServer server;
    SocketSource* source = new SocketSource; ///< bind() gives it to the server
    QPointer<ParserSocket> socket;           ///< Qt deletes it some time after disconnectFromHost()
    std::optional<Match> matched;
    std::array<Known, 32> known;
    std::array<std::size_t, 32> hashes{}; ///< of the heads in `known`
    std::size_t misses = 0;               ///< each replaces the oldest in `known`

    explicit Impl(std::vector<RoutePattern> all)
        : patterns(std::move(all))
    {
        for (const RoutePattern& pattern : patterns)
            add(pattern, namesOf(pattern.method, &MethodNames::own).qt |
                             (pattern.method == Method::Get ? QtMethod::Head : QtMethod::Unknown));
        for (const RoutePattern& pattern : patterns) {
            if (&*std::ranges::find(patterns, pattern.path, &RoutePattern::path) == &pattern)
                add(pattern, QtMethod::AnyKnown);
        }
        const auto missing = [this](const QHttpServerRequest& request, Responder) {
            matched = Match{copyOf(request)};
        };
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
        server.setMissingHandler(&server, missing);
        DSMSG_ASSERT(server.bind(source), "Qt HTTP Server refuses its socket source");
#else
        server.setMissingHandler(missing);
        server.bind(source);
#endif
    }

    void add(const RoutePattern& pattern, QHttpServerRequest::Methods taken)
    {
        const auto note = [this, &pattern,
                           otherMethod = taken == QtMethod::AnyKnown](const QHttpServerRequest& request) {
            matched = Match{copyOf(request), &pattern, otherMethod};
        };
        const QString path = qtPatternOf(pattern.path);
        const bool added =
            !pattern.path.contains('{')
                ? server.route(path, taken,
                               [note](const QHttpServerRequest& request, Responder) { note(request); })
                : server.route(path, taken,
                               [note](const QString&, const QHttpServerRequest& request, Responder) {
                                   note(request);
                               });
        DSMSG_ASSERT(added, "Qt HTTP Server refuses a route");
    }

    ParserSocket& connected()
    {
        ParserSocket* kept = socket.data();
        if (kept && kept->state() == QAbstractSocket::ConnectedState)
            return *kept;
        auto* fresh = new ParserSocket(source);
        socket = fresh;
        source->offer(fresh);
        return *fresh;
    }

    /// Has Qt parse and route `head`. None: Qt refuses the head.
    std::optional<Match> match(std::string_view head)
    {
        ParserSocket& parsing = connected();
        parsing.feed(head);
        if (!matched)
            parsing.disconnectFromHost(); // whatever state its parser is in must not meet the next request
        return std::exchange(matched, std::nullopt);
    }

    static void note(Request& request, const Match& match)
    {
        if (match.pattern == nullptr)
            return;
        request.route = match.pattern->route;
        request.otherMethod = match.otherMethod;
        if (auto segment = decodePercent(segmentOf(request.rawPath, match.pattern->path)))
            request.segment = std::move(*segment);
        else
            request.pathFlaw = segment.error().text;
    }
};

QtRouter::QtRouter(const std::vector<RoutePattern>& patterns)
    : impl_(std::make_unique<Impl>(patterns))
{
}

QtRouter::~QtRouter() = default;

Request* QtRouter::parse(std::string_view head)
{
    const std::size_t hash = std::hash<std::string_view>{}(head);
    auto place = static_cast<std::size_t>(std::ranges::find(impl_->hashes, hash) - impl_->hashes.begin());
    if (place == impl_->hashes.size()) {
        place = impl_->misses++ % impl_->hashes.size();
        impl_->hashes[place] = hash;
    }
    Known& known = impl_->known[place];
    if (known.head != head) {
        known.head.clear();
        auto match = impl_->match(head);
        if (!match)
            return nullptr;
        Request& request = known.request = std::move(match->request);
        // Qt matches the decoded path. There a slash or a line end inside a name would count as its end.
        const bool isLiteral = match->pattern != nullptr && match->pattern->path == request.path;
        if (!isLiteral && (request.method == Method::Other || request.rawPath.contains('%')))
            route(request);
        else
            Impl::note(request, *match);
        known.head = head;
    }
    known.request.body = {};
    return &known.request;
}

void QtRouter::route(Request& request)
{
    // Encoded once more, so that what Qt decodes is the raw path.
    const QByteArray path = QByteArray::fromStdString(request.rawPath).toPercentEncoding("/");
    const std::string head = std::string(methodName(request.method)) + ' ' + path.toStdString() +
                             " HTTP/1.1\r\nHost: node\r\n\r\n";
    if (const auto match = impl_->match(head))
        Impl::note(request, *match);
}

} // namespace dsmsg::http
