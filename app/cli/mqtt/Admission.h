// SPDX-License-Identifier: GPL-3.0-or-later
//
// Mosquitto admits clients by listener, and a cluster admits the same clients at all ports. This chooses the
// listeners that can be merged, and finds which clients they admit.
#pragma once

#include "app/cli/mqtt/Configuration.h"

namespace dsmsg::cli::mqttParts {

struct Admission
{
    Listeners listeners; ///< not empty, unless the import is stopped
    Line passwordFile;
    Line aclFile;
    bool passwordNeedsCertificate = true;
    bool byCertificate = false; ///< a certificate's common name is a user name
    bool anonymous = false;
    bool anonymousNeedsCertificate = true;
    bool nameIsClientId = false;
};

/// `ports`: the listeners that the operator has chosen; empty: none were chosen.
Admission admissionOf(const Listeners& all, const QStringList& ports, SourceFiles& files);
bool hasTls(const Listener& listener);
bool needsCertificate(const Listener& listener);

} // namespace dsmsg::cli::mqttParts
