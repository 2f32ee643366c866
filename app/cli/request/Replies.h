// SPDX-License-Identifier: GPL-3.0-or-later
//
// How an answer is matched to its question (API.md, Questions and answers): both are ordinary messages,
// and their names and ids carry the link, so that any program that speaks HTTP can ask and answer.
#pragma once

#include <QJsonObject>

#include "core/client/Types.h"

namespace dsmsg::cli {

/// The longest id of a question. It leaves room for a prefix, because the id also becomes part of a name.
inline constexpr qsizetype questionIdBytesMax = 250;

/// The name that sends the question with this id, and receives its answer.
QString askerOf(const QString& questionId);
/// Like askerOf(), but a private address, which only `token` may read. `token` is the answer of /whoami.
/// Empty: the rights of the token do not cover the address, or its name leaves no room.
QString privateAskerOf(const QString& questionId, const QJsonObject& token);
/// The id of the answer. It is fixed for each question, so the cluster stores only the first answer.
QString answerIdOf(const QString& questionId);
/// Whether the message can be answered. An answer cannot, or two programs would answer each other for ever.
bool canBeAnswered(const client::Message& message);
/// Makes the answer of `name` to `question` from the output of a command.
client::Draft answerTo(const client::Message& question, const QString& name, const QByteArray& output);
/// Sets the payload from the output of a command. JSON objects and arrays stay as they are; other output
/// becomes a text without its last newline.
void setOutput(client::Draft& draft, const QByteArray& output);

} // namespace dsmsg::cli
