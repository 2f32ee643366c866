// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/ProxyHeader.h"

#include <QtEndian>
#include <algorithm>
#include <arpa/inet.h>
#include <charconv>
#include <string>

namespace dsmsg::net {

namespace {

constexpr std::string_view proxyLineSignature = "PROXY ";
constexpr std::string_view proxyBlockSignature{"\r\n\r\n\0\r\nQUIT\n", 12};

QHostAddress addressOfBytes(int family, const void* bytes)
{
    return family == AF_INET ? QHostAddress(qFromBigEndian<quint32>(bytes))
                             : QHostAddress(static_cast<const quint8*>(bytes));
}

/// Null unless `text` is a whole address of that family. Qt would also take "10.1" and octal numbers.
QHostAddress addressOfText(int family, std::string_view text)
{
    in6_addr bytes{};
    const bool isValid = !text.contains('\0') && ::inet_pton(family, std::string(text).c_str(), &bytes) == 1;
    return isValid ? addressOfBytes(family, &bytes) : QHostAddress();
}

bool isPortText(std::string_view text)
{
    std::uint16_t port = 0;
    std::from_chars(text.data(), text.data() + text.size(), port);
    return text == std::to_string(port);
}

std::string_view takeProxyField(std::string_view& line)
{
    const std::string_view field = line.substr(0, line.find(' '));
    line.remove_prefix(std::min(field.size() + 1, line.size()));
    return field;
}

/// Version 1 (section 2.1): "PROXY TCP4 source destination port port".
ProxyHeader readProxyLine(std::string_view bytes)
{
    using enum ProxyHeader::State;
    constexpr std::size_t lineBytesMax = 107;
    const std::size_t end = bytes.substr(0, lineBytesMax).find("\r\n");
    if (end == std::string_view::npos)
        return {bytes.size() < lineBytesMax ? Incomplete : Malformed};
    std::string_view line = bytes.substr(0, end).substr(proxyLineSignature.size());
    const std::string_view protocol = takeProxyField(line);
    if (protocol == "UNKNOWN")
        return {Complete, end + 2};
    if (protocol != "TCP4" && protocol != "TCP6")
        return {Malformed};
    const int family = protocol == "TCP4" ? AF_INET : AF_INET6;
    const QHostAddress client = addressOfText(family, takeProxyField(line));
    const QHostAddress destination = addressOfText(family, takeProxyField(line));
    const std::string_view clientPort = takeProxyField(line);
    if (client.isNull() || destination.isNull() || !isPortText(clientPort) || !isPortText(line))
        return {Malformed};
    return {Complete, end + 2, client};
}

/// Version 2 (section 2.2). The TLVs after the addresses are skipped.
ProxyHeader readProxyBlock(std::string_view bytes)
{
    using enum ProxyHeader::State;
    constexpr std::size_t fixedBytes = 16;
    constexpr char localCommand = 0x20;
    constexpr char proxyCommand = 0x21;
    constexpr unsigned tcp4 = 0x11;
    constexpr unsigned tcp6 = 0x21;
    if (bytes.size() < fixedBytes)
        return {Incomplete};
    const char command = bytes[12];
    const unsigned protocol = command == localCommand ? 0U : static_cast<quint8>(bytes[13]);
    const bool isAssigned = protocol >> 4 <= 3 && (protocol & 0xf) <= 2; // the family and the transport
    const std::size_t addressBytes = protocol == tcp4 ? 12 : protocol == tcp6 ? 36 : 0;
    const std::size_t size = fixedBytes + qFromBigEndian<quint16>(&bytes[14]);
    if ((command != localCommand && command != proxyCommand) || !isAssigned ||
        size < fixedBytes + addressBytes)
        return {Malformed};
    if (bytes.size() < size)
        return {Incomplete};
    if (addressBytes == 0)
        return {Complete, size};
    return {Complete, size, addressOfBytes(protocol == tcp4 ? AF_INET : AF_INET6, &bytes[fixedBytes])};
}

} // namespace

ProxyHeader readProxyHeader(std::string_view bytes)
{
    if (bytes.starts_with(proxyLineSignature))
        return readProxyLine(bytes);
    if (bytes.starts_with(proxyBlockSignature))
        return readProxyBlock(bytes);
    const bool mayFollow = proxyLineSignature.starts_with(bytes) || proxyBlockSignature.starts_with(bytes);
    return {mayFollow ? ProxyHeader::State::Undecided : ProxyHeader::State::Absent};
}

} // namespace dsmsg::net
