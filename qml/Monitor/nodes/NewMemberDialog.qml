// SPDX-License-Identifier: GPL-3.0-or-later
//
// Takes one more node into the cluster. It is started with --join, before or afterwards.
import QtQuick
import QtQuick.Templates as T
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Popover {
    id: root

    required property Session session
    required property Shell shell

    anchors.centerIn: T.Overlay.overlay
    closePolicy: T.Popup.CloseOnEscape
    enter: null
    exit: null
    modal: true
    padding: Theme.s5
    width: Math.min(Theme.drawer + Theme.s6 * 3, (parent ? parent.width : Theme.drawer) - 2 * Theme.s5)

    onAboutToShow: (root.contentItem as NewMemberForm).begin()

    contentItem: NewMemberForm {
        session: root.session
        shell: root.shell

        onDone: root.close()
    }
}
