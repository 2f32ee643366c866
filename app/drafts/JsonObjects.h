// SPDX-License-Identifier: GPL-3.0-or-later
//
// Splits a JSON list, or a sequence of indented JSON objects, into its objects. It only finds where each one
// ends; the caller validates the contents.
#pragma once

#include <optional>

#include <QByteArrayView>

namespace dsmsg::drafts {

class JsonObjects
{
public:
    struct Element
    {
        int line = 0; ///< in which it begins, from 1
        qsizetype begin = 0;
        qsizetype size = 0;
    };

    /// `text` outlives it.
    explicit JsonObjects(QByteArrayView text);
    /// Nothing: the end, or broken().
    std::optional<Element> next();
    bool broken() const { return broken_; }
    int line() const { return line_; }
    qsizetype position() const { return at_; }

private:
    char peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
    void skipSpace();
    bool skipObject();

    QByteArrayView text_;
    qsizetype at_ = 0;
    int line_ = 1;
    bool isList_ = false;
    bool first_ = true;
    bool broken_ = false;
};

} // namespace dsmsg::drafts
