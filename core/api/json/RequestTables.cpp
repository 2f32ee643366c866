// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/RequestTables.h"

#include "core/messaging/records/Forms.h"
#include "core/replica/Requests.h"
#include "core/signing/KindTable.h"

namespace dsmsg::api::requests {

namespace {

using enum Release;
using enum messaging::Use;
using messaging::Field;
using messaging::member;
using messaging::QueueRule;
using replica::AmendToken;
using replica::ChangeHook;
namespace forms = messaging::forms;

// clang-format off
constexpr Field ofQueueChange[]{
    {1, "from", member<&queues::ChangeQueue::fromFirst>, forms::oneOf("now|first"), Give, V1_0, "where a new filter starts: now, or at the first stored message. With first, a removed queue runs its stored jobs again"},
};
constexpr Field ofScheduleChange[]{
    {1, "name", member<&queues::ChangeSchedule::name>, forms::name, Give, V1_0},
};

// These fields have the same tags as in the table of QueueRule.
constexpr Field ofEndpointRule[]{
    {12, "filters", member<&QueueRule::filters>, forms::text(messaging::filterBytesMax), Both, V1_1, "the endpoint gets the messages that match any of these"},
    {5, "paused", member<&QueueRule::paused>, forms::plain, Both, V1_1, "true: events wait; false also enables a disabled endpoint"},
    {14, "disabled", member<&QueueRule::disabled>, forms::orNull(forms::plain), See, V1_1, "why the cluster has paused the endpoint"},
    {7, "rate", member<&QueueRule::rate>, forms::countLimit, Both, V1_1, "the most requests in any rate_period; 0: no limit"},
    {8, "rate_period", member<&QueueRule::ratePeriod>, forms::lease, Both, V1_1, "seconds; default: 1"},
    {6, "concurrency", member<&QueueRule::concurrency>, {1, 100, "a whole number from 1 to 100"}, Both, V1_1, "the most requests in flight; default: 10"},
    {2, "attempts", member<&QueueRule::attempts>, forms::countLimit, Both, V1_1, "failed attempts after which an event is dead; default: 10; 0: never"},
    {4, "backoff", member<&QueueRule::backoff>, forms::pauses, Both, V1_1, "seconds to wait after each failed attempt, plus up to 20 %; default: from 5 s to 24 h"},
    {3, "on_dead", member<&QueueRule::deadHold>, forms::oneOf("pass|hold"), Both, V1_1, "as for a queue"},
    {10, "keep_done", member<&QueueRule::keepDone>, forms::seconds, Both, V1_1, "as for a queue"},
};
constexpr Field ofEndpointCreation[]{
    ofQueueChange[0],
    {2, "name", member<&queues::ChangeQueue::queue>, forms::text(512), Give, V1_1},
};
constexpr Field ofEndpointChange[]{
    {1, "overlap", member<&queues::EndpointChange::overlap>, {0, forms::leaseMost, "a number of seconds, from 0 to a year"}, Give, V1_1, "seconds until the previous secret expires; default with a new secret: 86400"},
    {2, "drop_unmatched", member<&queues::EndpointChange::dropsUnmatched>, forms::plain, Give, V1_1, "discard the undelivered events that the new filters do not match"},
};

constexpr Field expiresIn{2, "expires_in", member<&AmendToken::lifetime>, forms::positiveSeconds, Give, V0_2, "seconds until the token expires"};
constexpr Field ofTokenCreation[]{
    {1, "name", member<&AmendToken::name>, forms::name, Give, V0_2},
    expiresIn,
};
constexpr Field ofTokenChange[]{
    {1, "expires_in", member<&AmendToken::lifetime>, forms::secondsOrZero, Give, V1_0, "seconds until the token expires; 0: never"},
    {2, "overlap", member<&AmendToken::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until its previous secret expires"},
};
constexpr Field ofTokenRotation[]{
    {1, "overlap", member<&AmendToken::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until the current secret expires; default: 3600"},
    expiresIn,
};

constexpr Field hookRecipient{1, "to", member<&ChangeHook::to>, forms::name, Give, V1_0, "the recipient; default: the name of the hook"};
constexpr Field ofHookCreation[]{
    {2, "name", member<&ChangeHook::name>, forms::text(512), Give, V1_0},
    {3, "from", member<&ChangeHook::from>, forms::oneOf(signing::table::names, forms::text(512)), Give, V1_0},
    hookRecipient,
};
constexpr Field ofHookChange[]{
    hookRecipient,
    {2, "overlap", member<&ChangeHook::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until the previous secret expires; default with a new secret: 86400"},
};
// clang-format on

} // namespace

const messaging::Table queueChange{ofQueueChange, messaging::defaultsOf<queues::ChangeQueue>};
const messaging::Table scheduleChange{ofScheduleChange, messaging::defaultsOf<queues::ChangeSchedule>};
const messaging::Table endpointRule{ofEndpointRule, messaging::defaultsOf<QueueRule>};
const messaging::Table endpointCreation{ofEndpointCreation, messaging::defaultsOf<queues::ChangeQueue>};
const messaging::Table endpointChange{ofEndpointChange, messaging::defaultsOf<queues::EndpointChange>};
const messaging::Table tokenCreation{ofTokenCreation, messaging::defaultsOf<AmendToken>};
const messaging::Table tokenChange{ofTokenChange, messaging::defaultsOf<AmendToken>};
const messaging::Table tokenRotation{ofTokenRotation, messaging::defaultsOf<AmendToken>};
const messaging::Table hookCreation{ofHookCreation, messaging::defaultsOf<ChangeHook>};
const messaging::Table hookChange{ofHookChange, messaging::defaultsOf<ChangeHook>};

} // namespace dsmsg::api::requests
