# SPDX-License-Identifier: GPL-3.0-or-later
"""No token can use up what all share."""

import contextlib
import random
import re
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import await_that
from mqtt.wire import Device
from owning import URL, OwningTest
from teams import DAY

LIMIT = 40
CORE = Path(__file__).resolve().parents[2] / "core"

# Every bound of the replicated state and of the front, by what keeps one token from using it up.
OWNED = {  # with the kinds in GET /tokens/{name} that count towards it
    "queuesMax": ("queues", "endpoints"), "schedulesMax": ("schedules",),
    "cursorsMax": ("cursors",), "filteredInboxesMax": ("inbox_filters",),
    "bridgesMax": ("bridges",), "sessionsMax": ("sessions",),
    "storedFiltersMax": ("subscriptions",), "retainedMax": ("retained",),
}
SHARED_ON_A_NODE = {  # with the file that applies messaging::Stock to it
    "pendingSubmissionsMax": "front/SubmissionQueue.cpp",
    "pendingSubmissionBytesMax": "front/SubmissionQueue.cpp",
    "pendingQueriesMax": "front/shares/Accounts.cpp",
    "subscribersMax": "front/shares/Accounts.cpp",
    "waitingReadsMax": "front/shares/Accounts.cpp",
    "waitersMax": "front/shares/Accounts.cpp",
    "leaderRequestsMax": "front/shares/Accounts.cpp",
    "leaderRequestsPerNameMax": "front/PendingRequests.cpp",
}
ONLY_FOR_ADMINISTRATORS = "tokens users accessBytes hooks retentionRules"
OF_ONE_THING = """
    attemptReasonBytes branchLevels changes copiesPerRequest endpointConcurrency filterBytes
    forgettings headerBytes groupExceptions headers history jobNameBytes jobSummaryBytes
    listedAttempts nameBytes entryMessages outputMessages
    pageMessages pauses payloadBytes predecessorBytes predecessors priority progressBytes relatives
    shortNameBytes smallBufferBytes topicBytes
    readTime reasonBytes removals reportedBytes resultBytes scheduleBytes scheduleBytesPerQueue
    schedulesPerQueue sessionFilters taken time tokenBytes userBytes wait workerBytes"""
REFUSING_NOBODY = "feedBytes feedMessages feedTurn removedTopics"  # caches, and slices of work
WITH_A_RESERVE = "largeBuffersBytes"  # see largeBuffersBytesFor(), and tests/mqtt/test_large.py


class ListOfBoundsTest(unittest.TestCase):
    def test_every_bound_has_a_share_or_needs_none(self):
        headers = [path for layer in ("messaging", "queues", "state")
                   for path in (CORE / layer).rglob("*.h")]
        found = {name for path in headers
                 for name in re.findall(r"inline constexpr \S+ (\w+Max)\b", path.read_text())}
        found |= {*re.findall(r" (\w+Max)(?: =|\(\) const)", (CORE / "front/Limits.h").read_text())}
        others = f"{ONLY_FOR_ADMINISTRATORS} {OF_ONE_THING} {REFUSING_NOBODY} {WITH_A_RESERVE}"
        listed = {*OWNED, *SHARED_ON_A_NODE, *(name + "Max" for name in others.split())}
        self.assertEqual(found, listed,
                         "give a new bound a share (core/messaging/Allowance.h), and list it here")
        shares = (CORE / "messaging/Allowance.cpp").read_text()
        self.assertEqual({*re.findall(r"\b(\w+Max)\b", shares)}, {*OWNED})
        for name, file in SHARED_ON_A_NODE.items():
            self.assertRegex((CORE / file).read_text(), rf"(?s){name}.*\.refuses\(")


class Player:
    """Does what a token may, each time under a new name. Every act says whether it has worked."""

    def __init__(self, principal, name):
        self.principal, self.name = principal, name
        self.acts = [self.send, self.take, self.configure, self.schedule, self.endpoint,
                     self.acknowledge, self.filter_inbox, self.bridge, self.retain, self.debounce,
                     self.connect, self.share, self.leave_will, self.wait]

    def ask(self, *request):
        return self.principal.ask(*request).status == 200

    def send(self, word):
        return self.ask("POST", "/send", {"recipient": f"{self.name}.{word}", "key": word})

    def take(self, word):
        return self.ask("POST", f"/queue/{self.name}.{word}/take", {})

    def configure(self, word):
        return self.ask("PUT", f"/queue/{self.name}.{word}", {"filter": f"{self.name}/#"})

    def schedule(self, word):
        asked = {"name": word, "every": 1}
        return self.ask("PUT", f"/queue/{self.name}.ticks/schedules", asked)

    def endpoint(self, word):
        asked = {"name": f"{self.name}.{word}", "url": URL, "filters": [f"{self.name}/#"]}
        return self.ask("POST", "/endpoints", asked)

    def acknowledge(self, word):
        return self.ask("POST", f"/inbox/{self.name}.{word}/ack", {"seq": 0})

    def filter_inbox(self, word):
        asked = {"seq": 0, "filter": f"{self.name}/{word}"}
        return self.ask("POST", f"/inbox/{self.name}.{word}/cursor", asked)

    def bridge(self, word):
        report = {"engine": "test", "direction": "out", "needed": True}
        return self.ask("PUT", f"/bridges/{self.name}.{word}", report)

    def retain(self, word):
        message = {"topic": f"{self.name}/{word}", "text": "x"}
        return self.ask("POST", "/retained", {"messages": [message]})

    def debounce(self, word):
        message = {"recipient": f"{self.name}.{word}", "job": {"unique": "one", "replace": True}}
        return self.ask("POST", "/send/batch", {"messages": [message] * 2})

    def wait(self, _word):
        job = self.principal.ok("POST", "/send", {"recipient": f"{self.name}.ticks"})
        path = f"/queue/{self.name}.ticks/job?seq={job['seq']}&wait=60"
        self.principal.link().begin("GET", path).close()
        return True

    @contextlib.contextmanager
    def device(self, word, **more):
        node = self.principal.cluster.nodes[sum(word.encode()) % 3]
        client = f"{self.name}-{word}"
        with contextlib.closing(Device(node.port, client, token=self.principal.secret,
                                       lasts=DAY, **more)) as device:
            yield device

    def connect(self, word):
        with self.device(word) as device:
            return device.code == 0 and device.subscribe(f"{self.name}/{word}") == [1]

    def share(self, word):
        with self.device("sharer") as device:
            shared = f"$share/{self.name}/{self.name}/{word}"
            return device.code == 0 and device.subscribe(shared) == [1]

    def leave_will(self, word):
        with self.device("mortal", will=(f"{self.name}/{word}", "gone")) as device:
            return device.code == 0


