# SPDX-License-Identifier: GPL-3.0-or-later
"""A program administers webhook endpoints. The tests take the deliverer's place."""

from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

from cluster import await_that
from dsmsg import Refused
from remote import new
from rows import Rows

URL = "https://shop.example/hooks"
ODD = "a+b &c=d#é%1/?"
ANSWER = {"status": 200, "duration": 0.25, "body": "text"}


class TestEndpoints(Rows):
    def deliver(self, status=200):
        path = "/queue/$endpoints/"
        (job,) = await_that(lambda: self.messages("POST", path + "take", body={"wait": 1}))
        result = {"lease": job.lease, "do": "done" if status == 200 else "dead",
                  "answer": ANSWER | {"status": status}}
        self.client.request("POST", path + "settle", body={"results": [result]})
        return job

    def row_an_endpoint_is_set_up_tested_and_removed(self):
        shop, hour = self.client.endpoint("shop"), self.either(timedelta(hours=1), 3600)
        self.client.send(1, "a")
        first = shop.create(
            *self.either((URL, {"a"}), (new("URL", URL), "a")), disable_after=hour,
            headers=self.either({"x-a": "1"}, new("Map", [["x-a", "1"]])),
            **self.either({"from_first": True}, {"from": "first"}))
        self.assertEqual(shop.secret(), first)
        self.assert_refused(409, shop.create, URL, "b")
        second = shop.rotate(overlap=hour)
        self.assertRegex(second, r"\Awhsec_[A-Za-z0-9+/]{43}=\Z")
        told = self.deliver().endpoint
        self.assertEqual((told["secrets"], told["headers"]), ([second, first], {"x-a": "1"}))
        for given, filters in ("b/#", ["b/#"]), (["b", "c"], ["b", "c"]):
            settings = shop.configure(filters=given)
            self.assertEqual((settings["filters"], settings["disable_after"]), (filters, 3600))
        for call, state in (shop.pause, "paused"), (shop.resume, "active"):
            call()
            self.assertEqual(shop.status().state, state)
        event = shop.test({"n": 1})
        self.assertEqual(self.deliver().payload, {"n": 1})
        attempts = shop.attempts(**self.either({"seq": event}, event))
        self.assertEqual([one.answer for one in attempts], [ANSWER])
        shop.test()
        shop.remove()
        self.assert_refused(404, shop.status)

    def row_attempts_are_listed_and_events_sent_again(self):
        shop = self.client.endpoint("shop")
        shop.create(URL, ["orders/#"])
        for number, msg_id, status in (1, 17, 200), (2, ODD, 500):
            self.client.send(number, f"orders/{number}", msg_id=msg_id)
            self.deliver(status)
        self.assertEqual([one.msg_id for one in shop.attempts()], [ODD, "17"])
        self.assertEqual([one.msg_id for one in shop.attempts(failed=True)], [ODD])
        self.assertEqual([(one.topic, one.answer) for one in shop.attempts(ODD)],
                         [("orders/2", ANSWER | {"status": 500})])
        self.assertRaises(Refused, shop.replay)
        self.assertRaises(TypeError, shop.replay, since=0, faild=True)
        self.assertEqual((shop.replay(failed=True), self.deliver().payload), (1, 2))
        self.assertEqual((shop.replay(17), self.deliver().payload), (1, 1))
        self.assertEqual(shop.replay(since=datetime.now() - timedelta(hours=1)), 2)

    def row_the_list_goes_through_all_pages(self):
        names = [f"acme.{number:03}" for number in range(201)]
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda name: self.client.endpoint(name).create(URL, "b"), [*names, "b"]))
        self.assertEqual([one.name for one in self.client.endpoints(prefix="acme.")], names)
