// SPDX-License-Identifier: GPL-3.0-or-later
//
// One account of the room: its size, how far back it reaches, and who holds it. A click leads to the holder.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Monitor
import Dsmsg.Ui

OverviewRow {
    id: root

    required property Shell shell
    /// An element of `largest` in the answer of GET /cluster/room.
    required property var account
    /// In bytes; 0: the cluster has none.
    required property double room
    required property double used

    readonly property string name: root.account.name ?? qsTr("(no right to read)")
    readonly property var holder: root.account.needed_by ?? root.account.held_by ?? {}
    readonly property string holding: {
        const needed = Format.bytes(root.account.needed ?? 0);
        const name = Format.isolated(root.holder.name ?? "");
        switch (root.account.needed > 0 ? root.holder.kind : "") {
        case "":
            return qsTr("Few or none of its messages are still needed, so they can be removed.");
        case "bridge":
            return qsTr("About %1 is still needed, mostly by the bridge %2.").arg(needed).arg(name);
        case "queue":
            return qsTr("About %1 is still needed, mostly by open jobs of %2.").arg(needed).arg(name);
        case "dead_job":
            return qsTr("About %1 is still needed, mostly by dead jobs of %2.").arg(needed).arg(name);
        case "inbox":
            return qsTr("About %1 is still needed, mostly by the inbox %2.").arg(needed).arg(name);
        case "retained":
            return qsTr("About %1 is still needed, mostly as retained values.").arg(needed);
        case "unclaimed":
            return root.name === "dsmsg.audit" ? qsTr("About %1 is kept for up to a week.").arg(needed) : qsTr("About %1 is kept, mostly for a first consumer. A retention rule can remove it.").arg(needed);
        case "ttl":
            return qsTr("About %1 is kept, mostly until its ttl ends.").arg(needed);
        case "session":
            return qsTr("About %1 is still needed, mostly by the MQTT session %2.").arg(needed).arg(name);
        default:
            return qsTr("About %1 is kept for a short time.").arg(needed);
        }
    }

    Accessible.name: [root.name, Format.bytes(root.account.bytes ?? NaN), root.holding].join("; ")
    leads: Boolean(root.account.name)

    onChosen: {
        const isAboutTopics = root.holder.kind === "session" || root.holder.kind === "ttl" || root.holder.name?.endsWith("/#");
        const name = isAboutTopics ? "" : root.holder.name ?? "";
        if (name === "")
            root.shell.goTo(root.holder.kind === "retained" || root.name.includes("/") ? "topics" : "messages", {
                topic: root.name.replace(/\/#$/, ""),
                search: root.name,
                recipient: root.name
            });
        else if (root.holder.kind === "bridge")
            root.shell.select("bridge", name);
        else if (name.startsWith("$endpoint/"))
            root.shell.goTo("webhooks", {
                endpoint: name.slice("$endpoint/".length)
            });
        else
            root.shell.goTo("queues", root.holder.kind === "inbox" ? {
                inbox: name
            } : {
                queue: name,
                state: root.holder.kind === "dead_job" ? "dead" : "ready"
            });
    }

    ColumnLayout {
        spacing: Theme.s1

        RowLayout {
            spacing: Theme.s2

            Label {
                Layout.fillWidth: true
                elide: Text.ElideMiddle
                kind: "strong"
                text: root.name
            }
            Tag {
                severity: "warning"
                text: qsTr("senders are refused")
                visible: root.account.refused === true
            }
            Label {
                kind: "figure"
                text: Format.bytes(root.account.bytes ?? NaN)
            }
        }
        Meter {
            Accessible.ignored: true
            color: root.room > 0 && root.account.needed > root.room / 2 ? Theme.warning : Theme.accent
            to: root.room || root.used
            value: root.account.bytes ?? 0
        }
        Label {
            Layout.fillWidth: true
            kind: "small"
            maximumLineCount: 3
            text: root.holding + (root.account.oldest ? " " + qsTr("Oldest: %1.").arg(Format.dateTime(root.account.oldest)) : "")
            wrapMode: Text.Wrap
        }
    }
}
