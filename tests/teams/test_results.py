# SPDX-License-Identifier: GPL-3.0-or-later
"""A job's result, on its way from `dsmsg work` to a sender with a narrow token."""

from teams import TeamsTest


class ResultsTest(TeamsTest):
    def test_a_hash_stays_a_text_and_a_reader_is_told_the_smaller_right(self) -> None:
        sender = self.cluster.token("sender", "send:sums,read:sums")
        path = f"/queue/sums/job?seq={sender.send('sums', 'one')['seq']}"
        self.dsmsg("work", "sums", "--exec", "echo 12e4567", "--result", "--drain")
        self.assertEqual(sender.ok("GET", path)["job"]["result"], "12e4567")
        self.assertIn("send:sums", self.cluster.token("reader", "read:sums").ask("GET", path).text)
