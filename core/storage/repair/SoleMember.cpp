// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files are made in `restore.partial` inside the directory, because that may be a mount point. They are
// moved up when they are complete: the log first and the identity last, so that no node starts with only some
// of them.
#include "core/storage/repair/SoleMember.h"

#include <unistd.h>

#include <QDir>
#include <QFileInfo>

#include "core/base/Random.h"
#include "core/storage/directory/DirectoryIdentity.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/log/LogStore.h"

namespace dsmsg::storage {

namespace {

constexpr QLatin1String partialName = DataDirectory::partialName;
constexpr QLatin1String lockName("lock");

Result<void> beginLogAfter(const DataDirectory& directory, const messaging::AppliedState& state,
                           raft::Configuration configuration)
{
    auto log = LogStore::open(directory);
    if (!log)
        return log.error();
    raft::Write write;
    write.hardState = raft::HardState{state.term, {}};
    write.reset = raft::LogBase{state.index, state.term, std::move(configuration)};
    return (*log)->write({&write, 1});
}

Result<raft::Configuration> makeFiles(const QString& path, const std::string& nodeId, const std::string& url,
                                      const std::function<Result<Former>(StateStore&)>& fill)
{
    const auto directory = DataDirectory::open(path, nodeId);
    const auto opened = directory ? StateStore::open(**directory) : directory.error();
    if (!opened)
        return opened.error();
    StateStore& store = **opened;
    const auto former = fill(store);
    const auto durable = former ? store.sync() : former.error();
    if (!durable)
        return durable.error();
    if (*durable != store.applied().index)
        return Error{Error::Kind::Io, "The restored state could not be made durable"};
    raft::Configuration configuration = soleMember((*directory)->server(), nodeId, url, *former);
    if (auto begun = beginLogAfter(**directory, store.applied(), configuration); !begun)
        return begun.error();
    return configuration;
}

/// Run as root, it gives the files to the directory's owner, as whom the node will run.
Result<void> moveUp(const QString& partial, const QString& target)
{
    auto names = namesIn(partial);
    if (!names)
        return names.error();
    const QString log = QStringLiteral("raft.db");
    const QString identity = QFileInfo(identityFile(partial)).fileName();
    names->removeIf([&](const QString& name) { return name == log || name == identity || name == lockName; });
    const QFileInfo owner(target);
    for (const QString& name : QStringList{log} + *names + QStringList{identity}) {
        const QString to = target + QLatin1Char('/') + name;
        Result<void> moved = name == identity ? syncDirectory(target) : Result<void>();
        if (moved)
            moved = renameFile(partial + QLatin1Char('/') + name, to);
        if (moved && ::geteuid() == 0 && owner.ownerId() != 0 &&
            ::chown(QFile::encodeName(to).constData(), owner.ownerId(), owner.groupId()) != 0)
            moved = systemError("change the owner of", to, errno);
        if (!moved)
            return moved;
    }
    return syncDirectory(target);
}

Result<void> checkEmpty(const QString& target)
{
    auto names = QFileInfo(target).isDir() ? namesIn(target) : QStringList{QString()};
    if (!names)
        return names.error();
    names->removeIf(
        [](const QString& name) { return name == u"lost+found" || name == partialName || name == lockName; });
    if (names->isEmpty())
        return {};
    return Error{Error::Kind::Refused,
                 target.toStdString() +
                     " is not an empty directory: move away what it has, or choose another"};
}

} // namespace

raft::Configuration soleMember(ServerId server, const std::string& nodeId, const std::string& url,
                               const Former& former)
{
    Random random(systemSeed());
    raft::Configuration configuration;
    configuration.cluster = messaging::idOfSuccessor(former.cluster, former.shared, random);
    configuration.members.push_back({server, nodeId, url, raft::MemberRole::Voter, {}});
    return configuration;
}

Result<raft::Configuration> makeSoleMember(const QString& dataDirectory, const std::string& nodeId,
                                           const std::string& url,
                                           const std::function<Result<Former>(StateStore&)>& fill)
{
    const QFileInfo named(QDir::cleanPath(QFileInfo(dataDirectory).absoluteFilePath()));
    const QString target = named.isSymLink() ? named.symLinkTarget() : named.filePath();
    const bool existed = QFileInfo::exists(target);
    if (named.isSymLink() && !existed)
        return Error{Error::Kind::Refused, dataDirectory.toStdString() + " is a link to " +
                                               target.toStdString() +
                                               ", which does not exist: mount its volume, or create it"};
    const Result<void> ready = existed ? checkEmpty(target) : createDirectory(target);
    const auto lock = ready ? lockDirectory(target) : ready.error();
    if (!lock)
        return lock.error();
    QDir partial(target + QLatin1Char('/') + partialName);
    partial.removeRecursively();
    auto made = makeFiles(partial.path(), nodeId, url, fill);
    if (auto moved = made ? moveUp(partial.path(), target) : Result<void>(); !moved)
        made = moved.error();
    partial.removeRecursively();
    for (const QString& name : made ? QStringList{lockName} : QDir(target).entryList(QDir::Files))
        QFile::remove(target + QLatin1Char('/') + name);
    if (!made && !existed)
        QDir().rmdir(target);
    return made;
}

} // namespace dsmsg::storage
