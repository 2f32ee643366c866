// SPDX-License-Identifier: GPL-3.0-or-later
//
// A private certificate authority for the nodes of a cluster, and the certificates that it issues.
#pragma once

#include <memory>

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <openssl/evp.h>
#include <openssl/x509.h>

#include "core/base/Result.h"

namespace dsmsg::cli {

/// The contents of the files, in PEM.
struct Certified
{
    QByteArray certificate;
    QByteArray key;
};

class Authority
{
public:
    static Result<Authority> make(int days);
    static Result<Authority> read(const Certified& pem);

    /// Issues a certificate for a host with these names and addresses; the first is its common name.
    Result<Certified> certify(const QStringList& names, int days) const;
    Result<Certified> pem() const;

private:
    using Key = std::shared_ptr<EVP_PKEY>;
    using Certificate = std::shared_ptr<X509>;

    Authority(Certificate certificate, Key key)
        : certificate_(std::move(certificate))
        , key_(std::move(key))
    {
    }

    Certificate certificate_;
    Key key_;
};

} // namespace dsmsg::cli
