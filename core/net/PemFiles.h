// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads certificates and keys leniently: PEM from any editor, indented or with text around it, or DER. An
// error is the reason alone, without the name of the file.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <openssl/types.h>

#include "core/base/Result.h"

namespace dsmsg::net {

using Certificate = std::shared_ptr<X509>;
using PrivateKey = std::shared_ptr<EVP_PKEY>;

struct CertificateFile
{
    std::vector<Certificate> certificates; ///< at least one, in the order of the file
    bool damaged = false;                  ///< a further one is cut off or cannot be read
};

Result<CertificateFile> readCertificates(const std::string& file);
/// The first line of `passphraseFile` opens an encrypted key. The name may be empty.
Result<PrivateKey> readPrivateKey(const std::string& file, const std::string& passphraseFile);

} // namespace dsmsg::net
