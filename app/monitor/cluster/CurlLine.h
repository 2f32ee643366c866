// SPDX-License-Identifier: GPL-3.0-or-later
//
// A request as a line for a shell: what is shown beside a control does exactly what the control does. The
// token and the authority stand there as the variables that dsmsg reads too, $DSMSG_TOKEN and $DSMSG_CA.
#pragma once

#include <QString>

#include "core/client/Http.h"

namespace dsmsg::monitor {

/// `word` as one word of a POSIX shell; quoted only where it has to be.
QString shellQuoted(const QString& word);
/// Routes that change the cluster want to be sure that no web page sent the request (API.md, "Browsers").
bool steersCluster(const QUrl& url);
/// The curl options that correspond to `access`, each with a leading blank; may be "".
QString curlAccess(const client::Access& access);
QString curlLine(const client::HttpRequest& request, const client::Access& access = {});

} // namespace dsmsg::monitor
