# SPDX-License-Identifier: GPL-3.0-or-later
"""An MQTT client that does nothing by itself, so that a test decides on every packet."""

import contextlib
import socket
import struct
import unittest
from typing import NamedTuple

from cluster import TIMEOUT_SECONDS, await_that
from teams import SharedCluster

CONNACK, PUBLISH, PUBACK, PUBREC, PUBREL, PUBCOMP = range(2, 8)
SUBSCRIBE, SUBACK, UNSUBSCRIBE, UNSUBACK, PINGREQ, PINGRESP, DISCONNECT = range(8, 15)
EXPIRY, CONTENT_TYPE, RESPONSE_TOPIC, CORRELATION, SUBSCRIPTION_ID = 2, 3, 8, 9, 11
SESSION_EXPIRY, ASSIGNED_ID, WILL_DELAY, REASON_STRING, RECEIVE_MAX = 17, 18, 24, 31, 33
ALIAS, USER, PACKET_MAX = 35, 38, 39
_WIDTHS = {1: 1, 2: 4, 17: 4, 19: 2, 24: 4, 33: 2, 34: 2, 35: 2, 39: 4}


def sized(text):
    data = text.encode() if isinstance(text, str) else text
    return struct.pack("!H", len(data)) + data


def variable(number):
    return bytes([number & 127 | 128]) + variable(number >> 7) if number > 127 else bytes([number])


def packet(first, body=b""):
    return bytes([first]) + variable(len(body)) + body


def block(properties):
    """Encodes MQTT properties, given as pairs of id and value."""
    out = b""
    for key, value in properties:
        if key in _WIDTHS:
            data = value.to_bytes(_WIDTHS[key], "big")
        elif key == SUBSCRIPTION_ID:
            data = variable(value)
        else:
            data = b"".join(map(sized, value)) if key == USER else sized(value)
        out += bytes([key]) + data
    return variable(len(out)) + out


class Reader:
    def __init__(self, data):
        self.rest = data

    def take(self, count):
        taken, self.rest = self.rest[:count], self.rest[count:]
        return taken

    def number(self, width):
        return int.from_bytes(self.take(width), "big")

    def variable(self):
        digit = self.number(1)
        return digit & 127 | (self.variable() << 7 if digit > 127 else 0)

    def sized(self):
        return self.take(self.number(2))

    def properties(self):
        inner, found = Reader(self.take(self.variable())), []
        while inner.rest:
            key = inner.number(1)
            if key in _WIDTHS:
                found.append((key, inner.number(_WIDTHS[key])))
            elif key == SUBSCRIPTION_ID:
                found.append((key, inner.variable()))
            else:
                found.append(
                    (key, (inner.sized(), inner.sized()) if key == USER else inner.sized())
                )
        return found


class Message(NamedTuple):
    topic: str
    payload: bytes
    qos: int
    retain: bool
    again: bool
    id: int
    properties: list


