// SPDX-License-Identifier: MIT
//
// Reads JSON in one pass without changing it. Values are slices of the text, which must outlive them. UTF-8
// is not validated: a node has done that before it stored a message.
#pragma once

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QString>

#include "core/base/JsonScanner.h"

namespace dsmsg::client {

JsonScanner scannerOf(std::string_view text);
std::string_view viewOf(const QByteArray& text);
QByteArray bytesOf(std::string_view view);

/// The unescaped text of a string; empty for any other value.
QString textOf(const JsonValue& value);
/// The value as an unsigned integer. None unless it is a whole number, not negative, within 64 bits.
std::optional<quint64> counterOf(const JsonValue& value);
/// As counterOf(), but returns 0 instead of none.
quint64 counter(const JsonValue& value);
bool isTrue(const JsonValue& value);
/// The value as a double. None unless it is a number that a double can hold.
std::optional<double> numberOf(const JsonValue& value);

/// Scans a list between two brackets, whose items `item` scans. False: the list is malformed.
template <class Item>
bool eachItem(JsonScanner& scanner, char open, char close, Item&& item)
{
    if (!scanner.take(open))
        return false;
    if (scanner.take(close))
        return true;
    do {
        if (!item())
            return false;
    } while (scanner.take(','));
    return scanner.take(close);
}

template <class Element>
bool eachElement(JsonScanner& scanner, Element&& element)
{
    return eachItem(scanner, '[', ']', element);
}

/// `member` is called with each name as it is written, without quotes, and scans the value.
template <class Member>
bool eachMember(JsonScanner& scanner, Member&& member)
{
    return eachItem(scanner, '{', '}', [&] {
        std::string_view name;
        return scanner.memberName(name) && member(name.substr(1, name.size() - 2));
    });
}

class JsonObject
{
public:
    JsonObject() = default;
    /// Scans `text`. The object has no members unless `text` is one JSON object.
    explicit JsonObject(std::string_view text);
    explicit JsonObject(const QByteArray& text)
        : JsonObject(viewOf(text))
    {
    }

    /// Scans the next object in place of this one. False: there is no object.
    bool scan(JsonScanner& scanner);
    /// Scans the value of a further member.
    bool add(std::string_view name, JsonScanner& scanner);

    /// An absent value when there is no such member.
    JsonValue operator[](std::string_view name) const;
    bool isEmpty() const { return members_.empty(); }
    auto begin() const { return members_.begin(); }
    auto end() const { return members_.end(); }
    /// The object's original text, after scan().
    std::string_view raw() const { return raw_; }

private:
    std::vector<std::pair<std::string_view, JsonValue>> members_;
    std::string_view raw_;
};

} // namespace dsmsg::client
