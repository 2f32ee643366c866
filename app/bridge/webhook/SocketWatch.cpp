// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/SocketWatch.h"

namespace dsmsg::bridge {

/// A notifier stays for the next socket with its number, so there are two for each open file at most.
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
