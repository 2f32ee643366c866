// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/apply/Plan.h"

#include <set>

#include <QDir>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/client/Route.h"

namespace dsmsg::cli::applyParts {

namespace {

using Action = Step::Action;

constexpr const char* secretDiffers =
    "the cluster's secret differs from the file's, perhaps after a rotation. Put the current secret in the "
    "file, or add --rotate to replace the cluster's secret";
constexpr const char* tokenWasRevoked =
    "it was revoked, and its secret may be the revoked one. Remove the token from the file, delete its secret's "
    "file to get a new secret, or add --rotate to make this secret valid";
constexpr const char* hookWasRemoved =
    "it was removed, and its secret may be the former one. Remove the hook from the file, or add --rotate to make "
    "this secret valid";

bool hasRight(const Thing& token, messaging::Act act)
{
    const QStringList rights = elementsOf(token["allow"]);
    return std::ranges::any_of(rights, [act](const QString& right) {
        const auto grant = messaging::readGrant(unquoted(right).toStdString());
        return grant && grant->act == act;
    });
}

bool administers(const Thing& token)
{
    return hasRight(token, messaging::Act::Administer);
}

/// Whether it is a token that operates the cluster. `dsmsg init` and the Helm chart make those, not a file.
bool operates(const Thing& thing)
{
    return thing.kind->is("token") && (administers(thing) || hasRight(thing, messaging::Act::Backup) ||
                                       thing.names.first().startsWith(u"chart-"));
}

/// The setting of the file that a refusal is about; empty: none. With `isStrict`, it must begin with it.
QString blamedIn(const QString& refusal, const Thing& thing, const Settings& body, bool isStrict)
{
    QString blamed;
    for (auto at = body.begin(); at != body.end(); ++at) {
        const QString name = at.key().section(u'.', -1);
        if (!thing.lines.contains(at.key()))
            continue;
        if (refusal.startsWith(filled("%1 ", name)))
            return at.key();
        for (const QString& value : elementsOf(at->startsWith(u'[') ? *at : filled("[%1]", *at))) {
            const QString word = unquoted(value).section(u':', 0, 0); // as in a right
            if (!isStrict && word.size() > 1 && refusal.contains(word))
                blamed = at.key();
        }
        if (!isStrict && blamed.isEmpty() && refusal.contains(name))
            blamed = at.key();
    }
    return blamed;
}

class Planner
{
public:
    Planner(Target& target, const Things& wanted, Target::Extent extent, Mistakes& mistakes)
        : target_(target)
        , wanted_(wanted)
        , present_(target.inventory(wanted, extent))
        , mistakes_(mistakes)
        , prunes_(extent == Target::Extent::All)
        , spareQueues_(target.spareQueues())
    {
    }

    /// Queues lose their schedules before their filters change, and give their places to new ones. A hook, a
    /// rule or a token goes only when its successor is there.
    Steps steps()
    {
        constexpr std::size_t prunedFirst = 4;
        for (const Thing& thing : wanted_) {
            if (thing.kind->depth == 2)
                usedQueues_.insert(thing.names.first());
        }
        for (std::size_t i = prunedFirst; i-- > 0;)
            prune(kinds()[i]);
        for (const Kind& kind : kinds()) {
            // An administrator must be the first token, and one must remain at all times.
            for (const bool isFirst : {true, false}) {
                for (const Thing& thing : wanted_) {
                    if (thing.kind == &kind && administers(thing) == isFirst)
                        match(thing);
                }
            }
        }
        for (const Kind& kind : kinds().subspan(prunedFirst))
            prune(kind);
        checkSchedules();
        checkTokens();
        return std::move(steps_);
    }

private:
    void wrong(const Thing& thing, const QString& key, const QString& what)
    {
        mistakes_.emplace(thing.lines.value(key, thing.line), filled("%1: %2", thing.title(), what));
    }

