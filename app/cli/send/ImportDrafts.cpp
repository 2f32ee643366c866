// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/ImportDrafts.h"

#include <QCryptographicHash>

#include "app/cli/Confirm.h"
#include "app/cli/Console.h"
#include "app/drafts/CommonPart.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype badLinesShown = 20;

/// Prints notes about a file before its messages are sent.
void tellAbout(const drafts::ImportedFile& file, bool toAll)
{
    for (const drafts::BadLine& bad : file.bad)
        complain(QStringLiteral("line %1: no message: %2").arg(bad.line).arg(printable(bad.text)));
    if (file.badCount > file.bad.size())
        complain(QStringLiteral("%1 more lines are no messages").arg(file.badCount - file.bad.size()));
    for (const QString& note : file.notes + file.doubts)
        complain(printable(note));
    if (toAll && file.toAll > 0)
        complain(QStringLiteral("%1 of %2 messages name no recipient and go to all; --to NAME is for them")
                     .arg(grouped(quint64(file.toAll)), grouped(file.drafts.size())));
}

/// Asks whether to send the readable messages of a file that has doubtful lines.
bool isWanted(const drafts::ImportedFile& file)
{
    const QString count = grouped(file.drafts.size());
    if (canAsk())
        return confirm(QStringLiteral("%1 messages can be sent").arg(count), QStringLiteral("send them?"));
    complain(
        QStringLiteral("nothing was sent: correct the file; or --yes sends the %1 messages that can be read")
            .arg(count));
    return false;
}

/// The same table with another sender or recipient makes other messages, so they need other ids.
QString idFor(const QString& ofContents, const client::Draft& common)
{
    if (common.sender.isEmpty() && common.recipient.isEmpty())
        return ofContents;
    const QString names = common.sender + QLatin1Char('\n') + common.recipient;
    return ofContents + QLatin1Char('-') +
           QLatin1String(
               QCryptographicHash::hash(names.toUtf8(), QCryptographicHash::Sha256).toHex().left(12));
}

} // namespace

std::unique_ptr<Drafts> ImportDrafts::read(const QString& path, client::Draft common, Doubt doubt)
{
    drafts::ImportLimits limits;
    limits.badLines = badLinesShown;
    drafts::ImportedFile file = drafts::readImport(
        path, limits, [](double) {}, false);
    if (!file.problem.isEmpty()) {
        complain(printable(file.problem));
        return nullptr;
    }
    tellAbout(file, common.recipient.isEmpty());
    const bool isDoubtful = file.badCount > 0 || !file.doubts.isEmpty();
    if (file.drafts.empty() || (isDoubtful && doubt == Doubt::Ask && !isWanted(file)))
        return nullptr;
    if (common.msgId.isEmpty())
        common.msgId = idFor(file.common.msgId, common);
    return std::make_unique<ImportDrafts>(std::move(file), std::move(common));
}

ImportDrafts::ImportDrafts(drafts::ImportedFile file, client::Draft common)
    : file_(std::move(file))
    , common_(std::move(common))
{
}

Drafts::Next ImportDrafts::next(client::Draft& draft)
{
    if (at_ == file_.drafts.size())
        return Next::End;
    const drafts::ImportedDraft& imported = file_.drafts[at_++];
    taken_ = quint64(imported.line);
    draft = drafts::completed(imported.draft, common_, imported.number());
    return Next::Draft;
}

QString ImportDrafts::nameOf(quint64 number) const
{
    return QStringLiteral("line %1").arg(number);
}

} // namespace dsmsg::cli
