# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures a fleet that logs in at once, and unstored QoS 0 beside Mosquitto. Not a test.

usage: DSMSG_PROGRAMS=build/release/bin python3 tests/bench/devices.py [logins] [unstored]
"""

import base64
import hashlib
import resource
import socket
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / folder) for folder in ("support/python", "teams", "mqtt")]

from migration import mosquitto  # noqa: E402
from ports import free_port  # noqa: E402
from teams import SharedCluster  # noqa: E402
from wire import Device, packet, sized  # noqa: E402

USUAL_ELECTIONS = ("300", "600")


def add_users(cluster, count, rounds):
    """The users share one hash to save time here. A node still checks each user by itself."""
    parts = (b"salt", hashlib.pbkdf2_hmac("sha512", b"pw", b"salt", rounds))
    stored = f"$7${rounds}$" + "$".join(base64.b64encode(part).decode() for part in parts)
    for first in range(0, count, 1000):
        cluster.root.ok("POST", "/mqtt/users", {"users": [
            {"name": f"d{number}", "password_hash": stored, "allow": ["publish:dev/%u/#"]}
            for number in range(first, first + 1000)]})
    cluster.await_everywhere()


def seconds_to_log_in(cluster, count):
    begun, links = time.monotonic(), []
    for number in range(count):
        name = sized(f"d{number}")
        links.append(socket.create_connection(("127.0.0.1", cluster.nodes[number % 3].port)))
        links[-1].sendall(packet(0x10, sized("MQTT") + b"\4\xc0\0\0" + name + name + sized("pw")))
    if any(link.recv(4)[3:] != b"\0" for link in links):
        sys.exit("a device was refused")
    seconds = time.monotonic() - begun
    for link in links:
        link.close()
    return seconds


def term_of(cluster):
    return cluster.root.ok("GET", "/status")["consensus"]["current_term"]


def logins():
    for rounds in (101, 10_000):
        for count in (1000, 10_000):
            with SharedCluster(election_ms=USUAL_ELECTIONS) as cluster:
                cluster.close_to_strangers()
                add_users(cluster, count, rounds)
                term = term_of(cluster)
                first, again = (seconds_to_log_in(cluster, count) for _ in range(2))
                print(f"{count} devices, {rounds} rounds: {first:.1f} s, again {again:.1f} s;",
                      term_of(cluster) - term, "elections", flush=True)


def rate(ports):
    """Three publishers, each with a subscriber at the next port, and 5000 messages in flight."""
    devices = [Device(ports[number % len(ports)], version=4) for number in (0, 1, 1, 2, 2, 0)]

    def pump(number):
        writer, reader = devices[2 * number:2 * number + 2]
        reader.subscribe(f"tele/{number}", options=0)
        burst, count = writer.publish_packet(f"tele/{number}", bytes(128)) * 1000, 0
        writer.write(burst * 4)
        begun = time.monotonic()
        while time.monotonic() < begun + 3:
            writer.write(burst)
            if reader.file.read(len(burst)) != burst:
                sys.exit("a subscriber got something else")
            count += 1000
        seconds = time.monotonic() - begun
        reader.file.read(len(burst) * 4)
        return count / seconds

    with ThreadPoolExecutor(3) as threads:
        total = sum(threads.map(pump, range(3)))
    for device in devices:
        device.leave()
    return total


def unstored():
    with SharedCluster(election_ms=USUAL_ELECTIONS) as cluster:
        cluster.find_leader()
        cluster.root.ok("POST", "/cluster/retention", {"filter": "tele/#", "unstored": True})
        port, settings = free_port(), cluster.folder / "mosquitto.conf"
        settings.write_text(f"listener {port} 127.0.0.1\nallow_anonymous true\n"
                            "max_queued_messages 0\nlog_type error\n")
        with mosquitto(cluster.folder, port):
            rates = [(rate([one.port for one in cluster.nodes]), rate([port])) for _ in "123"]
        for name, figures in zip(("dsmsg", "Mosquitto"), zip(*rates, strict=True), strict=True):
            print(f"{name}: {statistics.median(figures):.0f} messages a second")


if __name__ == "__main__":
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    for work in (logins, unstored):
        if work.__name__ in sys.argv or len(sys.argv) == 1:
            work()
