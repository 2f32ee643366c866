// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/ImportReader.h"

#include <algorithm>
#include <array>

#include <map>
#include <unistd.h>

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>

#include "app/drafts/CsvDrafts.h"
#include "app/drafts/CsvHeader.h"
#include "app/drafts/DraftCheck.h"
#include "app/drafts/JsonDraft.h"
#include "app/drafts/JsonObjects.h"
#include "app/drafts/ReadToEnd.h"
#include "core/base/PlainText.h"
#include "core/client/JsonText.h"

namespace dsmsg::drafts {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype wordsMax = 300; ///< characters of an error text, which may quote its line

/// Whether the text begins like indented JSON: its first line is a lone brace.
bool isIndented(const QByteArray& begin)
{
    return begin.left(begin.indexOf('\n')).trimmed() == "{";
}

/// Whether the objects are records of the user's own: none has a payload, and the first has a member that no
/// message has.
bool hasPlainRecords(const QByteArray& contents)
{
    static constexpr std::array<std::string_view, 4> ofMessages{"sender", "recipient", "msg_id", "ts"};
    JsonObjects objects(contents);
    std::optional<bool> isForeign;
    while (const auto element = objects.next()) {
        const QByteArray text = contents.mid(element->begin, element->size);
        const client::JsonObject record(text);
        if (record["payload"].kind != JsonKind::Absent)
            return false;
        if (!isForeign)
            isForeign = std::ranges::any_of(
                record, [](const auto& member) { return std::ranges::count(ofMessages, member.first) == 0; });
    }
    return isForeign.value_or(false);
}

class FileReader
{
    Q_DECLARE_TR_FUNCTIONS(ImportReader)

public:
    FileReader(const ImportLimits& limits, const std::function<void(double)>& progress,
               const std::atomic<bool>& cancelled)
        : limits_(limits)
        , progress_(progress)
        , cancelled_(cancelled)
    {
    }

    ImportedFile read(const QString& path)
    {
        QFile file(path);
        const bool isStdin = path == "-"_L1;
        const bool isOpen = isStdin ? file.open(STDIN_FILENO, QIODevice::ReadOnly | QIODevice::Unbuffered)
                                    : file.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
        auto read = isOpen ? readToEnd(file.handle(), limits_.bytes)
                           : Error{Error::Kind::Invalid, file.errorString().toStdString()};
        if (!read) {
            out_.problem = tr("%1 cannot be read: %2.")
                               .arg(isStdin ? u"stdin"_s : QFileInfo(path).fileName(),
                                    QString::fromStdString(read.error().text));
            return out_;
        }
        QByteArray contents = std::move(*read);
        if (contents.size() > limits_.bytes) {
            out_.problem = tr("The file has more than %1 MB. Split it, or send it as NDJSON with `dsmsg send "
                              "--ndjson --file`, which accepts any size.")
                               .arg(limits_.bytes >> 20);
            return out_;
        }
        out_.common.msgId =
            "import-"_L1 +
            QLatin1String(QCryptographicHash::hash(contents, QCryptographicHash::Sha256).toHex().left(12));
        const auto text = textOf(contents);
        contents.clear(); // a large file is not held twice while it is read
        if (text)
            readContents(QByteArray::fromRawData(text->data(), qsizetype(text->size())),
                         QFileInfo(path).suffix().toLower());
        if (cancelled_)
            out_.problem = tr("Cancelled.");
        else if (out_.problem.isEmpty() && out_.drafts.empty() && out_.badCount == 0)
            out_.problem = tr("There is no message in the file.");
        return std::move(out_);
    }

private:
    /// On failure it returns nothing and sets out_.problem.
    std::optional<std::string> textOf(const QByteArray& contents)
    {
        if (contents.startsWith("PK\3\4") || contents.startsWith("\xD0\xCF\x11\xE0")) {
            out_.problem =
                tr("This is a workbook or an archive, not text. In a spreadsheet, save the table as “CSV "
                   "UTF-8”, and import that.");
            return std::nullopt;
        }
        auto text = plainText({contents.constData(), std::size_t(contents.size())});
        if (text)
            return std::move(*text);
        out_.problem = tr("The text cannot be read: %1. In Excel, save the table as “CSV UTF-8”.")
                           .arg(QString::fromStdString(text.error().text));
        return std::nullopt;
    }

    void readContents(const QByteArray& contents, const QString& suffix)
    {
        const QByteArray begin = contents.left(4096).trimmed();
        if (begin.startsWith('[') || isIndented(begin)) {
            out_.format = u"JSON"_s;
            readObjects(contents);
        } else if (begin.startsWith('{') && suffix != "csv"_L1) {
            out_.format = u"NDJSON"_s;
            readLines(contents);
        } else if (suffix.contains("json"_L1) && !begin.isEmpty()) {
            out_.problem = tr("The file is not JSON: it begins with neither { nor [.");
        } else if (!begin.isEmpty()) {
            out_.format = u"CSV"_s;
            readCsv(contents);
        }
    }

