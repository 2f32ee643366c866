// SPDX-License-Identifier: GPL-3.0-or-later
//
// A temporary folder with certificates of any dates and issuers, which `dsmsg certs` would not make.
#pragma once

#include <map>
#include <memory>
#include <string>

#include <QStringList>
#include <QTemporaryDir>
#include <openssl/types.h>

namespace dsmsg::test {

struct CertificateWish
{
    const char* issuer = nullptr;       ///< an earlier name; null: self-signed
    const char* names = "IP:127.0.0.1"; ///< null: an authority
    double fromDays = -1;               ///< from now
    double untilDays = 365;
    const char* passphrase = nullptr; ///< of the key's file
    const char* subject = nullptr;    ///< null: the name
};

class CertificateFolder
{
public:
    /// Writes NAME.pem and NAME.key.
    void make(const std::string& name, const CertificateWish& wish);
    QString path(const std::string& file) const;
    QByteArray read(const std::string& file) const;
    /// Replaces the file in one step.
    void write(const std::string& file, const QByteArray& bytes) const;
    /// Copies the key, then the certificate.
    void copyPair(const std::string& from, const std::string& to) const;
    /// Splits a command line at its blanks. A word that begins with @ is a file of this folder.
    QStringList words(const char* line) const;

private:
    struct Made
    {
        std::shared_ptr<X509> certificate;
        std::shared_ptr<EVP_PKEY> key;
    };

    QTemporaryDir folder_;
    std::map<std::string, Made> made_;
};

} // namespace dsmsg::test
