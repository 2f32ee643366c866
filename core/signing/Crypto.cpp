// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/signing/Crypto.h"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/x509.h>

#include <QByteArray>
#include <memory>

#include "core/base/HeaderText.h"

namespace dsmsg::signing {

namespace {

using PublicKey = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using Digest = std::array<unsigned char, EVP_MAX_MD_SIZE>;

const unsigned char* bytesOf(std::string_view text)
{
    const void* const bytes = text.data();
    return static_cast<const unsigned char*>(bytes);
}

PublicKey publicKeyOf(Proof proof, std::string_view key)
{
    const unsigned char* bytes = bytesOf(key);
    PublicKey read(proof == Proof::Ed25519
                       ? EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, bytes, key.size())
                       : d2i_PUBKEY(nullptr, &bytes, long(key.size())),
                   EVP_PKEY_free);
    if (read && proof == Proof::Ecdsa && EVP_PKEY_get_base_id(read.get()) != EVP_PKEY_EC)
        read.reset();
    ERR_clear_error(); // a TLS connection of this thread would take the error for its own
    return read;
}

} // namespace

std::string encoded(std::string_view bytes, Digits digits)
{
    if (digits == Digits::Text)
        return std::string(bytes);
    const QByteArray raw(bytes.data(), std::ssize(bytes));
    return (digits == Digits::Base64 ? raw.toBase64() : raw.toHex()).toStdString();
}

std::string decoded(std::string_view text, Digits digits)
{
    const QByteArray raw(text.data(), std::ssize(text));
    if (digits == Digits::Base64)
        return QByteArray::fromBase64(raw, QByteArray::AbortOnBase64DecodingErrors).toStdString();
    const std::string bytes = QByteArray::fromHex(raw).toStdString();
    return sameIgnoringCase(encoded(bytes, digits), text) ? bytes : std::string();
}

std::string sha256Hex(std::string_view text)
{
    Digest digest{};
    unsigned size = 0;
    EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha256(), nullptr);
    return encoded(std::string(digest.begin(), digest.begin() + size), Digits::Hex);
}

std::string hmacOf(std::string_view hash, std::string_view key, std::string_view text)
{
    Digest digest{};
    unsigned size = 0;
    if (HMAC(EVP_get_digestbyname(std::string(hash).c_str()), key.data(), int(key.size()), bytesOf(text),
             text.size(), digest.data(), &size) == nullptr)
        return {};
    return {digest.begin(), digest.begin() + size};
}

bool equalsSecret(std::string_view shown, std::string_view secret)
{
    return !secret.empty() && shown.size() == secret.size() &&
           CRYPTO_memcmp(shown.data(), secret.data(), shown.size()) == 0;
}

bool isPublicKey(Proof proof, std::string_view key)
{
    return publicKeyOf(proof, key) != nullptr;
}

bool isSignedBy(Proof proof, std::string_view key, std::string_view text, std::string_view signature)
{
    const PublicKey signer = publicKeyOf(proof, key);
    EVP_MD_CTX* const context = EVP_MD_CTX_new();
    const EVP_MD* const hash = proof == Proof::Ecdsa ? EVP_sha256() : nullptr;
    const bool isValid =
        signer && context != nullptr &&
        EVP_DigestVerifyInit(context, nullptr, hash, nullptr, signer.get()) == 1 &&
        EVP_DigestVerify(context, bytesOf(signature), signature.size(), bytesOf(text), text.size()) == 1;
    EVP_MD_CTX_free(context);
    ERR_clear_error();
    return isValid;
}

} // namespace dsmsg::signing
