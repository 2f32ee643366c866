// SPDX-License-Identifier: MIT
#include "core/client/HeadersJson.h"

namespace dsmsg::client {

namespace {

/// Scans one text of the header `name`.
bool scanHeaderText(JsonScanner& scanner, const QString& name, Headers& headers)
{
    JsonValue value;
    if (!scanner.value(value) || value.kind == JsonKind::Array || value.kind == JsonKind::Object)
        return false;
    if (value.kind == JsonKind::String)
        headers.append({name, textOf(value)});
    else if (value.kind != JsonKind::Null)
        headers.append({name, QString::fromLatin1(bytesOf(value.raw))});
    return true;
}

bool scanHeaderMember(JsonScanner& scanner, Headers& headers)
{
    JsonValue name{JsonKind::String, {}};
    if (!scanner.memberName(name.raw))
        return false;
    const auto text = [&, plain = textOf(name)] { return scanHeaderText(scanner, plain, headers); };
    return scanner.at('[') ? eachElement(scanner, text) : text();
}

bool scanHeaderPair(JsonScanner& scanner, Headers& headers)
{
    JsonValue name;
    return scanner.take('[') && scanner.value(name) && name.kind == JsonKind::String && scanner.take(',') &&
           scanHeaderText(scanner, textOf(name), headers) && scanner.take(']');
}

} // namespace

QByteArray headersJson(const Headers& headers)
{
    QByteArrayList pairs;
    for (const auto& [name, text] : headers)
        pairs.append('[' + jsonString(name) + ',' + jsonString(text) + ']');
    return '[' + pairs.join(',') + ']';
}

Result<Headers> readHeaders(const JsonValue& value)
{
    Headers headers;
    if (value.missing())
        return headers;
    JsonScanner scanner = scannerOf(value.raw);
    const bool valid = value.kind == JsonKind::Object
                           ? eachItem(scanner, '{', '}', [&] { return scanHeaderMember(scanner, headers); })
                           : eachElement(scanner, [&] { return scanHeaderPair(scanner, headers); });
    if (!valid)
        return Error{Error::Kind::Invalid,
                     R"(headers must be an object of texts, such as {"trace":"1","via":["a","b"]}, )"
                     R"(or pairs, such as [["trace","1"]])"};
    return headers;
}

} // namespace dsmsg::client
