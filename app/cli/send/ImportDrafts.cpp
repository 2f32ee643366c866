// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/ImportDrafts.h"

#include <algorithm>
#include <utility>

#include <QCryptographicHash>

#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/drafts/CommonPart.h"
#include "app/drafts/DraftCheck.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype badLinesShown = 20;

/// Counts as bad lines the messages that a node would refuse once the options have completed them.
void checkCompleted(drafts::ImportedFile& file, const client::Draft& common)
{
    const UnixTime now = SystemClock().wall();
    std::erase_if(file.drafts, [&](const drafts::ImportedDraft& one) {
        const auto checked = drafts::checkDraft(drafts::completed(one.draft, common, one.number()), now);
        if (checked)
            return false;
        ++file.badCount;
        file.unaddressed -= one.draft.recipient.isEmpty() ? 1 : 0;
        if (file.bad.size() < badLinesShown)
            file.bad.insert(
                std::ranges::upper_bound(std::as_const(file.bad), one.line, {}, &drafts::BadLine::line),
                {one.line, QString::fromStdString(checked.error().text)});
        return true;
    });
}

/// Warns of messages whose own recipient is not `wanted`. In a table of customers, a column `recipient` has
/// addresses, each of which would become a queue.
void noteOtherRecipients(drafts::ImportedFile& file, const QString& wanted)
{
    const auto goesElsewhere = [&](const drafts::ImportedDraft& one) {
        return !one.draft.recipient.isEmpty() && one.draft.recipient != wanted;
    };
    const auto first = std::ranges::find_if(file.drafts, goesElsewhere);
    if (wanted.isEmpty() || first == file.drafts.end())
        return;
    const auto count = std::size_t(std::ranges::count_if(file.drafts, goesElsewhere));
    (file.isPlainTable && count == file.drafts.size() ? file.doubts : file.notes)
        .append(filled(
            "%1 of %2 messages name their own recipient, such as '%3', and do not go to %4. If that is a part of the payload, rename it in the file.",
            grouped(count), grouped(file.drafts.size()), shortened(first->draft.recipient, 40), wanted));
}

bool isDoubtful(const drafts::ImportedFile& file)
{
    return file.badCount > 0 || !file.doubts.isEmpty();
}

/// Prints notes about a file before its messages are sent.
void tellAbout(const drafts::ImportedFile& file)
{
    for (const drafts::BadLine& bad : file.bad)
        complain(filled("line %1: not a message: %2", bad.line, printable(bad.text)));
    if (file.badCount > file.bad.size())
        complain(filled("%1 more lines are not messages", file.badCount - file.bad.size()));
    for (const QString& note : file.notes + file.doubts)
        complain(printable(note));
}

/// Asks whether to send the readable messages of a file that has doubtful lines.
bool isWanted(const drafts::ImportedFile& file)
{
    const QString count = grouped(file.drafts.size());
    if (canAsk())
        return confirm(filled("%1 messages can be sent", count), u"send them?"_s);
    complain(
        filled("nothing was sent: correct the file; or --yes sends the %1 messages that can be read", count));
    return false;
}

/// The id prefix for a file's messages. With another sender or recipient, the same file needs other ids.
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
    if (common.msgId.isEmpty())
        common.msgId = idFor(file.common.msgId, common);
    checkCompleted(file, common);
    noteOtherRecipients(file, common.recipient);
    tellAbout(file);
    if (common.recipient.isEmpty() && file.unaddressed > 0) {
        complain(
            filled("nothing was sent: %1 of %2 messages name no recipient. Give them one with --to NAME, "
                   "or --to all for everybody",
                   grouped(quint64(file.unaddressed)), grouped(file.drafts.size())));
        return nullptr;
    }
    if (file.drafts.empty() || (isDoubtful(file) && doubt == Doubt::Ask && !isWanted(file)))
        return nullptr;
    return std::make_unique<ImportDrafts>(std::move(file), std::move(common), doubt);
}

ImportDrafts::ImportDrafts(drafts::ImportedFile file, client::Draft common, Doubt doubt)
    : file_(std::move(file))
    , common_(std::move(common))
    , owesRefusal_(doubt == Doubt::Show && isDoubtful(file_))
{
}

Drafts::Next ImportDrafts::next(client::Draft& draft)
{
    if (at_ == file_.drafts.size()) {
        if (!std::exchange(owesRefusal_, false))
            return Next::End;
        problem_ = filled("the file would not be sent: correct it; or --yes sends the %1 messages shown",
                          grouped(file_.drafts.size()));
        return Next::Failed;
    }
    const drafts::ImportedDraft& imported = file_.drafts[at_++];
    taken_ = quint64(imported.line);
    draft = drafts::completed(imported.draft, common_, imported.number());
    return Next::Draft;
}

QString ImportDrafts::nameOf(quint64 number) const
{
    return filled("line %1", number);
}

} // namespace dsmsg::cli
