# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the rows about sending and reading."""

import json
import re
import timeit
from collections.abc import Callable

from relay import answer
from scene import Scene
from working import ODD_JSON, STOP_SECONDS

WORDS = [str(number) for number in range(200)]
ALL_TOGETHER = " ".join(WORDS)


def travel_together(scene: Scene) -> None:
    scene.relay.delay = 0.2
    scene.assertEqual(scene.send(ALL_TOGETHER), ["stored"] * len(WORDS))
    scene.assertCountEqual(scene.payloads(), WORDS)
    scene.assertLessEqual(len(scene.relay.requests("POST /send")), len(WORDS) / 10)


def keep_their_order(scene: Scene) -> None:
    scene.relay.go_down()
    scene.start("send", 30, ALL_TOGETHER)
    scene.until(lambda: len(scene.relay.requests("POST /send")) >= 2)
    scene.relay.recover()
    scene.assert_ends()
    scene.assertEqual(scene.payloads(), WORDS)


def lone_one_waits_for_nothing(scene: Scene) -> None:
    """A busy machine makes every request slow, so plain requests are the measure."""
    scene.assertEqual(scene.send(*WORDS[:40]), ["stored"] * 40)
    plain = timeit.repeat(lambda: scene.add_json("0"), number=1, repeat=10)
    scene.assertLess(min(scene.seconds()), 0.1 + 2 * max(plain))


def too_large_is_413(scene: Scene) -> None:
    outcomes = scene.send("a b large c")
    scene.assertEqual(outcomes, ["stored", "stored", "refused-413", "stored"])
    scene.assertCountEqual(scene.payloads(), ["a", "b", "c"])


def no_room_for_a_request(scene: Scene) -> None:
    refusal = {"status": "error", "code": "no_room", "reason": "full", "outcome": "rejected"}
    scene.relay.intercept = lambda data: b'"hog"' in data and answer(507, json.dumps(refusal))
    scene.assertEqual(scene.send("a b hog c"), ["stored", "stored", "refused-507", "stored"])
    scene.assertCountEqual(scene.payloads(), ["a", "b", "c"])


def no_room_for_a_message(scene: Scene) -> None:
    """The relay answers as a node whose room refuses the payload "hog"."""
    def judge(data: bytes) -> bytes | None:
        words = re.findall(rb'"payload": ?"(\w+)"', data)
        if b"hog" not in words:
            return None
        refused.extend(word for word in words if word == b"hog")
        results = [no if word == b"hog" else {"status": "ok", "seq": 1} for word in words]
        body = {"results": results} if b'"messages"' in data else no
        return answer(507 if set(words) == {b"hog"} else 200, json.dumps(body))

    no = {"status": "error", "reason_code": "no_room", "reason": "full", "outcome": "rejected"}
    refused: list[bytes] = []
    scene.relay.intercept = judge
    outcomes = scene.send("a b hog c", "hog hog hog")
    scene.assertEqual(outcomes, ["stored", "stored", "refused-507", "stored", *["refused-507"] * 3])
    scene.assertEqual(len(refused), 4)


def only_a_handler_sends_from_a_job(scene: Scene) -> None:
    scene.call("unique")
    scene.assertEqual(scene.relay.requests("from_job"), [])
    scene.add("sends")
    scene.work()
    scene.until(lambda: scene.stored(".next"))
    scene.assertTrue(scene.relay.requests('POST /send.*"from_job": ?true'))


def hung_node_costs_once(scene: Scene) -> None:
    hung = scene.new_relay()
    hung.hang()
    scene.nodes.insert(0, hung.url)
    scene.assertEqual(scene.send("a", "b", "c", timeout=3), ["stored"] * 3)
    scene.assertEqual(hung.requests('POST /send.*"payload": ?"[bc]"'), [])


def no_send_goes_to_another_cluster(scene: Scene) -> None:
    other, _ = scene.add_other_cluster()
    refusal = {"status": "error", "reason": "no leader", "outcome": "rejected"}
    scene.relay.intercept = lambda data: b'"second"' in data and answer(503, json.dumps(refusal))
    scene.assertEqual(scene.send("first", "second", timeout=5), ["stored", "unavailable"])
    scene.assertEqual(other.request("GET", "/messages")["messages"], [])


def no_job_comes_from_another_cluster(scene: Scene) -> None:
    other, relay = scene.add_other_cluster()
    foreign = other.send("a", scene.name)
    scene.add("a")
    scene.work()
    scene.until_settled(1)
    scene.relay.go_down()
    scene.until(lambda: len(relay.requests("/take ")) >= 2)
    scene.relay.recover()
    scene.add("b")
    scene.until_settled(2)
    job = other.queue(scene.name).job(foreign)
    scene.assertEqual((job.state, job.attempts), ("ready", 0))


def end_on_time(scene: Scene) -> None:
    scene.relay.hang()
    scene.assertEqual(scene.send(ALL_TOGETHER, timeout=1), ["unavailable"] * len(WORDS))
    scene.assertLess(max(scene.seconds()), 3)


def close_drains(scene: Scene) -> None:
    scene.relay.hang()
    scene.start("send", 30, "a b c")
    scene.until(lambda: scene.relay.requests("POST /send"))
    scene.terminate()
    scene.assertEqual(scene.payloads(), [])
    scene.assertNotIn("is closed", scene.log())
    scene.relay.recover()
    scene.assert_ends(STOP_SECONDS)
    scene.assertIn("is closed", scene.log())
    scene.assertCountEqual(scene.payloads(), ["a", "b", "c"])


def close_ends_in_an_outage(scene: Scene) -> None:
    scene.relay.hang()
    scene.start("send", 600, "a b c")
    scene.until(lambda: scene.relay.requests("POST /send"))
    scene.terminate()
    scene.assert_ends(STOP_SECONDS)
    scene.assertEqual(scene.outcomes(), ["unavailable"] * 3)


def is_stored_as(word: str, body: str) -> Callable[[Scene], None]:
    def check(scene: Scene) -> None:
        scene.assertEqual(scene.send(word), ["stored"])
        scene.assertEqual(scene.bodies(), [body.encode()])

    return check


def is_never_sent(word: str) -> Callable[[Scene], None]:
    def check(scene: Scene) -> None:
        scene.assertEqual(scene.send(word), ["invalid"])
        scene.assertEqual(scene.relay.requests("POST /send"), [])

    return check


def inbox_acknowledges_in_batches(scene: Scene) -> None:
    last = scene.add(*WORDS)[-1]
    scene.relay.delay = 0.05
    scene.start("read")
    scene.until(lambda: scene.client.request("GET", f"/inbox/{scene.name}")["cursor"] >= last)
    scene.assertEqual(len(scene.events()), len(WORDS))
    scene.assertLessEqual(len(scene.relay.requests("/ack ")), len(WORDS) / 10)


def inbox_survives_odd_payloads(scene: Scene) -> None:
    seqs = [scene.add_json(text) for text in (*ODD_JSON, '"last"')]
    scene.start("read")
    scene.until(lambda: f"read {seqs[-1]}" in scene.events())
    scene.assertEqual(scene.events(), [f"read {seq}" for seq in seqs])


def reader_stops_in_an_outage(scene: Scene) -> None:
    scene.add("a")
    scene.start("read")
    scene.until(scene.events)
    scene.relay.hang()
    scene.terminate()
    scene.assert_ends(STOP_SECONDS)
