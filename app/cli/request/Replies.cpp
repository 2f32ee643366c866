// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/request/Replies.h"

#include <algorithm>

#include <QCryptographicHash>
#include <QJsonDocument>

#include "app/cli/calls/Members.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

constexpr QLatin1String answerPrefix("re:");
constexpr qsizetype addressBytesMax = 256;
constexpr qsizetype tagDigits = 32;

/// Whether the text is a JSON object or array. Only those stay JSON in an answer. A number becomes a text;
/// otherwise its type would depend on the digits, as in "0012".
bool isStructure(const QByteArray& text)
{
    const QByteArray trimmed = text.trimmed();
    return (trimmed.startsWith('{') || trimmed.startsWith('[')) && client::isJsonValue(trimmed);
}

/// Whether one of `rights`, as a node writes them, grants `wanted`, such as "as:reply.1".
bool coverRight(const QStringList& rights, const QString& wanted)
{
    return std::ranges::any_of(rights, [&wanted](const QString& right) {
        return right == "administer"_L1 || right == wanted || wanted.startsWith(right + u':') ||
               (right.endsWith(u'*') && wanted.startsWith(right.chopped(1)));
    });
}

} // namespace

QString askerOf(const QString& questionId)
{
    return "reply."_L1 + questionId;
}

QString privateAskerOf(const QString& questionId, const QJsonObject& token)
{
    const QString prefix = "reply.@"_L1 + textAt(token, "name") + u':';
    QString address = prefix + questionId;
    // The TAG of reply.@NAME:TAG may have no colon, so an id with one, or a long one, is hashed. A collision
    // is harmless: the answer's id names its question.
    if (questionId.contains(u':') || address.toUtf8().size() > addressBytesMax) {
        const QByteArray tag =
            QCryptographicHash::hash(questionId.toUtf8(), QCryptographicHash::Sha256).toHex();
        const qsizetype room = std::clamp<qsizetype>(addressBytesMax - prefix.toUtf8().size(), 1, tagDigits);
        address = prefix + QLatin1String(tag.left(room));
    }
    const QStringList rights = token[u"allow"].toVariant().toStringList();
    const auto may = [&](const char* act) { return coverRight(rights, QLatin1String(act) + address); };
    const bool isUsable =
        address.toUtf8().size() <= addressBytesMax && may("as:") && (may("read:") || may("consume:"));
    return isUsable ? address : QString();
}

QString answerIdOf(const QString& questionId)
{
    return answerPrefix + questionId;
}

bool canBeAnswered(const client::Message& message)
{
    return !message.sender.isEmpty() && message.sender != "unknown"_L1 &&
           !message.msgId.startsWith(answerPrefix) && message.msgId.toUtf8().size() <= questionIdBytesMax;
}

client::Draft answerTo(const client::Message& question, const QString& name, const QByteArray& output)
{
    client::Draft answer;
    answer.msgId = answerIdOf(question.msgId);
    answer.sender = name;
    answer.recipient = question.sender;
    const QJsonValue ttl = QJsonDocument::fromJson(question.json).object().value("ttl"_L1);
    if (ttl.isDouble())
        answer.ttl = ttl.toDouble();
    answer.ack = client::Ack::Quorum; // the question is acknowledged next, perhaps at another leader
    answer.fromJob = true;
    answer.keepFirst = true; // a question that is handled twice may get another answer
    setOutput(answer, output);
    return answer;
}

void setOutput(client::Draft& draft, const QByteArray& output)
{
    if (!QByteArrayView(output).isValidUtf8()) {
        draft.payload = output;
        draft.contentType = QByteArrayLiteral("application/octet-stream");
        return;
    }
    QString text = QString::fromUtf8(output);
    if (text.endsWith(QLatin1Char('\n')))
        text.chop(text.endsWith("\r\n"_L1) ? 2 : 1);
    draft.payload = isStructure(output) ? output.trimmed() : client::jsonString(text);
}

} // namespace dsmsg::cli
