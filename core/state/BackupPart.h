// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the state stores the note of the last backup.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Result.h"
#include "core/messaging/BackupNote.h"
#include "core/messaging/StatePart.h"

namespace dsmsg::messaging {

inline StatePart partOfBackupNote(const BackupNote& note)
{
    CborWriter value;
    if (note.isSet())
        writeRecord(value, note);
    return {std::string(backupPartKey), value.take()};
}

inline Result<BackupNote> backupNoteIn(const std::vector<StatePart>& parts)
{
    const auto part = std::ranges::find(parts, backupPartKey, &StatePart::key);
    if (part == parts.end())
        return BackupNote();
    CborReader value(part->value);
    const auto note = readRecord<BackupNote>(value);
    if (!value.finished())
        return Error{Error::Kind::Corrupt, "The stored note of the last backup is damaged"};
    return note;
}

} // namespace dsmsg::messaging
