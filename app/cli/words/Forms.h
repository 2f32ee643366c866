// SPDX-License-Identifier: GPL-3.0-or-later
//
// The words that all commands share, as tables: the verbs of each noun, and the synonyms of verbs and
// options. Help pages, completions and hints are made from these tables, and Rephrase.h applies them.
#pragma once

#include <vector>

#include <QStringList>

namespace dsmsg::cli {

/// An alias: `dsmsg NOUN VERB OPERANDS` stands for actions and options of the same command.
struct Form
{
    const char* noun; ///< a command, or "mqtt user"
    const char* verb;
    /// NAME is needed, [NAME] is not, and ... repeats. An --option selects the form, and is used up by it.
    const char* operands;
    /// What replaces the verb: actions and --options. An option that ends in = takes the first operand.
    const char* means;
    const char* takes; ///< the options of the command that fit; *: the command checks them itself
    const char* text;

    /// As it is typed after the command: "show QUEUE", "user remove NAME".
    QString usage() const;
};

/// The forms of a command, in the order of its help page.
std::vector<const Form*> formsOf(const QString& command);

/// `word` and the verbs that mean the same, the usual one first.
QStringList sameVerbs(const QString& word);
/// The other names of an option whose value has this name.
QStringList otherNames(const QString& option, const QString& value);
/// Whether `word` is the singular or the plural of `noun`.
bool isNumberOf(const QString& word, const QString& noun);

/// The words of a list that blanks separate.
QStringList wordsOf(const char* list);

} // namespace dsmsg::cli
