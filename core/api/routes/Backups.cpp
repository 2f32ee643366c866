// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells the cluster of its regular backups, so that it has a concern when they stop.
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

Response backupNoted(const messaging::BackupNote&)
{
    return OkJson().finish();
}

} // namespace

void noteBackup(const Request& request, const Caller& caller)
{
    messaging::BackupNote note;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readRecords(request.body, caller.limits(), {{note}});
    if (!refusal && !note.isSet())
        refusal = Refusal{400, "give warn_after, the seconds within which the next backup is expected"};
    if (refusal)
        return caller.refuse(*refusal);
    caller.administer(request, replica::NoteBackup{note}, backupNoted);
}

void giveUpBackups(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    caller.administer(request, replica::NoteBackup{}, backupNoted);
}

} // namespace dsmsg::api
