// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/OutputFile.h"

#include <QFileInfo>
#include <QSaveFile>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

/// Whether `path` is a device or a pipe, which must not be replaced by a regular file.
bool isDevice(const QString& path)
{
    const QFileInfo there(path);
    return path.startsWith("/dev/"_L1) || (there.exists() && !there.isFile() && !there.isDir());
}

} // namespace

QByteArray readFile(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool writeFile(const QString& path, const QByteArray& content)
{
    QFile device(path);
    QSaveFile whole(path);
    whole.setDirectWriteFallback(true); // for a writable file in a read-only folder
    QFileDevice& file = isDevice(path) ? static_cast<QFileDevice&>(device) : whole;
    const bool written =
        file.open(QIODevice::WriteOnly) && file.write(content) == content.size() && file.flush();
    if (written && (&file == &device || whole.commit()))
        return true;
    complain(filled("cannot write the %1 bytes of %2: %3", grouped(quint64(content.size())), path,
                    file.errorString()));
    return false;
}

} // namespace dsmsg::cli
