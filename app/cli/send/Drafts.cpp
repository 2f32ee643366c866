// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/Drafts.h"

#include <utility>

#include <QFileInfo>

#include "app/cli/output/Texts.h"
#include "app/drafts/CommonPart.h"
#include "core/base/PlainText.h"
#include "core/client/DraftLine.h"

namespace dsmsg::cli {

namespace {

Result<client::Draft> readLine(const QByteArray& line)
{
    const auto text = plainLine({line.constData(), std::size_t(line.size())});
    return text ? client::readDraftLine(QByteArray(text->data(), qsizetype(text->size()))) : text.error();
}

/// Whether the line begins a JSON document that is not NDJSON. Each further line would be an error too.
bool isOtherJson(const QByteArray& line)
{
    const QByteArray text = line.trimmed();
    return text.startsWith('[') || text == "{";
}

} // namespace

GivenDrafts::GivenDrafts(client::Draft common, std::vector<Payload> payloads)
    : common_(std::move(common))
    , payloads_(std::move(payloads))
{
}

Drafts::Next GivenDrafts::next(client::Draft& draft)
{
    if (taken_ >= payloads_.size())
        return Next::End;
    const auto payload = payloads_[taken_++]();
    if (!payload) {
        problem_ = QString::fromStdString(payload.error().text);
        return Next::Bad;
    }
    draft = common_;
    draft.payload = payload->bytes;
    draft.contentType = payload->type;
    return Next::Draft;
}

QString GivenDrafts::nameOf(quint64 number) const
{
    return filled("message %1", number);
}

LineDrafts::LineDrafts(client::Draft common, QStringList paths)
    : common_(std::move(common))
    , paths_(std::move(paths))
{
    bool known = true;
    for (const QString& path : std::as_const(paths_)) {
        const QFileInfo info(path);
        known &= info.isFile();
        bytesTotal_ += info.size();
    }
    if (!known)
        bytesTotal_ = 0;
    openNext();
}

void LineDrafts::openNext()
{
    bytesBefore_ += reader_ ? reader_->bytesRead() : 0;
    reader_ = std::make_unique<LineReader>(paths_.takeFirst());
    connect(reader_.get(), &LineReader::ready, this, &Drafts::ready);
}

qint64 LineDrafts::done() const
{
    return bytesBefore_ + reader_->bytesRead();
}

Drafts::Next LineDrafts::next(client::Draft& draft)
{
    QByteArray line;
    for (;;) {
        switch (reader_->next(line)) {
        case LineReader::Next::Later:
            return Next::Later;
        case LineReader::Next::Failed:
            problem_ = reader_->problem();
            return Next::Failed;
        case LineReader::Next::End:
            if (paths_.isEmpty())
                return Next::End;
            openNext();
            continue;
        case LineReader::Next::Line:
            break;
        }
        ++taken_;
        if (line.trimmed().isEmpty())
            continue;
        const bool first = std::exchange(atFirst_, false);
        auto read = readLine(line);
        if (!read && first && isOtherJson(line)) {
            --taken_;
            problem_ = u"the input is multi-line JSON or a list, not one message per line: convert it with "
                       "jq -c '.[]' or jq -c ., or send it with --import"_s;
            return Next::Failed;
        }
        if (!read) {
            problem_ = QString::fromStdString(read.error().text);
            return Next::Bad;
        }
        draft = drafts::completed(std::move(*read), common_, QString::number(taken_));
        if (!draft.recipient.isEmpty())
            return Next::Draft;
        problem_ = u"no recipient: add one to the line, or give --to NAME; a broadcast names all"_s;
        return Next::Bad;
    }
}

QString LineDrafts::nameOf(quint64 number) const
{
    return filled("line %1", number);
}

} // namespace dsmsg::cli

#include "moc_Drafts.cpp"