class GreedyTokenTest(OwningTest):
    options = ("--fault-injection", "--fault-shared-limit", str(LIMIT))

    def player(self, name):
        return Player(self.customer(name, f"consume:$share/{name}/*").at_follower, name)

    def test_a_greedy_token_refuses_nobody_and_leaves_no_trace(self):
        self.root.send("earlier", "earlier")
        before = self.counts()
        greedy, ordinary = self.player("greedy"), self.player("ordinary")
        greedy.schedule("first")

        def play(seed):
            dice = random.Random(seed)
            for number in range(600):
                with contextlib.suppress(OSError):  # two of its devices have one client id
                    dice.choice(greedy.acts)(f"{seed}x{number}")

        def work(word):
            for act in (ordinary.take, ordinary.schedule, ordinary.filter_inbox, ordinary.bridge,
                        ordinary.connect, ordinary.retain, ordinary.send, ordinary.wait):
                self.assertTrue(act(word), act.__name__)
            for path in (f"/queue/ordinary.{word}?forget=true", f"/inbox/ordinary.{word}",
                         f"/bridges/ordinary.{word}", f"/retained?topic=ordinary/{word}",
                         f"/queue/ordinary.ticks/schedules?name={word}"):
                ordinary.principal.ok("DELETE", path)
            self.root.ok("DELETE", f"/mqtt/sessions?id=ordinary-{word}")

        with ThreadPoolExecutor(4) as pool:
            playing = [pool.submit(play, seed) for seed in range(4)]
            for number in range(10**6):
                work(f"w{number}")
                if all(one.done() for one in playing):
                    break
            for one in playing:
                one.result()
        work("last")

        owns = self.owned("greedy")
        for bound, kinds in OWNED.items():
            held = sum(owns.get(kind, 0) for kind in kinds)
            self.assertIn(held, range(LIMIT // 4, LIMIT * 9 // 10 + 1), bound)
        self.assertLessEqual(len(self.counts()["queues"]), LIMIT)
        self.revoke("greedy", "?purge=true")
        self.revoke("ordinary", "?purge=true")
        self.await_counts(before)

    def test_with_a_room_the_sessions_of_the_greedy_token_give_way_and_no_others(self):
        greedy, ordinary = self.player("many"), self.player("few")
        self.root.ok("POST", "/cluster/room", {"bytes": 2**30})
        self.addCleanup(self.root.ok, "DELETE", "/cluster/room")
        self.assertTrue(ordinary.connect("oldest"))
        for number in range(2 * LIMIT):
            with greedy.device(str(number)) as device:  # it is owed nothing
                self.assertEqual(device.code, 0)
        self.assertFalse(all(greedy.connect(f"owed-{number}") for number in range(LIMIT)))
        self.assertEqual(self.owned("few"), {"sessions": 1, "subscriptions": 1})
        self.assertLess(self.owned("many")["sessions"], LIMIT * 9 // 10 + 1)
        self.revoke("many", "?purge=true")
        self.revoke("few", "?purge=true")


class WaitsTest(OwningTest):
    options = ("--max-long-polls", "16")

    def test_the_waits_of_one_token_leave_room_and_end_with_their_connections(self):
        greedy, other = (self.cluster.token(name, "send:q,read:q") for name in ("web", "other"))
        path = f"/queue/q/job?seq={other.send('q', 'one')['seq']}"
        for node in (self.cluster.leading, self.cluster.followers[0]):
            links = [self.held(greedy.at(node).link()).begin("GET", path + "&wait=60")
                     for _ in range(1000)]
            await_that(lambda node=node: greedy.at(node).once("GET", path).status == 503)
            self.assert_status(other.at(node).once("GET", path), 200)
            for link in links:
                link.close()
            await_that(lambda node=node: greedy.at(node).once("GET", path).status == 200,
                       seconds=20)
