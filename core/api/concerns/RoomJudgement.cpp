// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/concerns/RoomJudgement.h"

#include <algorithm>
#include <array>

#include "core/node/Commands.h"

namespace dsmsg::api {

namespace {

constexpr std::uint64_t heldPercentMin = 50;
constexpr std::uint64_t idsPercentMin = 33;
constexpr const char* enlargeRoom =
    "if the disks allow it, enlarge the room with dsmsg room SIZE. Otherwise ";
constexpr const char* forgetIdsSooner =
    "forget ids sooner, but keep them longer than senders retry: dsmsg retention set "
    "--forget-ids-after DURATION";

struct HolderWords
{
    const char* what;
    const char* remedy;
    const char* command = nullptr; ///< the holder's name follows it
};

// clang-format off
/// By Holder::Kind.
constexpr auto holderWords = std::to_array<HolderWords>({
    {"needed messages", "release them; dsmsg room shows who needs them"},
    {"the messages of the ordering window", "send more slowly"},
    {"messages that wait for the bridge", "start that bridge, or discard them: ", "dsmsg bridges remove"},
    {"the open jobs of the queue", "start workers, unless the jobs are delayed or paused, or purge them: ", "dsmsg queue purge"},
    {"the dead jobs of the queue", "revive them, or discard them: ", "dsmsg queue purge --dead"},
    {"the unread messages of the inbox", "start its consumer, or discard them: ", "dsmsg inbox purge"},
    {"retained messages", "find them with dsmsg mqtt retained list, and remove some: dsmsg mqtt retained remove --all FILTER"},
    {"the recent job results of the queue", "wait ten minutes until they may be removed, or remove them sooner: ",
     "dsmsg queue set --keep-done 1m"},
    {"messages that wait for the first consumer of their recipient",
     "start a consumer, or remove them by a retention rule: ", "dsmsg retention set"},
    {"the unreceived messages of the MQTT session", "connect its device, or end the session: ", "dsmsg mqtt session remove"},
    {"messages that wait until their ttl ends for a consumer of their recipient",
     "give such messages a shorter ttl, or remove them by a retention rule: ", "dsmsg retention set"},
});
constexpr HolderWords endpointWords{"the undelivered events of the endpoint", "resume it, fix its receiver and replay the failed events, or remove the endpoint: ",
                                    "dsmsg endpoint remove"};
// clang-format on
static_assert(holderWords.size() == static_cast<std::size_t>(messaging::Holder::Kind::Ttl) + 1);

/// Quotes a name, so that no shell interprets it.
std::string inShellQuotes(std::string_view name)
{
    std::string word = "'";
    // A backslash stands outside the quotes, too, because fish takes it for an escape within them.
    for (const char letter : name)
        word +=
            letter == '\'' || letter == '\\' ? std::string{'\'', '\\', letter, '\''} : std::string{letter};
    return word + '\'';
}

/// Quotes a name as the last argument of a command, so that dsmsg does not take it for an option.
std::string lastArgument(std::string_view name)
{
    return (name.starts_with('-') ? " -- " : " ") + inShellQuotes(name);
}

/// Whether the holder has the messages of a topic, which further consumers may be owed.
bool holdsTopic(const messaging::RoomReport& report, const messaging::Holder& holder)
{
    return !holder.isAwaited() && !holder.name.empty() &&
           std::ranges::any_of(report.largest, [&](const messaging::AccountReport& account) {
               return account.mainHolder == holder && account.name != holder.name &&
                      account.name.contains('/');
           });
}

Concern concernAbout(const messaging::RoomReport& report, const messaging::Holder& holder, Concern::Kind kind,
                     std::uint64_t count, const messaging::Token* token)
{
    // A rule by size frees the room at once, which a rule by age may not.
    const std::uint64_t kibibytes = report.room / 20 / 1024;
    const std::string limit = " --max-bytes " + (kibibytes < 10'000 ? std::to_string(kibibytes) + 'K'
                                                                    : std::to_string(kibibytes / 1024) + 'M');
    using enum messaging::Holder::Kind;
    const std::string_view endpoint =
        holder.kind == Queue || holder.kind == DeadJob ? messaging::endpointNameOf(holder.name) : "";
    const HolderWords& words =
        endpoint.empty() ? holderWords.at(static_cast<std::size_t>(holder.kind)) : endpointWords;
    const std::string name =
        endpoint.empty() ? visibleName(holder, token).value_or("") : std::string(endpoint);
    Concern concern{kind,
                    name,
                    count,
                    {},
                    std::string("it is filled by ") + words.what,
                    std::string(enlargeRoom) + words.remedy};
    if (!name.empty())
        concern.reason += " \"" + name + '"';
    if (holdsTopic(report, holder))
        concern.reason += ". Other consumers of the same topics may hold them, too";
    if (holder.name.empty() && words.command != nullptr) {
        concern.reason = std::string("it is filled by many small accounts, each with ") + words.what;
        concern.advice =
            std::string(enlargeRoom) +
            "see their names in dsmsg room, and start their consumers. If nobody is to read them: "
            "dsmsg retention set 'PREFIX*'" +
            limit;
        if (!holder.isAwaited())
            concern.advice = std::string(enlargeRoom) + words.remedy + words.command + " NAME";
    } else if (holder.isAwaited() && name.ends_with("/#"))
        concern.advice += words.command + (limit + " --filter=" + inShellQuotes(name));
    else if (holder.isAwaited() && name.ends_with('*')) // a rule would take the name for a prefix
        concern.advice = std::string(enlargeRoom) + "start a consumer";
    else if (words.command != nullptr)
        concern.advice +=
            words.command + (holder.isAwaited() ? limit : "") + (name.empty() ? " NAME" : lastArgument(name));
    return concern;
}

/// What the holders have that may be abandoned. Queues, endpoints and bridges have concerns of their own.
std::map<messaging::Holder, std::uint64_t> heldByAbsent(const messaging::RoomReport& report)
{
    using enum messaging::Holder::Kind;
    std::map<messaging::Holder, std::uint64_t> held;
    for (const messaging::AccountReport& account : report.largest) {
        if (const auto kind = account.mainHolder.kind;
            (kind == Inbox || kind == Session || kind == Unclaimed) &&
            account.name != messaging::auditRecipient)
            held[account.mainHolder] += account.needed;
    }
    return held;
}

} // namespace

void judgeRoom(const messaging::RoomReport& report, const messaging::Token* token, std::vector<Concern>& all)
{
    using enum Concern::Kind;
    const std::uint64_t percent = std::max<std::uint64_t>(report.room / 100, 1);
    const std::uint64_t refused = std::max<std::uint64_t>(report.refusedAccounts, 1);
    const std::string aboutIds = std::string(enlargeRoom) + forgetIdsSooner;
    if (report.isFullOfIds) {
        all.push_back({FullRoom, {}, refused, {}, "it is filled by the ids of removed messages", aboutIds});
    } else if (report.refusedAccounts > 0 || report.refusesNewNames) {
        // It has no name, or its alert would begin anew whenever another holder is the largest.
        all.emplace_back(concernAbout(report, report.mainHolder, FullRoom, refused, token)).name.clear();
    }
    // The ordering window passes by itself.
    std::map<messaging::Holder, std::uint64_t> held = heldByAbsent(report);
    if (report.mainHeld / percent >= heldPercentMin &&
        report.mainHolder.kind != messaging::Holder::Kind::Ordering)
        held[report.mainHolder] = report.mainHeld;
    for (const auto& [holder, bytes] : held) {
        if (bytes / percent >= messaging::RoomReport::watchedPercent)
            all.push_back(concernAbout(report, holder, HeldRoom, bytes / percent, token));
    }
    if (report.ids / percent >= idsPercentMin)
        all.push_back({IdsInRoom, {}, report.ids / percent, {}, "at 90 % all senders are refused", aboutIds});
}

Concern concernAboutQuota(const messaging::QuotaUse& full)
{
    const std::string name = full.rule.recipient.value_or("");
    messaging::RetentionLimits limits = full.rule.limits;
    const bool hasAge = limits.age > Duration::zero();
    if (!hasAge)
        limits.age = std::chrono::days(7);
    std::string advice = "done jobs and read messages count, too; raise the limit, or ";
    advice += hasAge ? "lower --max-age. The rule is now: " : "remove old messages, read or not: ";
    advice += node::commandFor(limits);
    if (full.rule.recipient)
        advice += (full.rule.isFilter ? " --filter=" : " --recipient=") + inShellQuotes(name);
    return {Concern::Kind::FullQuota, name, full.messages, {}, {}, advice};
}

} // namespace dsmsg::api
