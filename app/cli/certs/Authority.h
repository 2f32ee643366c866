// SPDX-License-Identifier: GPL-3.0-or-later
//
// A private certificate authority for the nodes of a cluster or its devices, and the certificates that it
// issues.
#pragma once

#include <memory>

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <openssl/evp.h>
#include <openssl/x509.h>

#include "core/base/Result.h"

namespace dsmsg::cli {

constexpr int commonNameMax = 64; ///< characters (RFC 5280, appendix A.1)
constexpr int authorityDays = 3650;
constexpr quint64 hostDays = 397; ///< the longest validity that browsers accept

/// The contents of the files, in PEM.
struct Certified
{
    QByteArray certificate;
    QByteArray key;
};

enum class KeyKind
{
    Curve,
    Rsa
};

/// For whom an authority issues certificates.
enum class SubjectKind
{
    Node,
    Device
};

class Authority
{
public:
    static Result<Authority> make(SubjectKind subject, KeyKind kind, int days);
    static Result<Authority> read(const Certified& pem);

    /// Issues a certificate whose common name is the first of `names`. That of a node is valid for all of
    /// them.
    Result<Certified> certify(SubjectKind subject, const QStringList& names, KeyKind kind, int days) const;
    bool signsWithRsa() const { return EVP_PKEY_base_id(key_.get()) == EVP_PKEY_RSA; }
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
