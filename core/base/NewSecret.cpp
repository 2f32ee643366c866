// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/NewSecret.h"

#include <QByteArray>
#include <QRandomGenerator>
#include <array>

namespace dsmsg {

namespace {

std::string randomDigits(QByteArray::Base64Options options)
{
    std::array<quint32, 8> bits;
    QRandomGenerator::system()->fillRange(bits.data(), bits.size());
    const QByteArray bytes(reinterpret_cast<const char*>(bits.data()), sizeof bits);
    return bytes.toBase64(options).toStdString();
}

} // namespace

std::string newSecret()
{
    return "dsmsg_" + randomDigits(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
}

std::string newWebhookSecret()
{
    return "whsec_" + randomDigits(QByteArray::Base64Encoding);
}

} // namespace dsmsg