    /// Has a node judge the request, and returns its answer; empty: it is refused. A node names one mistake
    /// at a time, so it is asked again without the setting that it names.
    Settings judge(const Thing& thing, Request request)
    {
        QString refusal;
        Settings answer = target_.check(request, refusal);
        for (bool isWhole = !thing.hasMistake; !refusal.isEmpty();) {
            const QString said = refusal;
            const QString key = blamedIn(said, thing, request.body, !isWhole);
            if (key.isEmpty() && isWhole)
                wrong(thing, {}, said);
            if (key.isEmpty())
                break;
            request.body.remove(key);
            target_.check(request, refusal);
            if (refusal != said || said.startsWith(key)) {
                wrong(thing, key, said);
                isWhole = false;
            }
        }
        return answer;
    }

    static Request requestFor(const Thing& thing, const char* route, const Settings& body)
    {
        const Kind& kind = *thing.kind;
        Request request{QLatin1String(route), thing.names.value(0), {}, body};
        if (*kind.key != '\0' && (kind.depth == 2 || qstrcmp(route, kind.create) == 0))
            request.body[QLatin1String(kind.key)] = inQuotes(thing.names.last());
        if (kind.is("token") && body.has("secret"))
            request.body.set("token", request.body.take(u"secret"_s));
        return request;
    }

    /// The right that the token lacks to see and change the thing; empty: none.
    QString lackedRight(const Thing& thing) const
    {
        using enum messaging::Act;
        const bool isNamed = thing.kind->isOfQueue() || thing.kind->is("endpoint");
        const messaging::Grant right{!isNamed                  ? Administer
                                     : thing.kind->isOfQueue() ? Consume
                                                               : Endpoint,
                                     thing.names.value(0).toStdString()};
        if (isNamed ? target_.token().may(right.act, right.names) : target_.token().administers())
            return {};
        return texts::of(messaging::toText(right));
    }

    void match(Thing thing)
    {
        if (const QString right = lackedRight(thing); !right.isEmpty())
            return wrong(
                thing, {},
                filled(
                    "your token lacks the right %1, so it can neither compare nor change this; use another token",
                    right));
        const Kind& kind = *thing.kind;
        Thing present = present_.value(thing.title());
        if (kind.is("group") && present.kind == nullptr) {
            present = {&kind, thing.names, target_.defaultsOf(thing)};
            present.settings.set("paused", u"false"_s);
        }
        const bool isNew = present.kind == nullptr;
        QString newSecretFile;
        for (const MissingSecret& secret : std::as_const(thing.missing)) {
            if (isNew && kind.is("token") && !secret.file.isEmpty() &&
                QFileInfo(QFileInfo(secret.file).absolutePath()).isWritable()) {
                newSecretFile = secret.file;
            } else if (isNew || !secret.isOptional) {
                wrong(thing, secret.key, filled("%1, for its %2", secret.why, secret.key));
                thing.hasMistake = true;
            }
        }
        if (kind.is("token")) {
            const QString secret = thing.settings.value(u"secret"_s, QDir::cleanPath(newSecretFile));
            if (!secret.isEmpty() && !secrets_.insert(secret).second)
                wrong(thing, u"secret"_s, u"another token has this secret; give each its own"_s);
        }
        if (isNew)
            create(thing, newSecretFile);
        else
            change(thing, present);
    }

