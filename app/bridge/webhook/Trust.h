// SPDX-License-Identifier: GPL-3.0-or-later
//
// The authorities of receivers' certificates. Those of the system take a megabyte, so they are loaded when
// the first connection needs them, and shared by all.
#pragma once

#include <openssl/types.h>

#include <memory>

#include "app/bridge/webhook/WebhookOptions.h"

namespace dsmsg::bridge {

class Trust
{
public:
    /// `options` outlive this.
    explicit Trust(const WebhookOptions& options)
        : options_(options)
    {
    }

    /// Makes `context` trust these authorities. Returns false when out of memory.
    bool applyTo(SSL_CTX* context);

private:
    const WebhookOptions& options_;
    std::shared_ptr<X509_STORE> store_;
};

} // namespace dsmsg::bridge
