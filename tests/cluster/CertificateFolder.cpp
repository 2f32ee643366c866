// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/cluster/CertificateFolder.h"

#include <QFile>
#include <QSaveFile>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "core/base/Assert.h"

namespace dsmsg::test {

namespace {

void addExtension(X509* certificate, int kind, const char* value)
{
    X509_EXTENSION* const extension = X509V3_EXT_conf_nid(nullptr, nullptr, kind, value);
    X509_add_ext(certificate, extension, -1);
    X509_EXTENSION_free(extension);
}

template <class Write>
QByteArray pemWrittenBy(Write write)
{
    const std::unique_ptr<BIO, decltype(&BIO_free)> memory(BIO_new(BIO_s_mem()), &BIO_free);
    write(memory.get());
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory.get(), &data);
    return {data, size};
}

} // namespace

void CertificateFolder::make(const std::string& name, const CertificateWish& wish)
{
    const Made made{{X509_new(), &X509_free}, {EVP_EC_gen("P-256"), &EVP_PKEY_free}};
    X509* const own = made.certificate.get();
    const Made issuer = wish.issuer != nullptr ? made_.at(wish.issuer) : made;
    constexpr double day = 86400;
    X509_set_version(own, X509_VERSION_3);
    ASN1_INTEGER_set(X509_get_serialNumber(own), static_cast<long>(made_.size()) + 1);
    X509_gmtime_adj(X509_getm_notBefore(own), static_cast<long>(wish.fromDays * day));
    X509_gmtime_adj(X509_getm_notAfter(own), static_cast<long>(wish.untilDays * day));
    X509_set_pubkey(own, made.key.get());
    const char* subject = wish.subject != nullptr ? wish.subject : name.c_str();
    X509_NAME_add_entry_by_txt(X509_get_subject_name(own), "CN", MBSTRING_UTF8,
                               reinterpret_cast<const unsigned char*>(subject), -1, -1, 0);
    X509_set_issuer_name(own, X509_get_subject_name(issuer.certificate.get()));
    if (wish.names != nullptr)
        addExtension(own, NID_subject_alt_name, wish.names);
    else
        addExtension(own, NID_basic_constraints, "critical,CA:TRUE");
    X509_sign(own, issuer.key.get(), EVP_sha256());
    made_[name] = made;
    write(name + ".pem", pemWrittenBy([&](BIO* out) { PEM_write_bio_X509(out, own); }));
    write(name + ".key", pemWrittenBy([&](BIO* out) {
              PEM_write_bio_PrivateKey(out, made.key.get(),
                                       wish.passphrase != nullptr ? EVP_aes_256_cbc() : nullptr, nullptr, 0,
                                       nullptr, const_cast<char*>(wish.passphrase));
          }));
}

QString CertificateFolder::path(const std::string& file) const
{
    return folder_.filePath(QString::fromStdString(file));
}

QByteArray CertificateFolder::read(const std::string& file) const
{
    QFile from(path(file));
    return from.open(QIODevice::ReadOnly) ? from.readAll() : QByteArray();
}

void CertificateFolder::write(const std::string& file, const QByteArray& bytes) const
{
    QSaveFile to(path(file));
    const bool written = to.open(QIODevice::WriteOnly) && to.write(bytes) == bytes.size() && to.commit();
    DSMSG_ASSERT(written, "a test can write to its folder");
}

void CertificateFolder::copyPair(const std::string& from, const std::string& to) const
{
    for (const char* ending : {".key", ".pem"})
        write(to + ending, read(from + ending));
}

QStringList CertificateFolder::words(const char* line) const
{
    QStringList all = QString::fromLatin1(line).split(QLatin1Char(' '), Qt::SkipEmptyParts);
    for (QString& word : all) {
        if (word.startsWith(QLatin1Char('@')))
            word = path(word.mid(1).toStdString());
    }
    return all;
}

} // namespace dsmsg::test