    /// False: enough.
    bool take(int line, Result<client::Draft> draft)
    {
        if (out_.drafts.size() == limits_.drafts) {
            out_.problem =
                tr("The file has more than %1 messages. Split it, or send it as NDJSON with `dsmsg send "
                   "--ndjson --file`.")
                    .arg(limits_.drafts);
            return false;
        }
        if (const auto checked = draft ? checkDraft(*draft, now_) : Result<void>(); !checked)
            draft = checked.error();
        if (draft && !draft->msgId.isEmpty()) {
            if (const auto [first, isNew] = lineOfId_.try_emplace({draft->idSpace, draft->msgId}, line);
                !isNew)
                draft = Error{
                    Error::Kind::Invalid,
                    tr("line %1 has the same id, and an id is stored once").arg(first->second).toStdString()};
        }
        if (draft) {
            out_.unaddressed += draft->recipient.isEmpty() ? 1 : 0;
            const ImportedDraft* before = out_.drafts.empty() ? nullptr : &out_.drafts.back();
            const int inLine = before && before->line == line ? before->inLine + 1 : 1;
            out_.drafts.push_back({line, std::move(*draft), inLine});
            return true;
        }
        ++out_.badCount;
        if (out_.bad.size() < limits_.badLines)
            out_.bad.append({line, QString::fromStdString(draft.error().text).left(wordsMax)});
        return true;
    }

    bool goOn(qsizetype at, qsizetype size)
    {
        constexpr qsizetype step = 256 << 10;
        if (at - told_ < step)
            return !cancelled_;
        told_ = at;
        progress_(double(at) / double(size));
        return !cancelled_;
    }

    void detectRecords(const QByteArray& contents)
    {
        hasRecords_ = hasPlainRecords(contents);
        if (hasRecords_)
            out_.notes.append(
                tr("No object has a payload field, so each whole object is the payload of a message."));
    }

    Result<client::Draft> draftOf(const QByteArray& object) const
    {
        return readJsonDraft(hasRecords_ ? "{\"payload\":" + object + '}' : object);
    }

    void readLines(const QByteArray& contents)
    {
        detectRecords(contents);
        int line = 0;
        for (qsizetype at = 0; at < contents.size() && goOn(at, contents.size());) {
            qsizetype end = contents.indexOf('\n', at);
            if (end < 0)
                end = contents.size();
            const QByteArray one = contents.mid(at, end - at).trimmed();
            at = end + 1;
            ++line;
            if (!one.isEmpty() && !take(line, draftOf(one)))
                return;
        }
    }

    void readObjects(const QByteArray& contents)
    {
        detectRecords(contents);
        JsonObjects objects(contents);
        while (const auto element = objects.next())
            if (!goOn(objects.position(), contents.size()) ||
                !take(element->line, draftOf(contents.mid(element->begin, element->size))))
                return;
        if (!objects.broken())
            return;
        // A list that breaks off is not sent in half.
        out_.drafts.clear();
        out_.problem =
            tr("The file is not a JSON list of objects: it breaks off in line %1, or has something else there.")
                .arg(objects.line());
    }

    void readCsv(const QByteArray& contents)
    {
        auto header = readCsvHeader(contents);
        if (!header) {
            out_.problem = QString::fromStdString(header.error().text);
            return;
        }
        auto columns = CsvDrafts::of(header->names, header->rows);
        if (!columns) {
            out_.problem = QString::fromStdString(columns.error().text);
            return;
        }
        while (const auto row = header->rows.next())
            if (!goOn(header->rows.position(), contents.size()) || !take(row->line, columns->read(*row)))
                return;
        out_.notes = columns->notes();
        out_.doubts = columns->doubts();
        out_.isPlainTable = !columns->hasPayload();
    }

    const ImportLimits& limits_;
    const std::function<void(double)>& progress_;
    const std::atomic<bool>& cancelled_;
    const UnixTime now_ = SystemClock().wall();
    ImportedFile out_;
    std::map<std::pair<QString, QString>, int> lineOfId_; ///< by id space and id
    qsizetype told_ = 0;
    bool hasRecords_ = false;
};

} // namespace

QString ImportedDraft::number() const
{
    const QString ofLine = QString::number(line);
    return inLine == 1 ? ofLine : ofLine + QLatin1Char('.') + QString::number(inLine);
}

ImportedFile readImport(const QString& path, const ImportLimits& limits,
                        const std::function<void(double)>& progress, const std::atomic<bool>& cancelled)
{
    return FileReader(limits, progress, cancelled).read(path);
}

} // namespace dsmsg::drafts
