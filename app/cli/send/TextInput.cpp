// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/TextInput.h"

#include <unistd.h>

#include <QFile>
#include <QMimeDatabase>
#include <algorithm>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/drafts/ReadToEnd.h"
#include "core/base/PlainText.h"
#include "core/client/Types.h"

namespace dsmsg::cli {

namespace {

constexpr qsizetype textBytesMax = 64 * 1024 * 1024; ///< no node takes more

Error unreadable(const QString& what)
{
    return {Error::Kind::Invalid, what.toStdString()};
}

/// Decodes a text, and refuses binary data that begins like UTF-16, with a zero in the first two bytes.
/// Protobuf, audio and other such files have control characters when they are read as UTF-16.
Result<std::string> textOf(const QByteArray& bytes)
{
    auto text = plainText({bytes.constData(), std::size_t(bytes.size())});
    const auto isControl = [](unsigned char c) {
        return c < ' ' && !std::string_view("\t\n\f\r\x1b").contains(char(c));
    };
    if (text && bytes.left(2).contains('\0') && std::ranges::any_of(*text, isControl))
        return unreadable(u"it has control characters"_s);
    return text;
}

} // namespace

Result<Input> readInput(const QString& path, const QByteArray& type)
{
    const bool isStdin = path == "-"_L1;
    const QString name = isStdin ? u"stdin"_s : path;
    QFile file(path);
    if (!isStdin && !file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return unreadable(filled("cannot open %1: %2", name, file.errorString()));
    auto bytes = drafts::readToEnd(isStdin ? STDIN_FILENO : file.handle(), textBytesMax);
    if (bytes && bytes->size() > textBytesMax)
        bytes = unreadable(filled("it is larger than %1 MiB", textBytesMax >> 20));
    if (!bytes)
        return unreadable(filled("cannot read %1: %2", name, bytes.error().text));
    const auto text = textOf(*bytes);
    if (bytes->isEmpty() || (text && text->empty()))
        return unreadable(filled("%1 is empty; to send an empty message, give \"\" as TEXT", name));
    if (!type.isEmpty())
        return Input{*bytes, type};
    if (!text) {
        const QMimeType found = QMimeDatabase().mimeTypeForFileNameAndData(path, *bytes);
        // A text in another encoding would arrive garbled, and input from a pipe may be truncated.
        if (isStdin || found.inherits(u"text/plain"_s))
            return unreadable(
                filled("%1: %2. If it is not text, give its content type, such as --type image/png", name,
                       text.error().text));
        return Input{*bytes, found.name().toLatin1()};
    }
    QByteArray result(text->data(), qsizetype(text->size()));
    if (result.endsWith('\n'))
        result.chop(result.endsWith("\r\n") ? 2 : 1);
    return Input{result, {}};
}

Result<Input> givenText(const QStringList& words, const QByteArray& type)
{
    // The shell has already changed blanks and wildcards, and the first word may be meant as the recipient.
    if (words.size() > 1)
        return unreadable(
            u"a message is one TEXT; put several words in quotes, and name the recipient with --to NAME"_s);
    if (!words.isEmpty())
        return Input{words.first().toUtf8(), type};
    if (isTerminal(STDIN_FILENO))
        return unreadable(u"nothing to send: give TEXT, or a message on stdin"_s);
    return readInput(u"-"_s, type);
}

Result<Input> asPayload(Input input, bool isValue)
{
    if (!input.type.isEmpty() && !isValue)
        return input;
    if (!isValue)
        return Input{client::jsonString(QString::fromUtf8(input.bytes)), {}};
    if (client::isJsonValue(input.bytes))
        return Input{input.bytes.trimmed(), {}};
    return Error{Error::Kind::Invalid, "--value needs exactly one JSON value"};
}

} // namespace dsmsg::cli
