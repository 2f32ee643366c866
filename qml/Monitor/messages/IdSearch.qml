// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages that have an id, in every id space and as far as the token may read them.
import QtQml
import Dsmsg.Model

QtObject {
    id: root

    required property ClusterMonitor cluster
    /// The id to look for; "": no request is made.
    required property string wanted

    property var answer: ({})
    /// The messages in the answer of GET /find.
    readonly property var messages: Array.from(root.answer.messages ?? [])
    readonly property bool more: root.answer.more ?? false
    /// The node cannot be asked: it runs release 1.0, the token may read nothing, or it does not answer.
    readonly property bool failed: root.call.error !== ""
    readonly property ApiCall call: ApiCall {
        cluster: root.cluster
        route: "findMessages"

        onAnswered: {
            root.answer = root.call.answer;
            if (root.call.ok || root.call.error !== "")
                root.answered();
        }
    }

    signal answered

    function ask(): void {
        root.call.query = {
            id: root.wanted
        };
        if (root.wanted !== "")
            root.call.run();
    }

    Component.onCompleted: root.ask()
    onWantedChanged: {
        root.call.clear();
        root.ask();
    }
}
