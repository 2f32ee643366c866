// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the queue that gets the events of a hook. It asks the list of queues, because that needs only the right to observe.
import Dsmsg.Model

ApiCall {
    id: root

    required property string queue

    readonly property var page: root.answer
    /// An element of GET /queues. Null: not read yet, or an endpoint, an inbox or a queue with a filter takes the events instead.
    readonly property var facts: root.page.queues?.find(entry => entry.queue === root.queue) ?? null

    query: ({
            search: root.queue,
            after: Array.from(root.queue).slice(0, -1).join(""),
            limit: "50"
        })
    route: "listQueues"
}
