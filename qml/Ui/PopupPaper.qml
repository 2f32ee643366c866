// SPDX-License-Identifier: GPL-3.0-or-later
//
// The background of every dialog, popover and menu.
import QtQuick

Rectangle {
    border.color: Theme.scheme === Theme.Light ? Theme.border : Theme.borderStrong
    border.width: Theme.line
    color: Theme.raised
    radius: Theme.radius

    Shield {
    }
}
