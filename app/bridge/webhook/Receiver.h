// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where a job goes, and how it is signed: from the file of the bridge, or from the job's endpoint.
#pragma once

#include <string>
#include <vector>

#include "core/client/Types.h"

namespace dsmsg::bridge {

struct Receiver
{
    QUrl url; ///< may hold a secret, so no text shows more than its host
    std::string sign;
    std::vector<std::string> secrets; ///< the current one first
    client::Headers fixedHeaders;
    QStringList passedHeaders; ///< names, which may end in *

    bool hasHttpUrl() const;
    bool isStandard() const { return sign == "standard"; }
};

/// The receiver that a job of the queue $endpoints names.
Receiver endpointOf(const client::Message& message);

} // namespace dsmsg::bridge