    void create(const Thing& thing, const QString& newSecretFile)
    {
        const Kind& kind = *thing.kind;
        if ((kind.is("token") || kind.is("endpoint")) && !thing.lines.contains(u"secret"_s))
            wrong(thing, {},
                  filled("a new %1 needs secret = { file = \"FILE\" } or { env = \"VARIABLE\" }", kind.name));
        Step step{Action::Create, thing, requestFor(thing, kind.create, thing.settings), {}, thing.settings};
        // The step shows the values as the node has understood them.
        const Settings shown = membersOf(judge(thing, step.request).at("settings"), 2);
        for (auto at = step.after.begin(); at != step.after.end(); ++at)
            *at = shown.value(at.key(), *at);
        const bool isCounted = (kind.is("queue") || kind.is("endpoint")) && spareQueues_ >= 0;
        spareQueues_ -= isCounted ? 1 : 0;
        if (isCounted && spareQueues_ < 0)
            wrong(thing, {},
                  u"this exceeds the token's limit of queues; remove some queues, or raise the limit"_s);
        step.newSecretFile = newSecretFile;
        if (!newSecretFile.isEmpty())
            step.note = filled("its secret goes to %1", newSecretFile);
        // An endpoint's secret gives no access to the cluster.
        if (!thing.source.isEmpty() && !kind.is("endpoint")) {
            step.note = filled("takes the existing secret in %1", thing.source);
            if (mistakes_.empty() && target_.wasRemoved(thing))
                step.needsRotate = kind.is("token") ? tokenWasRevoked : hookWasRemoved;
        }
        add(step);
    }

    bool isDefault(const Thing& thing) const
    {
        const Settings defaults = target_.defaultsOf(thing);
        for (auto at = defaults.begin(); at != defaults.end(); ++at) {
            if (thing.settings.at(at.key()) != at.value())
                return false;
        }
        return true;
    }

    /// Also resets a thing that is pruned; then `thing` has no line.
    void change(const Thing& thing, const Thing& present)
    {
        const Kind& kind = *thing.kind;
        const Settings& types = target_.typesOf(kind);
        const bool replaces = *kind.change == '\0';
        Settings all = target_.defaultsOf(thing);
        if (kind.is("endpoint") && !present.settings.is("header_names", "[]"))
            all.set("headers", u"{}"_s);
        for (auto given = thing.lines.begin(); given != thing.lines.end(); ++given)
            all.remove(given.key()); // a missing secret stays
        all.insert(thing.settings);
        if (kind.is("token") && all.has("secret"))
            rotate(thing, all.take(u"secret"_s));
        if (kind.is("hook") && all.take(u"from"_s) != present["from"] && !thing.hasMistake)
            wrong(thing, u"from"_s,
                  filled("from must stay %1; to change it, remove the hook first", present["from"]));
        if (present.settings.is("quota", "true") && all.is("quota", "false"))
            wrong(thing, {}, u"this rule is a quota; write quota = true, or remove the rule first"_s);

        Settings body;
        for (auto at = all.cbegin(); at != all.cend(); ++at) {
            const QString type = types.at(at.key());
            const bool isUnset = at.value() == u"null" && !type.endsWith(u'?');
            if (at.value() != present.settings.at(at.key()) || type.startsWith(u"secret"))
                body.put(at.key(), !isUnset ? at.value() : type == u"text" ? u"\"\""_s : u"0"_s);
        }
        if (body.isEmpty())
            return;
        const QStringList keys = replaces ? target_.defaultsOf(thing).keys() : body.keys();
        const char* route = replaces ? kind.create : kind.change;
        const Settings answer = judge(thing, requestFor(thing, route, replaces ? thing.settings : body));
        const Settings shown = membersOf(answer.at("settings"), 2);
        const QStringList differing = elementsOf(answer.at("differing"));

        // The node may write a value differently from the file, so only its answer tells what changes.
        Step step{Action::Change, thing, {}};
        for (const QString& key : keys) {
            const QString before = present.settings.at(key);
            const QString after = shown.at(key);
            if (types.at(key).startsWith(u"secret") ? !differing.contains(inQuotes(key)) : before == after) {
                body.remove(key);
                continue;
            }
            if (types.at(key) == u"secret") // headers are of the type "secrets", and open only the receiver
                step.needsRotate = secretDiffers;
            step.before.put(key, before);
            step.after.put(key, after);
        }
        if (step.after.isEmpty() || answer.isEmpty())
            return;
        if (body.has("secret"))
            step.note = u"the previous secret stays valid for a day, if the kind of signature allows that"_s;
        if (step.after.is("exclusive", "true") && !thing.lines.contains(u"exclusive"_s)) {
            step.note = u"locks out the other senders of its recipient; exclusive = false keeps them"_s;
            step.needsConsent = true;
        }
        step.request = requestFor(thing, route, replaces ? thing.settings : body);
        step.prunes = thing.line == 0;
        add(step);
    }

