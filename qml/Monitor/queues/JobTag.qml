// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of a message as a job. A message that is no job has no tag.
import Dsmsg.Monitor
import Dsmsg.Ui

StateTag {
    id: root

    /// A message of GET /find, or any {jobs}; undefined: not known.
    required property var message

    stateName: words.stateOf(words.jobsOf(root.message)[0])
    text: words.summary(root.message)
    visible: root.text !== ""

    JobWords {
        id: words
    }
}
