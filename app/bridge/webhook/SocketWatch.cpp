// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/SocketWatch.h"

namespace dsmsg::bridge {

/// Reuses the notifiers of an earlier socket with this descriptor, so each descriptor has two at most.
void SocketWatch::watch(int socket, Wanted wanted)
{
    for (const auto type : {QSocketNotifier::Read, QSocketNotifier::Write}) {
        QSocketNotifier*& notifier = notifiers_[{socket, type}];
        if (notifier == nullptr) {
            notifier = new QSocketNotifier(type, &owner_);
            notifier->setSocket(socket);
            QObject::connect(notifier, &QSocketNotifier::activated, &owner_,
                             [this, socket, type] { ready_(socket, type); });
        }
        notifier->setEnabled(type == QSocketNotifier::Read ? wanted.read : wanted.write);
    }
}

} // namespace dsmsg::bridge