    void rotate(const Thing& token, const QString& secret)
    {
        Settings body;
        body.set("secret", secret);
        const Request request = requestFor(token, "POST /tokens/{name}/rotate", body);
        if (elementsOf(judge(token, request).at("differing")).isEmpty())
            return;
        Step step{Action::Change, token, request,
                  body,           body,  u"the previous secret stays valid for an hour"_s};
        step.needsRotate = secretDiffers;
        add(step);
    }

    /// Hides the secrets of the step, and notes the messages that it removes.
    void add(Step step)
    {
        const Kind& kind = *step.thing.kind;
        const Settings& types = target_.typesOf(kind);
        for (Settings* values : {&step.before, &step.after}) {
            for (auto at = values->begin(); at != values->end(); ++at) {
                if (types.at(at.key()).startsWith(u"secret") || step.thing.hidden.contains(at.key()) ||
                    isSecretUrl(kind, at.key(), *at))
                    at->clear();
            }
        }
        if ((kind.is("rule") || kind.is("room")) && step.action != Action::Remove && mistakes_.empty()) {
            const QString removes =
                target_.ask({filled("%1/preview", kind.create), {}, {}, step.request.body}).at("removes");
            const quint64 count = membersOf(removes).value(u"messages"_s, removes).toULongLong();
            step.needsConsent = count > 0;
            if (count > 0)
                step.note = filled(
                    kind.is("room") ? "removes %1 bytes of messages now" : "removes %1 messages now", count);
        }
        steps_.push_back(std::move(step));
    }

    void prune(const Kind& kind)
    {
        for (auto at = present_.cbegin(); prunes_ && at != present_.cend(); ++at) {
            if (at->kind != &kind || wanted_.contains(at.key()) || isSpared(*at))
                continue;
            if (operates(*at)) {
                complain(printable(
                    filled("--prune leaves the %1, because it has the right administer or backup, or belongs "
                           "to the Helm chart. To remove it, use dsmsg token revoke",
                           at.key())));
                continue;
            }
            // A removal would purge the jobs of the queue.
            if (kind.is("group") || (kind.is("queue") && ((*at)["totals.sent"] != u"0" ||
                                                          usedQueues_.contains(at->names.first()))))
                change({&kind, at->names}, *at);
            else
                remove(*at);
        }
    }

    /// Workers make queues with default settings, and programs make tokens that expire.
    bool isSpared(const Thing& thing) const
    {
        if (thing.kind->is("queue"))
            return isDefault(thing);
        return thing.kind->is("room") || !thing.settings.is("expires", "null");
    }

    bool isCaller(const Thing& thing) const
    {
        return thing.kind->is("token") && thing.names.first().toStdString() == target_.token().name;
    }

    void remove(const Thing& thing)
    {
        const Kind& kind = *thing.kind;
        const QString route = QLatin1String(kind.remove);
        Step step{
            Action::Remove, thing, {route.section(u'?', 0, 0), thing.names.value(0), route.section(u'?', 1)}};
        if (kind.depth != 1 && !thing.names.isEmpty())
            step.request.query =
                filled("%1=%2", kind.is("rule") ? thing.names.first() : QString::fromLatin1(kind.key),
                       client::inUrl(thing.names.last()));
        step.note = QLatin1String(kind.effect);
        if (thing.openJobs() > 0)
            step.note = filled("discards %1 undelivered events", thing.openJobs());
        if (kind.is("endpoint") && !thing.settings.is("owner", "null"))
            step.note +=
                filled(step.note.isEmpty() ? "it belongs to the token %1" : "; it belongs to the token %1",
                       thing["owner"]);
        const bool isImposed = thing.settings.is("held", "true") || !thing.settings.is("max_rate", "null") ||
                               !thing.settings.is("max_concurrency", "null");
        if (isImposed && !target_.token().administers())
            wrong(thing, {}, u"only an administrator can remove it; add it to the file"_s);
        if ((kind.is("queue") || kind.is("endpoint")) && spareQueues_ >= 0)
            ++spareQueues_;
        step.prunes = true;
        add(step);
    }

