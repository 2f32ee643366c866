// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stamps the notes of backups with cluster time, and knows the last one (messaging/BackupNote.h).
#pragma once

#include "core/replica/Orders.h"
#include "core/replica/Timekeeper.h"

namespace dsmsg::replica {

class Backups final : public Part
{
public:
    Backups(Timekeeper& time, Leadership& leadership, Orders& orders)
        : time_(time)
        , leadership_(leadership)
        , orders_(orders)
    {
    }

    void handle(const NoteBackup& request, AnswerTo<NoteBackup> answer);
    const messaging::BackupNote& last() const { return last_; }

    void applied(const StateReport& report) override { last_ = report.backup; }

private:
    Timekeeper& time_;
    Leadership& leadership_;
    Orders& orders_;
    messaging::BackupNote last_;
};

} // namespace dsmsg::replica
