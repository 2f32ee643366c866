// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the parts of the page of webhooks share: the token's rights, and what they may ask of the page.
import QtQml
import Dsmsg.Model
import Dsmsg.Monitor

QtObject {
    id: root

    required property Session session
    required property Shell shell

    readonly property ClusterMonitor cluster: root.session.cluster
    readonly property bool administers: root.cluster.identity.administerRefusal === ""
    readonly property bool managesEndpoints: root.cluster.identity.managesEndpoints
    readonly property bool customer: root.cluster.identity.customer
    /// The sources at which the user chooses the secret. All of them accept letters and digits.
    readonly property var takeAnySecret: ["github", "gitlab", "bitbucket", "telegram", "woocommerce", "hmac"]

    /// `kind` is "hook" or "endpoint".
    signal opened(string kind, string name)
    /// Closes the open hook or endpoint, and shows the list.
    signal closed
    /// `file` is a RequestForm; `subject` the hook or endpoint as the API shows it, or null for a new one.
    signal formWanted(string file, var subject)
    signal formClosed
    signal secretKnown(string kind, string name, string secret)

    /// A request has changed something: says so, and has every list read anew.
    function report(text: string): void {
        root.shell.noticeWanted(text, "good");
        root.shell.jobsChanged();
    }

    /// Closes the form after its request, opens what it was about, and shows `secret` unless that is "".
    function finish(text: string, kind: string, name: string, secret: string): void {
        root.opened(kind, name);
        root.report(text);
        if (secret !== "")
            root.secretKnown(kind, name, secret);
    }

    /// A random secret for a hook of this source; "": the source issues its own.
    function secretFor(source: string): string {
        if (!root.takeAnySecret.includes(source))
            return "";
        return root.session.newToken().replace(/^dsmsg_|[^A-Za-z0-9]/g, "");
    }
}
