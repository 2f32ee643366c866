// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/token/SecretFile.h"

#include <sys/stat.h>
#include <unistd.h>

#include <QFile>
#include <QFileInfo>

#include "app/cli/output/Texts.h"
#include "core/base/NewSecret.h"
#include "core/client/Access.h"
#include "core/storage/directory/SystemFiles.h"

namespace dsmsg::cli {

namespace {

Error unfit(const QString& what)
{
    return {Error::Kind::Invalid, what.toStdString()};
}

/// Gives `file` the owner, group and permissions of `former`, because a service may read it as another user.
bool inheritOwner(const QFile& file, const QString& former)
{
    struct stat status = {};
    if (::stat(QFile::encodeName(former).constData(), &status) != 0)
        return true;
    return ::fchown(file.handle(), status.st_uid, status.st_gid) == 0 &&
           ::fchmod(file.handle(), status.st_mode & ACCESSPERMS) == 0;
}

Result<void> writePending(const SecretFile& wanted)
{
    QFile file(wanted.pending);
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly,
                   QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return unfit(filled("cannot create %1: %2", wanted.pending, file.errorString()));
    if (inheritOwner(file, wanted.path) && file.write(wanted.secret + '\n') > 0 && file.flush() &&
        ::fsync(file.handle()) == 0)
        return storage::syncDirectory(QFileInfo(wanted.pending).absolutePath());
    const QString why = qt_error_string();
    file.remove();
    return unfit(filled("cannot write %1 with the owner of %2: %3", wanted.pending, wanted.path, why));
}

/// Reads FILE.new, unless a stranger owns it: in a shared folder, they could plant a secret that they know.
Result<QByteArray> readPending(const QFileInfo& pending, const QFileInfo& target)
{
    const bool isOwn =
        pending.ownerId() == ::geteuid() || (target.exists() && pending.ownerId() == target.ownerId());
    if (!isOwn || pending.isSymLink() || !pending.isFile())
        return unfit(filled("%1 is in the way; remove it", pending.filePath()));
    return client::readTokenFile(pending.filePath());
}

} // namespace

Result<SecretFile> SecretFile::prepare(const QString& path)
{
    const QFileInfo target(path);
    if (path.isEmpty() || (target.exists() && !target.isFile()))
        return unfit(filled("'%1' is not a regular file; without --out the token goes to stdout", path));
    SecretFile file;
    file.path = target.exists() ? target.canonicalFilePath() : path;
    file.pending = file.path + ".new"_L1;
    file.isResumed = QFileInfo::exists(file.pending);
    if (file.isResumed) {
        const auto secret = readPending(QFileInfo(file.pending), target);
        if (!secret)
            return secret.error();
        file.secret = *secret;
        return file;
    }
    file.secret = QByteArray::fromStdString(newSecret());
    if (const auto written = writePending(file); !written)
        return written.error();
    return file;
}

Result<void> SecretFile::replace() const
{
    if (auto renamed = storage::renameFile(pending, path); !renamed)
        return renamed;
    return storage::syncDirectory(QFileInfo(path).absolutePath());
}

} // namespace dsmsg::cli
