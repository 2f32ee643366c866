# SPDX-License-Identifier: GPL-3.0-or-later
"""Each trouble of the cluster itself: the overview, dsmsg status and an alert name it and no other,
and are calm again after its remedy. The troubles exclude each other, so they come in turn."""

import re
import shutil
import tempfile

import overview
from cluster import Node, await_that
from troubles import Trouble, TroubleChecks, needs_overview_and_promtool

LOST, CUT_OFF, DIFFER = "DsmsgRedundancyLost", "DsmsgMemberCutOff", "DsmsgSettingsDiffer"
TROUBLES = {
    row[0]: Trouble(*row)
    for row in (
        ("no_quorum", "DsmsgNoQuorum", "stores no messages", "Too few nodes can store"),
        ("no_leader", CUT_OFF, '" has no leader', " has no leader"),
        ("damaged_node", "DsmsgNodeDamaged", '" is damaged: its data is kept', " is damaged"),
        ("failed_storage", "DsmsgStorageFailed", "has stopped writing", "has stopped writing"),
        ("other_cluster", "DsmsgClustersDiffer", "peers belong to different", "different clusters"),
        ("no_redundancy", LOST, "the next failure of a node", "The next failure stops the cluster"),
        ("low_redundancy", LOST, "survives only 1 more failure", "survives fewer failures"),
        ("silent_member", CUT_OFF, '" is unreachable', " is unreachable"),
        ("removed_node", CUT_OFF, "was removed from the cluster, and", "was removed, but is"),
        ("differing_mode", DIFFER, "it is set to async", "has a different replication mode"),
        ("differing_quorum", DIFFER, "it is set to 3", "has a different quorum"),
        ("filling_disk", "DsmsgDiskNearlyFull", "running out of disk space", "The disk of"),
        ("near_limit", "DsmsgNearLimit", '"bridges" is 80 % full', "bridges is nearly reached"),
    )
}


