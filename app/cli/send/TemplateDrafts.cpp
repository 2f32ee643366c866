// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/TemplateDrafts.h"

#include "app/cli/output/Texts.h"
#include "app/drafts/DraftCheck.h"

namespace dsmsg::cli {

namespace {

/// Removes the full stop, so that the sentence can be part of another.
QString inside(QString sentence)
{
    if (sentence.endsWith(QLatin1Char('.')))
        sentence.chop(1);
    return sentence;
}

} // namespace

Result<std::unique_ptr<Drafts>> TemplateDrafts::of(const client::Draft& common, const QString& text,
                                                   bool isValue, quint64 count)
{
    drafts::MessageText written;
    written.sender = common.sender;
    written.recipient = common.recipient;
    written.key = common.key;
    written.group = common.group;
    written.headers = common.headers;
    written.payload = text;
    written.json = isValue;
    if (!common.msgId.isEmpty())
        written.msgId = common.msgId + "-{{n}}"_L1;
    const auto read = drafts::DraftMaker::of(written);
    const auto* maker = std::get_if<drafts::DraftMaker>(&read);
    Random random(systemSeed());
    // An error in the first message is an error in all, unless it depends on the value of a variable.
    const auto first = maker ? maker->makeChecked({1, SystemClock().wall(), random})
                             : std::get<drafts::MessageProblem>(read);
    if (const auto* problem = std::get_if<drafts::MessageProblem>(&first))
        return Error{Error::Kind::Invalid, inside(problem->text).toStdString()};
    return std::unique_ptr<Drafts>(std::make_unique<TemplateDrafts>(*maker, common, count));
}

TemplateDrafts::TemplateDrafts(drafts::DraftMaker maker, client::Draft common, quint64 count)
    : maker_(std::move(maker))
    , common_(std::move(common))
    , count_(count)
    , random_(systemSeed())
{
}

Drafts::Next TemplateDrafts::next(client::Draft& draft)
{
    if (taken_ == count_)
        return Next::End;
    const UnixTime now = SystemClock().wall();
    auto made = maker_.makeChecked({++taken_, now, random_});
    if (const auto* problem = std::get_if<drafts::MessageProblem>(&made)) {
        problem_ = inside(problem->text);
        return Next::Bad;
    }
    draft = std::get<client::Draft>(std::move(made));
    draft.ttl = common_.ttl;
    draft.priority = common_.priority;
    draft.delay = common_.delay;
    draft.at = common_.at;
    draft.job = common_.job;
    draft.keepFirst = common_.keepFirst;
    if (const auto checked = drafts::checkDraft(draft, now); !checked) {
        problem_ = QString::fromStdString(checked.error().text);
        return Next::Bad;
    }
    return Next::Draft;
}

QString TemplateDrafts::nameOf(quint64 number) const
{
    return filled("message %1", number);
}

} // namespace dsmsg::cli
