// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/PasswordHash.h"

#include <QByteArrayList>
#include <QCryptographicHash>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <optional>

#include "core/base/NewSecret.h"

namespace dsmsg::front {

namespace {

/// PBKDF2 rounds. Fewer than usual for people, because a fleet of devices logs in at once after a power cut.
constexpr int passwordRounds = 10'000;
constexpr int passwordRoundsMax = 1'000'000;
constexpr int passwordHashBytes = 64;

struct HashedPassword
{
    int rounds = 0; ///< 0: plain SHA-512
    QByteArray salt;
    QByteArray hash{};

    /// The hash of `password` with this salt and these rounds. Empty if the library fails.
    QByteArray derive(std::string_view password) const
    {
        if (rounds == 0)
            return QCryptographicHash::hash(QByteArray(password.data(), qsizetype(password.size())) + salt,
                                            QCryptographicHash::Sha512);
        QByteArray derived(passwordHashBytes, 0);
        const int done =
            PKCS5_PBKDF2_HMAC(password.data(), int(password.size()),
                              reinterpret_cast<const uchar*>(salt.constData()), int(salt.size()), rounds,
                              EVP_sha512(), passwordHashBytes, reinterpret_cast<uchar*>(derived.data()));
        return done == 1 ? derived : QByteArray();
    }
};

std::optional<HashedPassword> readHashedPassword(std::string_view text)
{
    const QByteArrayList parts = QByteArray(text.data(), qsizetype(text.size())).split('$');
    const bool hasRounds = text.starts_with("$7$");
    if ((!hasRounds && !text.starts_with("$6$")) || parts.size() != (hasRounds ? 5 : 4))
        return std::nullopt;
    HashedPassword read{hasRounds ? parts[2].toInt() : 0, QByteArray::fromBase64(parts[parts.size() - 2]),
                        QByteArray::fromBase64(parts.last())};
    if (read.hash.size() != passwordHashBytes || read.hash.toBase64() != parts.last() ||
        read.rounds < int(hasRounds) || read.rounds > passwordRoundsMax)
        return std::nullopt;
    return read;
}

} // namespace

bool isPasswordHash(std::string_view text)
{
    return readHashedPassword(text).has_value();
}

std::string hashPassword(std::string_view password)
{
    const HashedPassword made{passwordRounds, QByteArray::fromStdString(newSecret()).right(12)};
    return "$7$" + std::to_string(made.rounds) + '$' + made.salt.toBase64().toStdString() + '$' +
           made.derive(password).toBase64().toStdString();
}

bool matchesPassword(std::string_view hash, std::string_view password)
{
    const auto known = readHashedPassword(hash);
    if (!known)
        return false;
    const QByteArray derived = known->derive(password);
    return !derived.isEmpty() &&
           CRYPTO_memcmp(derived.constData(), known->hash.constData(), passwordHashBytes) == 0;
}

} // namespace dsmsg::front
