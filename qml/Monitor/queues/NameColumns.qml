// SPDX-License-Identifier: GPL-3.0-or-later
//
// The columns of the tables of queues and inboxes, each {field, title, tip, order, width}. `order` is the sort that
// a click on the title asks for, and `width` is in units of Theme.control.
import QtQml
import Dsmsg.Monitor

QtObject {
    id: root

    readonly property JobWords words: JobWords {
    }
    readonly property var ofStates: root.words.states.map(state => ({
                field: state,
                title: root.words.title(state),
                tip: root.words.meaning(state),
                order: state === "ready" || state === "dead" ? state : "",
                width: 2.5
            }))
    readonly property var ofQueues: root.ofStates.concat({
        field: "oldest_age",
        title: qsTr("Oldest job"),
        tip: qsTr("How long the oldest job that is ready, blocked or leased has been due"),
        order: "worst",
        width: 3.4
    })
    readonly property var ofInboxes: [
        {
            field: "cursor",
            title: qsTr("Read up to"),
            tip: qsTr("The number of the last message that is acknowledged"),
            order: "",
            width: 3.6
        },
        {
            field: "lag",
            title: qsTr("Unread"),
            tip: qsTr("Messages that are not acknowledged yet"),
            order: "worst",
            width: 3.6
        },
        {
            field: "oldest_age",
            title: qsTr("Oldest message"),
            tip: qsTr("How long the first unread message has waited"),
            order: "",
            width: 4.2
        }
    ]
    readonly property var ofTree: root.ofStates.concat({
        field: "lag",
        title: qsTr("Unread"),
        tip: qsTr("Messages in inboxes that are not acknowledged yet"),
        order: "",
        width: 3.4
    })
}
