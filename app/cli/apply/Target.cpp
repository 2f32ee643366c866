// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/apply/Target.h"

#include <set>

#include <QEventLoop>
#include <QRegularExpression>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/words/Forms.h"
#include "core/base/Json.h"
#include "core/client/Route.h"

namespace dsmsg::cli::applyParts {

Target::Target(client::Client::Options options)
    : options_(std::move(options))
{
    client_ = std::make_unique<client::Client>(options_);
    const Settings described = get("/settings");
    const Settings types = membersOf(described.at("types"));
    const Settings defaults = membersOf(described.at("defaults"));
    for (const Kind& kind : kinds()) {
        Settings& own = types_.at(kind.index()) = membersOf(types.at(kind.name));
        own.remove(texts::of(kind.key));
        for (auto type = own.begin(); type != own.end(); ++type)
            *type = type.key().endsWith(u"bytes") ? u"size"_s : unquoted(*type);
        defaults_.at(kind.index()) = membersOf(defaults.at(kind.name), 1);
    }
    if (!described.is("spare_queues", "null"))
        spareQueues_ = described.at("spare_queues").toLongLong();

    const Settings identity = get("/whoami");
    isOpen_ = identity.is("open", "true");
    token_.name = unquoted(identity.at("name")).toStdString();
    for (const QString& right : elementsOf(identity.at("allow"))) {
        if (const auto grant = messaging::readGrant(unquoted(right).toStdString()))
            token_.grants.push_back(*grant);
    }
}

Settings Target::get(const char* path)
{
    return ask({filled("GET %1", path)});
}

void Target::useToken(const QString& secret)
{
    options_.access.token = secret.toUtf8();
    options_.access.tokenFile.clear();
    client_ = std::make_unique<client::Client>(options_);
}

Settings Target::ask(const Request& request, QString* refusal)
{
    using enum client::HttpRequest::Method;
    constexpr std::uint32_t depthMax = 4096;
    if (!ok())
        return {};
    const QString verb = request.route.section(u' ', 0, 0);
    const auto method = verb == u"GET" ? Get : verb == u"PUT" ? Put : verb == u"POST" ? Post : Delete;
    QEventLoop loop;
    Settings answer;
    client_->request(
        {method, request.route.section(u' ', 1).replace("{name}"_L1, client::inUrl(request.name)),
         request.query, method == Put || method == Post ? objectOf(request.body).toUtf8() : QByteArray()},
        client::Client::To::Leader, [&](const Result<QByteArray>& body) {
            loop.quit();
            if (body && readMembers({body->constData(), std::size_t(body->size())}, depthMax, {}, {})) {
                answer = membersOf(QString::fromUtf8(*body).trimmed());
                return;
            }
            const ExitCode code = body ? ExitCode::Unreachable : exitCodeOf(body.error());
            const QString why =
                body ? u"the answer is not from a dsmsg node. Check --node"_s : texts::of(body.error().text);
            const bool isOld = why.contains(u"there is nothing at /settings");
            if (refusal != nullptr && code == ExitCode::Refused && !isOld) {
                static const QRegularExpression origin(u"\\A\\S+: | \\(HTTP \\d+\\)\\z"_s);
                *refusal = QString(why).remove(origin);
                return;
            }
            exitCode_ = code;
            complain(isOld ? u"this command needs nodes of release 1.2; upgrade the cluster first"_s
                           : printable(why));
        });
    loop.exec();
    return answer;
}

Settings Target::check(const Request& request, QString& refusal)
{
    Request asked{u"POST /settings/check"_s};
    asked.body.set("route", inQuotes(request.route));
    asked.body.set("name", inQuotes(request.name));
    asked.body.set("body", objectOf(request.body));
    refusal.clear();
    return ask(asked, &refusal);
}

Settings Target::defaultsOf(const Thing& thing) const
{
    const Settings& types = typesOf(*thing.kind);
    const Settings known = defaults_.at(thing.kind->index());
    Settings defaults;
    for (auto type = types.begin(); type != types.end(); ++type) {
        const QString& key = type.key();
        const bool isName = thing.kind->is("rule") && (key == u"recipient" || key == u"filter");
        if (key == QLatin1String(thing.kind->named))
            defaults.put(key, inQuotes(thing.names.first()));
        else if (key == u"message.sender")
            defaults.put(key, inQuotes(texts::of(std::string(messaging::unnamedSender))));
        else if (!isName && key != u"paused" && !type->startsWith(u"secret"))
            defaults.put(key, known.at(key));
    }
    return defaults;
}

QStringList Target::list(const char* path, const QString& name, const char* members)
{
    QStringList entries;
    Request request{filled("GET %1", path), name}; // only a route with further pages takes a limit
    for (;;) {
        const Settings page = ask(request);
        if (page.isEmpty())
            return {};
        if (*members == '\0')
            return {objectOf(page)};
        for (const QString& member : wordsOf(members))
            entries += elementsOf(page.at(member));
        QString next = unquoted(page.at(page.has("next") ? "next" : "next_after"));
        if (next.isEmpty() && page.is("more", "true"))
            next = unquoted(membersOf(entries.last()).at("queue"));
        if (next.isEmpty())
            return entries;
        request.query = filled("limit=1000&after=%1", client::inUrl(next));
    }
}

bool Target::wasRemoved(const Thing& thing)
{
    if (!removals_) {
        removals_.emplace();
        for (QString after = u"0"_s, before; after != before && ok();) {
            const Settings page =
                ask({u"GET /messages"_s,
                     {},
                     filled("recipient=dsmsg.audit&advance=true&limit=1000&after=%1", after)});
            for (const QString& message : elementsOf(page.at("messages"))) {
                const Settings entry = membersOf(membersOf(message).at("payload"));
                const QString did = unquoted(entry.at("did"));
                // A request that has ended with 503 may have taken effect.
                if (did.startsWith(u"DELETE ") && !entry.at("status").startsWith(u'4'))
                    removals_->append(did + u'?');
            }
            before = std::exchange(after, page.at("next_after"));
        }
    }
    // The audit has the decoded path, and then the query.
    const QString removal = texts::of(thing.kind->remove).replace("{name}"_L1, thing.names.first()) + u'?';
    return std::ranges::any_of(*removals_, [&](const QString& did) { return did.startsWith(removal); });
}

void Target::addThings(Things& all, const Kind& kind, const QString& queue)
{
    for (const QString& entry : list(kind.list, queue, kind.lists)) {
        Thing thing{&kind, {}, membersOf(entry, 2)};
        if (!queue.isEmpty())
            thing.names.append(queue);
        if (*kind.key != '\0')
            thing.names.append(unquoted(thing[kind.key]));
        if (kind.is("queue"))
            thing.settings.insert(membersOf(membersOf(entry).at("settings"), 1));
        else if (kind.is("rule"))
            nameRule(thing);
        else if (kind.is("room"))
            thing.settings.set("bytes", thing["room"]);
        if (!kind.is("room") || !thing.settings.is("room", "null"))
            all.insert(thing.title(), thing);
    }
}

/// Asks only for what the token's rights allow, because a refusal would be written to the audit.
Things Target::inventory(const Things& wanted, Extent extent)
{
    using messaging::Act;
    const bool isAll = extent == Extent::All;
    std::array<bool, kindCount> isWanted{};
    std::set<QString> wantedQueues;
    for (const Thing& thing : wanted) {
        isWanted.at(thing.kind->index()) = true;
        if (thing.kind->isOfQueue())
            wantedQueues.insert(thing.names.first());
    }
    QStringList queues;
    if ((isAll || !wantedQueues.empty()) && token_.maySome(Act::Consume)) {
        for (const QString& entry : list("/queues", {}, "queues")) {
            const Settings queue = membersOf(entry);
            const QString name = unquoted(queue.at("queue"));
            if ((isAll || wantedQueues.contains(name)) && !queue.has("implied") && !isOwnedQueue(name) &&
                token_.may(Act::Consume, name.toStdString()))
                queues.append(name);
        }
    }
    Things all;
    for (const Kind& kind : kinds()) {
        // A queue's filter and its schedules must fit each other, so both are always read.
        if (!isAll && !isWanted.at(kind.index()) && !kind.is("queue") && !kind.is("schedule"))
            continue;
        if (kind.isOfQueue()) {
            for (const QString& name : std::as_const(queues))
                addThings(all, kind, name);
        } else if (kind.is("endpoint") ? token_.maySome(Act::Endpoint) : token_.administers()) {
            addThings(all, kind, {});
        }
    }
    return all;
}

} // namespace dsmsg::cli::applyParts