    /// The filter that the queue has in the end, as JSON.
    QString finalFilter(const Thing& queue) const
    {
        const QString title = queue.title();
        return wanted_.contains(title) || prunes_ ? wanted_.value(title)["filter"]
                                                  : present_.value(title)["filter"];
    }

    void checkSchedules()
    {
        for (const Things* things : {&present_, &wanted_}) {
            for (const Thing& schedule : *things) {
                if (!schedule.kind->is("schedule") || !lackedRight(schedule).isEmpty())
                    continue;
                const Thing queue{kinds().data(), schedule.names.first(1)};
                const QString filter = finalFilter(queue);
                if (things == &wanted_)
                    checkRecipient(schedule, unquoted(filter));
                else if (filter != present_.value(queue.title())["filter"] &&
                         (!prunes_ || wanted_.contains(schedule.title())))
                    wrong(wanted_.value(queue.title(), queue), u"filter"_s,
                          filled("its filter cannot change while it has the %1; remove that schedule first",
                                 schedule.title()));
            }
        }
    }

    void checkRecipient(const Thing& schedule, const QString& filter)
    {
        const QString key = u"message.recipient"_s;
        const QString& queue = schedule.names.first();
        const QString to = unquoted(schedule.settings.value(key, inQuotes(queue)));
        const auto parsed = messaging::TopicFilter::parse(filter.toStdString());
        if (filter.isEmpty() ? to != queue : parsed && !parsed->matches(to.toStdString()))
            wrong(schedule, key,
                  filter.isEmpty()
                      ? u"its queue has no filter, so leave message.recipient out"_s
                      : filled("message.recipient must match %1, the filter of its queue", filter));
    }

    /// No file may lock its caller out, or leave a cluster with tokens without an administrator.
    void checkTokens()
    {
        bool changesTokens = false;
        for (const Step& step : std::as_const(steps_))
            changesTokens = changesTokens || step.thing.kind->is("token");
        if (!changesTokens)
            return;
        bool hasKeeper = false;
        for (const Thing& thing : wanted_) {
            hasKeeper =
                hasKeeper || (administers(thing) && present_.value(thing.title())["expires"] == u"null");
            if (isCaller(thing) && !administers(thing))
                wrong(thing, u"allow"_s,
                      u"this command uses that token, so the token must keep the right administer"_s);
        }
        for (const Thing& thing : present_) {
            hasKeeper = hasKeeper || (administers(thing) && thing.settings.is("expires", "null") &&
                                      !wanted_.contains(thing.title()));
        }
        if (!hasKeeper)
            mistakes_.emplace(0, u"the cluster needs a token with allow = [\"administer\"]; add one"_s);
    }

    Target& target_;
    const Things& wanted_;
    const Things present_;
    Mistakes& mistakes_;
    const bool prunes_;
    qint64 spareQueues_;
    std::set<QString> usedQueues_; ///< by the groups and schedules of the file
    std::set<QString> secrets_;    ///< of the tokens so far, or the files that are to get them
    Steps steps_;
};

} // namespace

Steps plan(Target& target, const Things& wanted, Target::Extent extent, Mistakes& mistakes)
{
    return Planner(target, wanted, extent, mistakes).steps();
}

} // namespace dsmsg::cli::applyParts
