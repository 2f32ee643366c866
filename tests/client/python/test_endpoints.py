# SPDX-License-Identifier: GPL-3.0-or-later
"""Python and `dsmsg endpoint` administer endpoints. The command uses every call of the C++ client's
EndpointAdmin. The tests take the deliverer's place."""

import asyncio
import json
import re
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from closed import ClosedTest
from cluster import await_that
from dsmsg import AsyncClient, Draft

URL = "https://shop.example/hooks"
ODD = "a+b &c=d#é%1"
SECRET = r"\Awhsec_[A-Za-z0-9+/]{43}=\n?\Z"


class TestEndpoints(ClosedTest):
    def setUp(self) -> None:
        super().setUp()
        self.shop = self.root.endpoint("shop")

    def take(self) -> Any:
        asked = {"max": 100, "wait": 1}
        return await_that(
            lambda: self.root.request("POST", "/queue/$endpoints/take", asked)["messages"])

    def deliver(self, status: int = 200, body: str = "thanks") -> Any:
        jobs = self.take()
        result = {"do": "done" if status == 200 else "dead",
                  "answer": {"status": status, "duration": 0.25, "body": body}}
        results = [{"lease": job["lease"]} | result for job in jobs]
        self.root.request("POST", "/queue/$endpoints/settle", {"results": results})
        return jobs

    def one_success_and_one_failure(self, body: str) -> None:
        self.shop.create(URL, "orders/#")
        self.root.send(1, "orders/1", msg_id=17)
        self.deliver()
        self.root.send(2, "orders/2", msg_id=ODD)
        self.deliver(500, body)

    def lines(self, line: str, *more: str) -> list[Any]:
        return [json.loads(one) for one in self.dsmsg(line, *more, "--json").stdout.splitlines()]

    def test_asyncio(self) -> None:
        async def use() -> None:
            async with AsyncClient(self.url, token=self.text("root.token").strip()) as client:
                shop = client.endpoint("shop")
                self.assertEqual(await shop.create(URL, "a"), await shop.secret())
                seq = await shop.test({"n": 1})
                self.assertEqual(self.deliver()[0]["payload"], {"n": 1})
                self.assertEqual([one.outcome async for one in shop.attempts(seq=seq)], ["done"])
                self.assertEqual([one.name async for one in client.endpoints()], ["shop"])

        asyncio.run(use())

    def test_lists_go_to_their_end_or_say_that_they_are_cut(self) -> None:
        self.assertEqual(self.dsmsg("endpoint list").stdout, "no endpoints\n")
        names = [f"acme.{number:03}" for number in range(201)]
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda name: self.root.endpoint(name).create(URL, "b"), names))
        self.shop.create(URL, "a", concurrency=100)
        self.assertEqual([one["name"] for one in self.lines("endpoint list acme.")], names)
        waiting = len(self.root.send_many(Draft(number, "a") for number in range(120)))
        while waiting:
            waiting -= len(self.deliver())
        seqs = [one.seq for one in self.shop.attempts()]
        self.assertEqual(len(set(seqs)), 120)
        [more] = re.findall(r"--after \S+", self.dsmsg("endpoint attempts shop --limit 90").stderr)
        self.assertEqual([one["seq"] for one in self.lines(f"endpoint attempts shop {more}")],
                         seqs[90:])

    def test_the_command_sets_an_endpoint_up(self) -> None:
        self.root.send(1, "a,b")
        created = self.dsmsg(
            f"endpoint create shop --url {URL} --filter a,b --filter c/+ -H x-a:1 --header x-b=2 "
            "--pass-headers ce-*,trace --rate 100/5m --concurrency 3 --attempts 4 --backoff 5,2h "
            "--on-dead hold --keep-done 7d --disable-after never --from-first --pause")
        self.assertEqual(re.findall(r'"(.*)" is one filter', created.stderr), ["a,b"])
        first = created.stdout
        self.assertEqual(self.dsmsg("endpoint secret shop").stdout, first)
        shown = re.sub(" +", " ", self.dsmsg("endpoint show shop").stdout).splitlines()
        self.assertEqual({
            "filters a,b, c/+", "headers x-a, x-b", "pass headers ce-*, trace", "rate 100/5m",
            "concurrency 3", "attempts 4", "backoff 5s,2h", "on dead hold", "keep done 7d",
            "disable after never", "state paused"} - set(shown), set())
        second = self.dsmsg("endpoint rotate shop --overlap 1h").stdout
        self.assertRegex(second, SECRET)
        self.dsmsg("endpoint resume shop")
        told = self.deliver()[0]["endpoint"]
        self.assertEqual(told["secrets"], [second.strip(), first.strip()])
        self.assertEqual(told["headers"], {"x-a": "1", "x-b": "2"})
        self.assertEqual(self.json("endpoint change shop --header {}")["header_names"], [])
        own = self.dsmsg("endpoint rotate shop --secret-file -", given=first)
        self.assertNotIn("whsec_", own.stdout + own.stderr)
        self.assertEqual(self.shop.secret(), first.strip())
        self.dsmsg("endpoint pause shop")
        self.root.send(2, "c/1")
        self.assertRegex(self.dsmsg("endpoint list").stdout, r"shop +paused +1 +0 +1 +200 +https")
        self.dsmsg("endpoint change shop --filter d", code=1)
        self.dsmsg("endpoint change shop --filter d --drop-unmatched")
        self.dsmsg("endpoint remove shop --yes")
        self.dsmsg("endpoint show shop", code=1)

    def test_the_command_shows_attempts_harmlessly_and_replays(self) -> None:
        self.one_success_and_one_failure("\x1b[2J\r\n\x9b" + "x" * 400)
        _, failed, done = self.dsmsg("endpoint attempts shop").stdout.splitlines()
        self.assertRegex(failed, r"orders/2 +dead +1 +250 ms +500 +\\u001b\[2J \\u009bx+\[…\]$")
        self.assertRegex(done, r"^\d{4}-.* 200 +thanks$")
        self.assertEqual(self.json("endpoint attempts shop", ODD),
                         self.json("endpoint attempts shop --failed"))
        for which in "--failed", ODD, f"--seq={next(self.shop.attempts()).seq}":
            self.assertIn("1 event ", self.dsmsg("endpoint replay shop", which).stdout)
            self.assertEqual(self.deliver()[0]["payload"], 2)
        self.assertEqual(self.json("endpoint replay shop --since 2h --until 1h")["replayed"], 0)
        self.assertEqual(self.json("endpoint replay shop --since 2h")["replayed"], 2)

    def test_a_test_event_shows_the_answer_or_why_there_is_none(self) -> None:
        self.shop.create(URL, "a")
        for status, code in (200, 0), (500, 1):
            with ThreadPoolExecutor() as pool:
                jobs = pool.submit(self.deliver, status)
                said = self.dsmsg("endpoint test shop 12345678901234567891 --wait 30", code=code)
            self.assertRegex(said.stdout, f"status +{status}\nduration +250 ms\nanswer +thanks")
            self.assertEqual(jobs.result()[0]["payload"], 12345678901234567891)
        self.assertIn("JSON", self.dsmsg("endpoint test shop hello", code=1).stderr)
        hurried = "endpoint test shop --wait 0.1"
        self.assertIn("no deliverer", self.dsmsg(hurried, code=3).stderr)
        self.take()
        self.assertIn("not answered yet", self.dsmsg(hurried, code=3).stderr)
        self.shop.pause()
        self.assertIn("resume", self.dsmsg(hurried, code=1).stderr)

    def test_the_id_that_is_shown_finds_an_event_of_another_id_space(self) -> None:
        self.shop.create(URL, "a")
        self.token("team", "send", "--id-space", "blue").send(1, "a", msg_id="k")
        self.deliver()
        self.assertIn(" @blue/k ", self.dsmsg("endpoint attempts shop").stdout)
        self.assertEqual(self.json("endpoint replay shop @blue/k")["replayed"], 1)

    def test_a_customer_sees_only_its_own(self) -> None:
        self.shop.create(URL, "a")
        self.token("acme", "endpoint:acme.*,subscribe:acme/#")
        self.dsmsg(f"endpoint create acme.1 --url {URL} --filter a", by="acme", code=1)
        self.dsmsg(f"endpoint create acme.1 --url {URL} --filter acme/+", by="acme")
        self.assertEqual(self.json("endpoint list", by="acme")["name"], "acme.1")
        self.dsmsg("endpoint test acme.1 --wait 0.1", by="acme", code=3)
        self.dsmsg("endpoint secret shop", by="acme", code=1)

    def test_wrong_usage(self) -> None:
        for words, complaint in {
            "": "action", "show": "action", "create a --filter b": "--url", "change a": "say what",
            "pause a --rate 1": "not for pause", "replay a": "name one",
            "replay a b --failed": "name one", "replay a --until 1h": "--since",
            "attempts a b --seq 1": "alone", "change a -H b:1 -H B:2": "twice",
            "rotate a --secret-file none": "--secret-file", "replay a --since then": "--since",
        }.items():
            with self.subTest(words):
                self.assertIn(complaint, self.dsmsg(f"endpoint {words}", code=2).stderr)