@needs_overview_and_promtool
class ClusterTroublesTest(TroubleChecks):
    @classmethod
    def setUpClass(cls):
        secret = cls.enterClassContext(tempfile.NamedTemporaryFile("w", buffering=1))
        secret.write("the secret of the cluster, which is long\n")
        cls.options = ("--fault-injection", "--scrub-interval", "100",
                       "--cluster-secret-file", secret.name)
        super().setUpClass()
        cls.watcher = cls.cluster.token("watcher", "observe")
        cls.window = cls.enterClassContext(overview.Overview(cls.cluster, cls.watcher.secret))

    def setUp(self):
        self.cluster.find_leader()
        self.number = self.cluster.followers[0]
        self.node = self.cluster.nodes[self.number]

    def tearDown(self):
        self.check_calm(self.window)

    def check(self, *kinds):
        troubles = [TROUBLES[kind] for kind in kinds]
        await_that(lambda: self.concerns().keys() == set(kinds), lambda: str(self.concerns()))

        def status():
            return self.watcher.dsmsg("status").stdout

        await_that(lambda: all(one.status in status() for one in troubles), status)
        self.assertNotIn("no problems", status())
        self.check_alerts(troubles)
        await_that(lambda: all(one.overview in self.window.text() for one in troubles),
                   self.window.text)

    def restart(self, *options, replacing=None):
        usual = self.node.options
        self.node.options = [(replacing or {}).get(word, word) for word in usual]
        self.node.terminate()
        self.node.start(*options)
        self.node.options = usual

    def inject(self, node, **fault):
        self.root.at(node).ok("POST", "/faults", fault | {"for_s": 600})

    def heal(self, *nodes):
        for node in nodes:
            self.root.at(node).ok("DELETE", "/faults")

    def test_a_dead_member_and_the_commands_beside_it(self):
        self.node.kill()
        self.check("silent_member", "no_redundancy")
        self.assertIn("and none may fail", self.watcher.dsmsg("status").stdout)
        healthy = self.cluster.followers[1]
        for action, node in ("remove", healthy), ("demote", self.cluster.leading):
            refused = self.root.dsmsg("cluster", action, f"n{node}", code=1)
            self.assertIn(f"a quorum needs 2: {self.node.name} is unreachable", refused.stderr)
        through = self.root.at(healthy).ask("DELETE", f"/cluster/members?id=n{healthy}")
        self.assert_status(through, 409)
        self.cluster.hand_over(healthy)
        self.assertEqual(self.concerns().keys(), {"silent_member", "no_redundancy"})
        self.node.start()

    def test_a_node_that_answers_but_is_cut_off(self):
        secret = self.cluster.folder / "wrong.secret"
        secret.touch(0o600)
        secret.write_text("another secret " * 3)
        self.restart(replacing={self.options[-1]: secret})
        self.check("silent_member", "no_redundancy", "no_leader")
        self.assertIn("secret differs", self.concerns()["silent_member"]["reason"])
        self.restart()

    def test_a_node_that_leads_a_cluster_of_its_own(self):
        self.node.terminate()
        shutil.rmtree(self.node.data)
        peers, self.node.peers = self.node.peers, []
        self.node.start()
        await_that(lambda: self.number in self.listening())
        self.check("other_cluster", "no_redundancy")
        own = self.root.at(self.number).ok("GET", "/concerns")["concerns"]
        self.assertEqual([one["kind"] for one in own], ["other_cluster"])
        self.node.terminate()
        shutil.rmtree(self.node.data)
        self.node.peers = peers
        self.node.start()

    def test_settings_that_differ(self):
        self.restart("--quorum", "3", "--replication-mode", "async")
        self.check("differing_mode", "differing_quorum")
        self.assertEqual(self.concerns()["differing_mode"]["name"], self.node.name)
        self.restart()

    def test_full_disks(self):
        for node in self.cluster.followers:
            self.inject(node, kind="disk_full")
        self.check("filling_disk", "no_quorum")
        self.heal(*self.cluster.followers)

    def test_a_disk_that_fails(self):
        self.inject(self.number, kind="fsync_fail")
        self.root.send("orders", "written to a failing disk")
        self.check("failed_storage", "silent_member", "no_redundancy")
        self.cluster.restart(self.number)

    def test_a_damaged_node_beside_a_dead_one(self):
        self.root.send("orders", "to be damaged", payload="precious" * 100)
        self.cluster.await_everywhere()
        dead = self.cluster.nodes[self.cluster.followers[1]]
        self.node.terminate()
        dead.terminate()
        state = max(self.node.data.glob("state*.db"))
        state.write_bytes(re.sub(b"(precious){4}", b"P" * 32, state.read_bytes()))
        self.node.start()
        self.check("damaged_node", "no_leader")
        with overview.Overview(self.cluster, self.watcher.secret) as opened_late:
            await_that(lambda: " has no leader" in opened_late.text(), opened_late.text)
        self.assertFalse(self.node.affirms("/readyz"))
        refusal = self.root.at(self.number).once(
                "POST", "/send", {"recipient": "all", "payload": "x" * 500_000})
        self.assertEqual((refusal.status, refusal.body["code"]), (503, "damaged"))
        dead.start()
        self.node.await_ready()

    def test_a_removed_member_leaves_every_figure(self):
        self.dsmsg("cluster", "remove", self.node.name)
        self.assertNotIn(self.node.url, self.root.ok("GET", "/status")["peers"])
        self.assertNotIn(f'peer="{self.node.name}"', self.root.ask("GET", "/metrics").text)
        self.check("removed_node", "no_redundancy")
        self.dsmsg("cluster", "add", self.node.name, self.node.url)

    def test_five_voters_with_one_dead(self):
        more = [self.enterContext(Node(self.cluster.folder, name, *self.node.options))
                for name in ("n3", "n4")]
        for node in more:
            self.dsmsg("cluster", "add", node.name, node.url)
            node.start("--join", self.cluster.urls[self.cluster.leading])
        await_that(lambda: "5 of 5 voters work, and 2 may fail" in self.dsmsg("status"))
        more[0].kill()
        self.check("silent_member", "low_redundancy")
        for node in more:
            self.dsmsg("cluster", "remove", node.name)

    def test_a_limit_from_80_percent_on(self):
        def report(count):
            for number in range(count):
                self.root.ok("PUT", f"/bridges/b{number}", {"engine": "nats", "direction": "in"})

        report(79)
        self.assertEqual(self.concerns(), {})
        report(80)
        self.check("near_limit")
        for number in range(80):
            self.root.ok("DELETE", f"/bridges/b{number}")
