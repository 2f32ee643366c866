// SPDX-License-Identifier: GPL-3.0-or-later
//
// One colour and one icon for each state, on every page: in a tag, a count, a row and a line of a chart.
// A state that is not listed is neutral and has no icon.
pragma Singleton

import QtQuick

QtObject {
    id: root

    /// Theme, which sets this itself: Qt reports a cycle if two singletons import their own module.
    property var theme

    /// State, as the API spells it: its severity (see Theme.severity) and its icon.
    readonly property var table: ({
            // Jobs, events of webhooks, and attempts
            ready: ["info", "circle-dot"],
            leased: ["busy", "play"],
            delayed: ["", "clock"],
            blocked: ["", "hourglass"],
            retrying: ["warning", "repeat"],
            failed: ["warning", "circle-x"],
            dead: ["critical", "skull"],
            done: ["good", "circle-check"],
            cancelled: ["", "circle-slash"],
            expired: ["", "clock-alert"],
            // Queues, hooks, endpoints and bridges
            active: ["good", "circle-check"],
            paused: ["info", "circle-pause"],
            unserved: ["warning", "users"],
            failing: ["warning", "triangle-alert"],
            refused: ["warning", "shield-alert"],
            disabled: ["critical", "circle-stop"],
            stuck: ["critical", "unplug"],
            // Devices and nodes
            online: ["good", "radio"],
            away: ["", "wifi-off"],
            leader: ["accent", "crown"],
            candidate: ["warning", "vote"],
            silent: ["warning", "unplug"],
            down: ["critical", "power-off"]
        })

    function severity(state: string): string {
        return root.table[state]?.[0] ?? "";
    }

    function icon(state: string): string {
        return root.table[state]?.[1] ?? "";
    }

    /// The foreground colour: for a word, a figure, an icon, or a line of a chart.
    function ink(state: string): color {
        return root.theme?.severity(root.severity(state)) ?? "transparent";
    }

    /// The background colour that goes with ink().
    function paper(state: string): color {
        return root.theme?.severitySoft(root.severity(state)) ?? "transparent";
    }
}
