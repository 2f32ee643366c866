# SPDX-License-Identifier: GPL-3.0-or-later
"""The webhooks and the MQTT clients of an upgrade: at each node a source and a device of Paho."""

import itertools
import threading
from typing import Any

from paho.mqtt import client as paho

from checks import Checks
from cluster import await_that
from contents import deliver_event
from nodes import ADMIN, Node


class Source:
    """Repeats each event until it is acknowledged, and publishes its name at QoS 2 afterwards.

    The device has a lasting session, which subscribes once to what all devices publish.
    """

    def __init__(self, node: Node):
        self.node = node
        self.events: list[str] = []
        self.received: list[str] = []
        self._stops = threading.Event()
        self._published = threading.Semaphore(0)
        subscribed = threading.Event()
        self._device = paho.Client(f"device-{node.name}", clean_session=False)
        self._device.username_pw_set("device", ADMIN)
        self._device.reconnect_delay_set(1, 1)
        self._device.on_message = lambda _, __, got: self.received.append(got.payload.decode())
        self._device.on_publish = lambda *_: self._published.release()
        self._device.on_subscribe = lambda *_: subscribed.set()
        self._device.connect("127.0.0.1", node.port)
        self._device.subscribe("devices/#", qos=2)
        self._device.loop_start()
        await_that(subscribed.is_set, f"the device at {node.name} does not subscribe")
        self.sending = threading.Thread(target=self._send, daemon=True)

    def _send(self) -> None:
        for number in itertools.count():
            event = f"{self.node.name}-{number}"
            await_that(lambda: deliver_event(self.node, event).status == 200)
            self._device.publish(f"devices/{self.node.name}", event, qos=2)
            self.events.append(event)
            # While Paho 1.6 reconnects, it sends a new message before those that it has held.
            await_that(lambda: self._published.acquire(timeout=1), f"{event} is not acknowledged")
            if self._stops.wait(0.2):
                return

    def await_progress(self) -> None:
        before = len(self.events)
        await_that(lambda: set(self.events[before:]) & set(self.received),
                   f"the source at {self.node.name} gets no event through")

    def stop(self) -> None:
        self._stops.set()
        self.sending.join()

    def close(self) -> None:
        self._device.disconnect()


def check_sources(checks: Checks, sources: list[Source], messages: list[Any]) -> None:
    stored = [message["msg_id"] for message in messages if message["recipient"] == "github"]
    for source, reader in itertools.product(sources, sources):
        await_that(lambda: source.events[-1] in reader.received, "a device lacks the last event")
        for what, got in (("stored", stored), (f"read at {reader.node.name}", reader.received)):
            own = [event for event in got if event.startswith(f"{source.node.name}-")]
            checks.expect(own == source.events, source.node, f"each event is {what} once", own)
