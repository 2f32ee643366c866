// SPDX-License-Identifier: GPL-3.0-or-later
//
// A ticket is CLAIM.SIGNATURE, both in base64url; the claim is [name, end in microseconds] in CBOR.
#include "core/front/access/Tickets.h"

#include <QByteArray>
#include <QCryptographicHash>
#include <memory>
#include <openssl/evp.h>

#include "core/base/Assert.h"
#include "core/base/Cbor.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t keyBytes = 32;
constexpr std::size_t signatureBytes = 64;
constexpr auto base64Url = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Digest = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

const unsigned char* bytesOf(std::string_view text)
{
    return reinterpret_cast<const unsigned char*>(text.data());
}

std::string sha256(std::string_view text)
{
    return QCryptographicHash::hash(QByteArrayView(text.data(), static_cast<qsizetype>(text.size())),
                                    QCryptographicHash::Sha256)
        .toStdString();
}

Key signingKeyOf(std::string_view token)
{
    const std::string seed = sha256("dsmsg ticket key " + std::string(token));
    Key key(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, bytesOf(seed), seed.size()),
            &EVP_PKEY_free);
    DSMSG_ASSERT(key, "every 32 bytes are a key of Ed25519");
    return key;
}

std::string inText(std::string_view bytes)
{
    return QByteArray(bytes.data(), static_cast<qsizetype>(bytes.size())).toBase64(base64Url).toStdString();
}

std::string fromText(std::string_view text)
{
    const auto decoded =
        QByteArray::fromBase64Encoding(QByteArray(text.data(), static_cast<qsizetype>(text.size())),
                                       base64Url | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? (*decoded).toStdString() : std::string();
}

} // namespace

std::string secretHashOf(std::string_view token)
{
    return sha256(token);
}

std::string ticketKeyOf(std::string_view token)
{
    const Key key = signingKeyOf(token);
    std::string raw(keyBytes, '\0');
    std::size_t size = raw.size();
    EVP_PKEY_get_raw_public_key(key.get(), reinterpret_cast<unsigned char*>(raw.data()), &size);
    return raw;
}

std::string signTicket(const TicketClaim& claim, std::string_view token)
{
    CborWriter writer(64);
    writer.array(2);
    writer.text(claim.name);
    writer.integer(claim.ends.time_since_epoch().count());
    const std::string text = inText(writer.buffer());
    const Key key = signingKeyOf(token);
    const Digest digest(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
    std::string signature(signatureBytes, '\0');
    std::size_t size = signature.size();
    const bool made = EVP_DigestSignInit(digest.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
                      EVP_DigestSign(digest.get(), reinterpret_cast<unsigned char*>(signature.data()), &size,
                                     bytesOf(text), text.size()) == 1;
    DSMSG_ASSERT(made, "Ed25519 signs whatever it is given");
    return text + '.' + inText(signature);
}

std::optional<TicketClaim> readTicket(std::string_view ticket)
{
    const std::string encoded = fromText(ticket.substr(0, ticket.find('.')));
    CborReader reader(encoded);
    TicketClaim claim;
    const bool two = reader.array() == 2;
    claim.name = reader.text();
    claim.ends = UnixTime(Duration(reader.integer()));
    return two && reader.finished() ? std::optional(std::move(claim)) : std::nullopt;
}

bool isSignedBy(std::string_view ticket, std::string_view ticketKey)
{
    const std::size_t dot = ticket.find('.');
    if (dot == std::string_view::npos || ticketKey.size() != keyBytes)
        return false;
    const std::string signature = fromText(ticket.substr(dot + 1));
    const Key key(
        EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, bytesOf(ticketKey), ticketKey.size()),
        &EVP_PKEY_free);
    const Digest digest(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
    return key && EVP_DigestVerifyInit(digest.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
           EVP_DigestVerify(digest.get(), bytesOf(signature), signature.size(), bytesOf(ticket), dot) == 1;
}

} // namespace dsmsg::front
