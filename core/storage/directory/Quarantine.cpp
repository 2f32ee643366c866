// SPDX-License-Identifier: GPL-3.0-or-later
//
// The damage note is the intent: it is written first and removed last. What is moved goes to
// `damaged.partial`, which gets its number when it is whole.
#include "core/storage/directory/Quarantine.h"

#include <algorithm>

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <fcntl.h>

#include "core/storage/directory/DirectoryIdentity.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/log/LogStore.h"
#include "core/storage/repair/Verify.h"
#include "core/storage/state/StateStore.h"

namespace dsmsg::storage {

namespace {

const QString note = QStringLiteral("damaged");
const QString partial = QStringLiteral("damaged.partial");
const QLatin1String numbered("damaged-");

Result<QStringList> contentOf(const QString& path)
{
    auto names = namesIn(path);
    if (names)
        names->removeIf([](const QString& name) {
            // A mount point has lost+found, which belongs to the system and cannot be moved.
            return name == QLatin1String("lock") || name == QLatin1String("lost+found") || name == note ||
                   name == partial || name.startsWith(numbered);
        });
    return names;
}

bool isWorthKeeping(const QStringList& content)
{
    return std::ranges::any_of(content,
                               [](const QString& name) { return name != QLatin1String("identity"); });
}

/// The description of the damage if `error` is Corrupt; any other error is passed on.
Result<std::optional<std::string>> damageIn(const Error& error)
{
    if (error.kind != Error::Kind::Corrupt)
        return error;
    return std::optional(error.text);
}

Result<void> moveContent(const QString& path, const QStringList& content, const std::string& why,
                         UnixTime when)
{
    const QString target = path + QLatin1Char('/') + partial;
    if (auto made = createDirectory(target); !made)
        return made;
    for (const QString& name : content) {
        if (auto moved = renameFile(path + QLatin1Char('/') + name, target + QLatin1Char('/') + name); !moved)
            return moved;
    }
    const auto milliseconds = std::chrono::duration_cast<Milliseconds>(when.time_since_epoch()).count();
    const QString time = QDateTime::fromMSecsSinceEpoch(milliseconds).toUTC().toString(Qt::ISODateWithMs);
    if (auto written =
            replaceFile(target + QStringLiteral("/why.txt"), time.toStdString() + "\n" + why + "\n");
        !written)
        return written;
    return syncDirectory(path);
}

/// The directory of what was moved gets its number, the older ones go.
Result<void> keepOnlyThis(const QString& path)
{
    const auto older = namesIn(path, numbered);
    if (!older)
        return older.error();
    quint64 number = 0;
    for (const QString& name : *older)
        number = std::max(number, name.mid(numbered.size()).toULongLong());
    const QString target = path + QLatin1Char('/') + numbered + QString::number(number + 1);
    if (auto renamed = renameFile(path + QLatin1Char('/') + partial, target); !renamed)
        return renamed;
    for (const QString& name : *older)
        QDir(path + QLatin1Char('/') + name).removeRecursively(); // else the next time does it
    return syncDirectory(path);
}

} // namespace

void forgetCached(const QString& path)
{
    const auto names = namesIn(path);
    for (const QString& name : names ? *names : QStringList()) {
        const Descriptor file(path + QLatin1Char('/') + name, O_RDONLY);
        if (file.valid())
            ::posix_fadvise(file.get(), 0, 0, POSIX_FADV_DONTNEED);
    }
}

Result<std::optional<std::string>> examine(const QString& path, const std::string& found,
                                           const std::atomic<bool>& stopped)
{
    const auto directory = DataDirectory::openExisting(path);
    if (!directory && directory.error().kind == Error::Kind::NotFound)
        return std::optional(found); // the identity file is missing
    if (!directory)
        return damageIn(directory.error());
    const auto noted = (*directory)->damageNoted();
    if (!noted)
        return noted.error();
    if (!*noted || (*noted)->starts_with(DataDirectory::foundByOthers))
        return std::optional(found);
    // Opening a missing log would create an empty one, which would pass as sound.
    for (const QString& file : {(*directory)->markFile(), (*directory)->raftDatabase()}) {
        const auto there = exists(file);
        if (!there)
            return there.error();
        if (!*there)
            return std::optional(file.toStdString() + " is missing");
    }
    forgetCached(path);
    // Opening the stores migrates an earlier layout, as a start does. Verification needs the current layout.
    if (const auto log = LogStore::open(**directory); !log)
        return damageIn(log.error());
    if (const auto state = StateStore::open(**directory); !state)
        return damageIn(state.error());
    const auto verified = verifyContent(**directory, stopped);
    if (!verified)
        return damageIn(verified.error());
    if (!verified->sound())
        return std::optional(verified->problems.front());
    if (auto withdrawn = (*directory)->withdrawDamageNote(); !withdrawn)
        return withdrawn.error();
    return std::optional<std::string>();
}

Result<bool> holdsNothing(const QString& path)
{
    const auto content = contentOf(path);
    const auto begun = exists(path + QLatin1Char('/') + partial);
    if (!content || !begun)
        return content ? begun.error() : content.error();
    // The identity is moved before the log. If both exist, nothing was moved yet, or an operator has restored
    // them.
    const bool whole =
        content->contains(QLatin1String("identity")) && content->contains(QLatin1String("raft.db"));
    return (*begun && !whole) || !isWorthKeeping(*content);
}

Result<Remains> remainsOf(const QString& path)
{
    const auto identity = readIdentity(path);
    if (!identity && identity.error().kind == Error::Kind::Io)
        return identity.error();
    const auto mark = MarkFile::open(path + QStringLiteral("/mark"));
    if (!mark && mark.error().kind == Error::Kind::Io)
        return mark.error();
    Remains remains;
    if (identity)
        remains.server = identity->server;
    if (mark)
        remains.mark = mark->mark();
    return remains;
}

Result<void> setAside(const QString& path, const std::string& nodeId, const std::string& why, UnixTime when)
{
    const auto lock = lockDirectory(path);
    if (!lock)
        return lock.error();
    const auto identity = readIdentity(path);
    if (!identity && identity.error().kind == Error::Kind::Io)
        return identity.error();
    if (identity && identity->node != nodeId)
        return Error{Error::Kind::Refused,
                     path.toStdString() + " belongs to node " + identity->node + ", not " + nodeId};
    const QString notePath = path + QLatin1Char('/') + note;
    if (!QFile::exists(notePath)) {
        if (auto noted = replaceFile(notePath, why); !noted)
            return noted;
    }
    // After a crash near the end there is nothing left but the fresh identity: that is not worth keeping.
    const auto content = contentOf(path);
    const auto begun = exists(path + QLatin1Char('/') + partial);
    if (!content || !begun)
        return content ? begun.error() : content.error();
    if (isWorthKeeping(*content) || *begun) {
        if (auto moved = moveContent(path, *content, why, when); !moved)
            return moved;
        if (auto kept = keepOnlyThis(path); !kept)
            return kept;
    }
    if (auto written = writeIdentity(path, {newServerId(), nodeId, true}); !written)
        return written;
    if (!QFile::remove(notePath))
        return Error{Error::Kind::Io, "Cannot remove " + notePath.toStdString()};
    return syncDirectory(path);
}

} // namespace dsmsg::storage
