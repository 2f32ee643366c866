// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Backups.h"

#include <utility>

namespace dsmsg::replica {

void Backups::handle(const NoteBackup& request, AnswerTo<NoteBackup> answer)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<messaging::BackupNote>(*why));
    const messaging::BackupNote note{request.note.warnAfter, time_.clusterNow()};
    orders_.carryOut(note, "it is not known whether the note is stored",
                     [note, answer = std::move(answer)](const Result<messaging::OrderOutcome>& outcome) {
                         if (outcome)
                             answer(note);
                         else
                             answer(outcome.error());
                     });
}

} // namespace dsmsg::replica
