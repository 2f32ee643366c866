// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ids of the messages in view and their states as jobs, kept fresh by one request for all of them.
import QtQml
import Dsmsg.Model

QtObject {
    id: root

    required property ClusterMonitor cluster
    required property bool active

    /// By seq: the message as GET /find shows it.
    property var found: ({})
    property string asked: ""
    property double askedMs: 0
    readonly property ApiCall call: ApiCall {
        cluster: root.cluster
        route: "findMessages"

        onAnswered: root.take(root.call.answer)
    }
    readonly property Timer looks: Timer {
        interval: 250
        repeat: true
        running: root.active
        triggeredOnStart: true

        onTriggered: root.due()
    }

    /// A refresh is due. The handler must call look() or lookAt().
    signal due

    function take(answer: var): void {
        const found = {};
        for (const message of answer.messages ?? [])
            found[message.seq] = message;
        root.found = found;
    }

    /// The rows that a ListView shows, which are `step` high and have a `seq`.
    function lookAt(list: var, step: real): void {
        const seqs = [];
        for (let y = list.contentY; y < list.contentY + list.height + step; y += step)
            seqs.push(list.itemAt(1, y)?.seq);
        root.look(seqs);
    }

    function look(inView: var): void {
        const seqs = inView.filter(seq => seq > 0).slice(0, 100).join(",");
        const waitedMs = Date.now() - root.askedMs;
        // Nodes of release 1.0 lack the route, and a token may lack the right.
        const isRefused = root.call.status >= 400 && root.call.status < 500;
        const restMs = isRefused ? 10000 : Math.max(seqs === root.asked ? 2000 : 0, 10 * root.call.elapsedMs);
        if (seqs === "" || root.call.busy || waitedMs < restMs || (seqs === root.asked && !root.cluster.autoRefresh))
            return;
        root.asked = seqs;
        root.askedMs = Date.now();
        root.call.query = {
            seqs: seqs
        };
        root.call.run();
    }
}
