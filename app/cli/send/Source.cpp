// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/Source.h"

#include "app/cli/output/Texts.h"
#include "app/cli/send/ImportDrafts.h"
#include "app/cli/send/Slip.h"
#include "app/cli/send/TemplateDrafts.h"
#include "app/cli/send/TextInput.h"
#include "core/client/DraftBody.h"

namespace dsmsg::cli {

namespace {

constexpr quint64 repeatMax = 1'000'000'000;

/// Describes invalid or conflicting options; empty: there are none.
QString wrongOptions(const CommandLine& line, const client::Draft& common)
{
    const bool isValue = line.isSet("value");
    const bool isRepeated = line.isSet("repeat");
    const qsizetype files = line.texts("file").size();
    if (line.isSet("to") && common.recipient.isEmpty())
        return u"--to takes a NAME, or all"_s;
    if (line.isSet("import") && (isValue || isRepeated || files > 0 || line.isSet("ndjson") ||
                                 line.isSet("type") || !line.positional().isEmpty()))
        return u"--import reads all messages from its FILE: it cannot be used with TEXT, --file, "
               "--ndjson, --repeat, --value or --type"_s;
    if (line.isSet("import") && (line.texts("import").size() > 1 || line.text("import").isEmpty()))
        return u"--import takes one FILE"_s;
    if (line.isSet("dry-run") && !line.isSet("import") && !isRepeated)
        return u"--dry-run shows what --import or --repeat would send"_s;
    if (isRepeated && (line.isSet("ndjson") || line.isSet("type") || files > 1))
        return u"--repeat sends one TEXT, or one --file with a text: it cannot be used with "
               "--ndjson or --type"_s;
    if (!line.positional().isEmpty() && (files > 0 || line.isSet("ndjson")))
        return u"TEXT cannot be used with --file or --ndjson"_s;
    if (line.isSet("ndjson") && (isValue || line.isSet("ttl")))
        return u"--ndjson cannot be used with --value or --ttl; set payload and ttl in each line"_s;
    if (line.isSet("ndjson") && client::isForQueue(common))
        return u"--ndjson cannot be used with --key, --priority, --group, --delay or --at, or the options of a job; set them in each line"_s;
    if (line.isSet("ndjson") && line.isSet("type"))
        return u"--ndjson cannot be used with --type; its payloads are JSON"_s;
    if (line.isSet("yes") && !line.isSet("import"))
        return u"--yes is for --import"_s;
    if (line.isSet("type") && (isValue || !line.text("type").contains(QLatin1Char('/'))))
        return u"--type takes a content type, such as text/csv, and cannot be used with --value"_s;
    if (files > 1 && line.isSet("id") && !line.isSet("ndjson"))
        return filled("--id names one message, not %1", files);
    return ignoredOption(line);
}

} // namespace

std::unique_ptr<Drafts> sourceOf(const CommandLine& line, const client::Draft& common, ExitCode& whyNot)
{
    whyNot = ExitCode::Usage;
    const auto wrong = [&line](const QString& what) {
        line.wrongUsage(what);
        return nullptr;
    };
    if (!line.isSet("to") && !line.isSet("ndjson") && !line.isSet("import")) {
        refuseWithoutRecipient(line);
        return nullptr;
    }
    if (const QString what = wrongOptions(line, common); !what.isEmpty())
        return wrong(what);
    if (line.isSet("import")) {
        whyNot = ExitCode::Refused;
        using enum ImportDrafts::Doubt;
        const auto unconfirmed = line.isSet("dry-run") ? Show : Ask;
        return ImportDrafts::read(line.text("import"), common, line.isSet("yes") ? Allow : unconfirmed);
    }
    const QStringList files = line.texts("file");
    if (line.isSet("ndjson"))
        return std::make_unique<LineDrafts>(common, files.isEmpty() ? QStringList{u"-"_s} : files);
    const bool isValue = line.isSet("value");
    const QByteArray type = line.text("type").toLatin1();
    if (line.isSet("repeat")) {
        const auto count = line.number("repeat", 1, 1, repeatMax);
        if (!count)
            return nullptr;
        const Result<Input> input =
            files.isEmpty() ? givenText(line.positional(), type) : readInput(files.first(), type);
        if (!input)
            return wrong(QString::fromStdString(input.error().text));
        if (!input->type.isEmpty())
            return wrong(filled("--repeat sends texts, and %1 is %2", files.first(),
                                QString::fromLatin1(input->type)));
        auto made = TemplateDrafts::of(common, QString::fromUtf8(input->bytes), isValue, *count);
        return made ? std::move(*made) : wrong(QString::fromStdString(made.error().text));
    }
    std::vector<GivenDrafts::Payload> payloads;
    for (const QString& path : files)
        payloads.emplace_back([path, type, isValue]() -> Result<Input> {
            auto input = readInput(path, type);
            return input ? asPayload(std::move(*input), isValue) : input;
        });
    if (!files.isEmpty())
        return std::make_unique<GivenDrafts>(common, std::move(payloads));

    Result<Input> input = givenText(line.positional(), type);
    if (input) {
        const QByteArray text = input->bytes.trimmed();
        const bool isStructure = QLatin1String(line.page().name) == "pub"_L1 && input->type.isEmpty() &&
                                 (text.startsWith('{') || text.startsWith('[')) && client::isJsonValue(text);
        input = asPayload(std::move(*input), isValue || isStructure);
    }
    if (!input)
        return wrong(QString::fromStdString(input.error().text));
    payloads.emplace_back([input] { return input; });
    return std::make_unique<GivenDrafts>(common, std::move(payloads));
}

} // namespace dsmsg::cli
