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
using replica::AmendToken;
using replica::ChangeHook;
namespace forms = messaging::forms;

// clang-format off
constexpr Field ofQueueChange[]{
    {1, "from", member<&replica::ChangeQueue::fromFirst>, forms::oneOf("now|first"), Give, V1_0, "where a new filter begins"},
};
constexpr Field ofScheduleChange[]{
    {1, "name", member<&replica::ChangeSchedule::name>, forms::name, Give, V1_0},
};

constexpr Field expiresIn{2, "expires_in", member<&AmendToken::lifetime>, forms::positiveSeconds, Give, V0_2, "seconds until the token ends"};
constexpr Field ofTokenCreation[]{
    {1, "name", member<&AmendToken::name>, forms::name, Give, V0_2},
    expiresIn,
};
constexpr Field ofTokenChange[]{
    {1, "expires_in", member<&AmendToken::lifetime>, forms::secondsOrZero, Give, V1_0, "seconds until the token ends; 0: never"},
    {2, "overlap", member<&AmendToken::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until its previous secret ends"},
};
constexpr Field ofTokenRotation[]{
    {1, "overlap", member<&AmendToken::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until the present secret ends; without it, 3600"},
    expiresIn,
};

constexpr Field hookRecipient{1, "to", member<&ChangeHook::to>, forms::name, Give, V1_0, "the recipient; without it, the name of the hook"};
constexpr Field ofHookCreation[]{
    {2, "name", member<&ChangeHook::name>, forms::text(512), Give, V1_0},
    {3, "from", member<&ChangeHook::from>, forms::oneOf(signing::table::names, forms::text(512)), Give, V1_0},
    hookRecipient,
};
constexpr Field ofHookChange[]{
    hookRecipient,
    {2, "overlap", member<&ChangeHook::overlap>, forms::secondsOrZero, Give, V1_0, "seconds until the previous secret ends; with a new secret and without this, 86400"},
};
// clang-format on

} // namespace

const messaging::Table queueChange{ofQueueChange, messaging::defaultsOf<replica::ChangeQueue>};
const messaging::Table scheduleChange{ofScheduleChange, messaging::defaultsOf<replica::ChangeSchedule>};
const messaging::Table tokenCreation{ofTokenCreation, messaging::defaultsOf<AmendToken>};
const messaging::Table tokenChange{ofTokenChange, messaging::defaultsOf<AmendToken>};
const messaging::Table tokenRotation{ofTokenRotation, messaging::defaultsOf<AmendToken>};
const messaging::Table hookCreation{ofHookCreation, messaging::defaultsOf<ChangeHook>};
const messaging::Table hookChange{ofHookChange, messaging::defaultsOf<ChangeHook>};

} // namespace dsmsg::api::requests
