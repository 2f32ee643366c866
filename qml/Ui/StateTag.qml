// SPDX-License-Identifier: GPL-3.0-or-later
//
// A tag in the colour of a state, with its icon.
import Dsmsg.Ui

Tag {
    id: root

    /// A state that StateLook lists.
    required property string stateName

    iconName: StateLook.icon(root.stateName)
    severity: StateLook.severity(root.stateName)
}