class Device:
    """`will` is topic, payload, and optionally the delay; it is retained. `lasts`: seconds."""

    def __init__(
        self,
        port,
        name="",
        *,
        version=5,
        lasts=0,
        clean=None,
        token="",
        user="user",
        will=None,
        keep_alive=0,
        properties=(),
    ):
        self.version = version
        self.socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file = self.socket.makefile("rb")
        self.early = []  # packets that came while another was awaited
        self.last_id = 0
        flags = (2 if (not lasts if clean is None else clean) else 0) | (0xC0 if token else 0)
        rest = sized(name)
        if will:
            flags |= 0x2C
            rest += self.block([(WILL_DELAY, delay) for delay in will[2:]])
            rest += sized(will[0]) + sized(will[1])
        rest += sized(user) + sized(token) if token else b""
        head = sized("MQTT") + struct.pack("!BBH", version, flags, keep_alive)
        try:
            self.write(
                packet(0x10, head + self.block([(SESSION_EXPIRY, lasts), *properties]) + rest)
            )
            answer = self.expect(CONNACK)
        except OSError:
            self.close()
            raise
        self.resumed, self.code = bool(answer.number(1)), answer.number(1)
        self.terms = dict(answer.properties()) if version == 5 else {}

    def block(self, properties):
        return block(properties) if self.version == 5 else b""

    def write(self, data):
        self.socket.sendall(data)

    def close(self):
        self.file.close()
        self.socket.close()

    def leave(self):
        """Sends DISCONNECT, and waits until the node has closed the connection."""
        self.write(packet(DISCONNECT << 4))
        self.file.read()
        self.close()

    def _exactly(self, count):
        if len(data := self.file.read(count)) < count:
            raise ConnectionError("the node has closed")
        return data

    def read(self):
        """The first byte of the next packet, and its body."""
        first, digit = self._exactly(2)
        length, shift = digit & 127, 7
        while digit > 127:
            digit = self._exactly(1)[0]
            length, shift = length | (digit & 127) << shift, shift + 7
        return first, Reader(self._exactly(length))

    def _next_of(self, kind):
        for place, (first, _) in enumerate(self.early):
            if first >> 4 == kind:
                return self.early.pop(place)
        while (read := self.read())[0] >> 4 != kind:
            self.early.append(read)
        return read

    def expect(self, kind):
        return self._next_of(kind)[1]

    def reason(self, kind):
        """The reason code of the next acknowledgement of that kind."""
        answer = self.expect(kind)
        answer.number(2)
        return answer.number(1)

    def ack(self, kind, packet_id):
        self.write(packet(kind << 4 | (2 if kind == PUBREL else 0), struct.pack("!H", packet_id)))

    def next_id(self):
        self.last_id = self.last_id % 65535 + 1
        return self.last_id

    def publish_packet(self, topic, payload, qos=0, retain=False, properties=(), again=None):
        """`again`: the packet id of an earlier one."""
        number = struct.pack("!H", again or self.next_id()) if qos else b""
        data = payload.encode() if isinstance(payload, str) else payload
        return packet(
            0x30 | (8 if again else 0) | qos << 1 | retain,
            sized(topic) + number + self.block(properties) + data,
        )

    def publish(self, topic, payload, qos=1, **more):
        """Returns the reason code, when the exchange is complete."""
        self.write(self.publish_packet(topic, payload, qos, **more))
        code = self.reason(PUBACK if qos == 1 else PUBREC) if qos else 0
        if qos == 2 and code == 0:
            self.ack(PUBREL, self.last_id)
            code = self.reason(PUBCOMP)
        return code

    def subscribe(self, *filters, options=1, properties=()):
        entries = b"".join(sized(one) + bytes([options]) for one in filters)
        self.write(
            packet(0x82, struct.pack("!H", self.next_id()) + self.block(properties) + entries)
        )
        return list(self.expect(SUBACK).rest[-len(filters):])

    def unsubscribe(self, one):
        self.write(packet(0xA2, struct.pack("!H", self.next_id()) + self.block(()) + sized(one)))
        return self.expect(UNSUBACK).rest[-1]

    def parsed(self, first, body):
        topic, qos = body.sized().decode(), first >> 1 & 3
        number = body.number(2) if qos else 0
        properties = body.properties() if self.version == 5 else []
        return Message(topic, body.rest, qos, bool(first & 1), bool(first & 8), number, properties)

    def message(self, acknowledges=True):
        message = self.parsed(*self._next_of(PUBLISH))
        if acknowledges and message.qos:
            self.ack(PUBACK if message.qos == 1 else PUBREC, message.id)
        if acknowledges and message.qos == 2:
            self.ack(PUBCOMP, self.expect(PUBREL).number(2))
        return message

    def payloads_until(self, end=b"end"):
        """The payloads before `end`, whose arrival shows that no other is coming."""
        return list(iter(lambda: self.message().payload, end))

    def ping(self):
        self.write(packet(PINGREQ << 4))
        self.expect(PINGRESP)


class MqttTest(unittest.TestCase):
    """The tests of a class share one open cluster, so each uses names of its own."""

    options = ()

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(SharedCluster(*cls.options))
        cls.cluster.find_leader()
        cls.root = cls.cluster.root

    def attempt(self, node, *name, **more):
        device = Device(self.cluster.nodes[node].port, *name, **more)
        self.addCleanup(device.close)
        return device

    def device(self, node, *name, **more):
        """A connected client. Retries while the node is not ready."""

        def answered():
            with contextlib.suppress(ConnectionError):
                return self.attempt(node, *name, **more)
            return None

        device = await_that(answered)
        self.assertEqual(device.code, 0, device.terms)
        return device

    def stored(self, topic):
        return [one["payload"] for one in self.root.messages(recipient=topic)]

    def metric(self, name, node=0):
        lines = self.root.at(node).ask("GET", "/metrics").text.splitlines()
        return float(next(line for line in lines if line.startswith(name + " ")).split()[-1])
