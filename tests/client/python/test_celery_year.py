# SPDX-License-Identifier: GPL-3.0-or-later
"""A year's worth of workers, replies, events, results and revocations piles nothing up."""

import test_celery_outcomes
from cluster import all_messages, await_that
from dsmsg import Draft
from relay import Relay

DAYS = 365
# Each day a new worker declares its queues, answers a ping and sends an event. A monitor listens.
YEAR = f"""
    from kombu import Consumer
    for day in range({DAYS}):
        with app.connection() as link:
            channel = link.default_channel
            node = app.control.mailbox.Node(f"w{{day}}@test", channel=channel)
            pings = []
            node.handlers["ping"] = lambda state: pings.append(day) or "pong"
            node.listen()
            events = app.events.Receiver(channel).queue
            # Events are sent in the background, so yesterday's may still come.
            Consumer(channel, [events], on_message=lambda event: event.ack()).consume()
            app.control.mailbox(link)._broadcast("ping", reply=True, timeout=0, channel=channel)
            while not pings:
                link.drain_events(timeout=30)
            app.events.Dispatcher(link, channel=channel).send("worker-heartbeat")
    True
"""


class TestYear(test_celery_outcomes.WatchedCeleryTest):
    def test_what_stays_of_replies_events_and_bindings_does_not_grow(self):
        for is_durable in (False, True):
            self.settings = {"control_queue_durable": is_durable, "event_queue_durable": is_durable,
                             "control_queue_exclusive": False, "event_queue_exclusive": False}
            self.evaluate(YEAR)
        stored = list(all_messages(lambda path: self.client.request("GET", path)))
        own = [one for one in stored if one["recipient"].startswith(self.namespace)]
        lasting = [one["recipient"] for one in own if one.get("ttl", float("inf")) > 300]
        self.assertGreater(len(own), 6 * DAYS - 10)
        self.assertEqual(lasting, [f"{self.namespace}.bindings/celery.pidbox/%/%"])
        self.assertEqual(list(self.client.queues(self.namespace)), [])

    def test_a_worker_reads_no_more_at_its_start(self):
        relay = Relay(self.cluster.nodes[0].port)
        self.addCleanup(relay.close)
        self.url = f"dsmsg://127.0.0.1:{relay.port}/{self.namespace}"

        def pages_for_a_start():
            before = len(relay.requests(r"^GET /messages\S*(revoked|results)"))
            worker = self.start_worker("--without-mingle")
            runs = len(self.runs())
            self.evaluate("echo.delay(1).id")
            await_that(lambda: len(self.runs()) > runs)
            self.kill(worker)
            return len(relay.requests(r"^GET /messages\S*(revoked|results)")) - before

        at_first = pages_for_a_start()
        self.client.send_many(
            Draft(None, f"{self.namespace}.{kind}/{number}", ttl=400 * 86400)
            for number in range(100 * DAYS) for kind in ("revoked", "results"))
        self.assertLessEqual(pages_for_a_start(), at_first + 1)
