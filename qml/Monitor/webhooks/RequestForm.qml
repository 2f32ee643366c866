// SPDX-License-Identifier: GPL-3.0-or-later
//
// A form that makes one request about a hook or an endpoint. Its children are its fields.
import QtQuick
import QtQuick.Layouts
import Dsmsg.Model
import Dsmsg.Monitor
import Dsmsg.Ui

Panel {
    id: root

    required property WebhookDesk desk
    /// The hook or endpoint as the API shows it; null: a new one.
    required property var subject
    required property string route
    required property string actionText
    /// A map, or JSON as a text.
    property var body: ({})
    /// Further members of the body, whose values the curl line does not show.
    property var secrets: ({})
    property bool complete: true
    default property alias fields: scroll.content

    /// Set only while the request is put together.
    property bool sending: false

    /// The cluster has accepted the request. The handler ends with WebhookDesk.finish().
    signal done(var answer)

    /// Those of `values` that differ from the subject's. A new subject has the values of `defaults`.
    function changesOf(values: var, defaults: var): var {
        const before = root.subject ?? defaults;
        const changes = {};
        for (const name of Object.keys(values)) {
            const old = before[name] ?? "";
            if (JSON.stringify(typeof old === "object" ? Array.from(old) : old) !== JSON.stringify(values[name]))
                changes[name] = values[name];
        }
        return changes;
    }

    function submit(): void {
        if (!root.complete || request.busy)
            return;
        root.sending = true;
        request.run();
        root.sending = false;
    }

    Keys.onEscapePressed: root.desk.formClosed()

    ApiCall {
        id: request

        body: {
            if (typeof root.body === "string")
                return root.body;
            const body = Object.assign({}, root.body);
            for (const name of Object.keys(root.secrets))
                body[name] = root.sending ? root.secrets[name] : "…";
            return body;
        }
        cluster: root.desk.cluster
        route: root.route
        subject: root.subject?.name ?? ""

        onAnswered: {
            if (request.ok)
                root.done(request.answer);
        }
    }
    ScrollColumn {
        id: scroll

        Layout.maximumHeight: implicitHeight
        spacing: Theme.s3
    }
    RequestRow {
        actionText: root.actionText
        call: request
        complete: root.complete

        onAccepted: root.submit()
        onCancelled: root.desk.formClosed()
    }
    Item {
        Layout.fillHeight: true
    }
}
