// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg messages --remove`: removes one message from all nodes. A person sees it first and must confirm.
#pragma once

#include "core/client/Client.h"

namespace dsmsg::cli {

/// Runs until the cluster answers, and returns the exit code.
int removeMessage(client::Client& client, quint64 seq, bool asks, bool json);

} // namespace dsmsg::cli
