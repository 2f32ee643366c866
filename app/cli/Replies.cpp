// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Replies.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace dsmsg::cli {

namespace {

constexpr QLatin1String answerPrefix("re:");

/// A JSON object or array stays JSON in the answer. A number becomes a text; otherwise the type would depend
/// on the digits, as in "0012".
bool isStructure(const QByteArray& text)
{
    const QByteArray trimmed = text.trimmed();
    return (trimmed.startsWith('{') || trimmed.startsWith('[')) && client::isJsonValue(trimmed);
}

} // namespace

QString askerOf(const QString& questionId)
{
    return QLatin1String("reply.") + questionId;
}

QString answerIdOf(const QString& questionId)
{
    return answerPrefix + questionId;
}

bool canBeAnswered(const client::Message& message)
{
    return !message.sender.isEmpty() && message.sender != QLatin1String("unknown") &&
           !message.msgId.startsWith(answerPrefix) && message.msgId.toUtf8().size() <= questionIdBytesMax;
}

client::Draft answerTo(const client::Message& question, const QString& name, const QByteArray& output)
{
    client::Draft answer;
    answer.msgId = answerIdOf(question.msgId);
    answer.sender = name;
    answer.recipient = question.sender;
    const QJsonValue ttl = QJsonDocument::fromJson(question.json).object().value(QLatin1String("ttl"));
    if (ttl.isDouble())
        answer.ttl = ttl.toDouble();
    answer.ack = client::Ack::Quorum; // the question is acknowledged next, perhaps at another leader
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
        text.chop(text.endsWith(QLatin1String("\r\n")) ? 2 : 1);
    draft.payload = isStructure(output) ? output.trimmed() : client::jsonString(text);
}

} // namespace dsmsg::cli
