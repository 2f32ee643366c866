# SPDX-License-Identifier: GPL-3.0-or-later
"""The administrator and the applications of dsmsg-torture --day, which runs main.py ROLE."""

import signal
import sys
import time

import devices
import journal
import orders
import scene
from cluster import await_that
from scene import dsmsg
from sources import SECRET

RIGHTS = {
    "auditor": "administer",  # the first token must be an administrator's
    "worker": "consume:orders,send:shop/*",
    "device": "send:devices/*",
    "dashboard": "read:devices/*,read:devices",
    "clerk": "send:journal,consume:journal",
}
KEEP_DONE = "10s"
DRAIN_SECONDS = 120


def create_token(name, rights):
    dsmsg("token", "create", name, "--allow", rights, "--out", f"{name}.token")


def prepare():
    """Uses only what release 1.1 has."""
    for name, rights in RIGHTS.items():
        create_token(name, rights)
    (scene.FOLDER / "webhook.secret").write_text(SECRET)
    for kind in orders.KINDS:
        dsmsg("hook", "create", kind, "--from", kind, "--secret-file", "webhook.secret",
              "--to", "orders", "--key-from", "body:lane")
    dsmsg("queue", "orders", "--attempts", 0, "--backoff", 0.5, "--lease", 5,
          "--keep-done", KEEP_DONE)
    dsmsg("retention", "--forget-ids-after", "2m")
    dsmsg("retention", "--filter", "devices/#", "--max-messages", 2 * scene.WINDOW * scene.SENDERS)
    dsmsg("retention", "--recipient", "journal", "--max-messages", 10 * journal.BACKED_UP)
    dsmsg("retention", "--recipient", "dsmsg.audit", "--max-messages", 100)


def open_endpoint():
    """The endpoint also gets all that the workers have sent before the upgrade was complete."""
    url = scene.FOLDER / "receiver.url"
    await_that(lambda: url.exists() and url.read_text(), "the receiver does not listen")
    dsmsg("endpoint", "create", "shop", "--url", url.read_text(), "--filter", "shop/+/paid",
          "--from-first", "--secret-file", "webhook.secret", "--attempts", 100,
          "--backoff", 0.5, "--keep-done", KEEP_DONE)
    create_token("deliverer", "deliver,consume:deliverer")
    (scene.FOLDER / "deliverer.toml").write_text(f"""
        nodes = "{scene.NODES}"
        ca = "ca.pem"
        token-file = "deliverer.token"
        [deliverer]
        to = "endpoints"
        allow-networks = "127.0.0.1/32"
        ca = "ca.pem"
        """)


def traffic(backup_interval):
    """Sends until SIGTERM, and then waits for all that is in flight."""
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    orders.receive()
    scene.spawn(devices.watch)
    scene.spawn(journal.read)
    senders = [scene.spawn(journal.write), scene.spawn(journal.back_up, float(backup_interval))]
    for index in range(scene.SENDERS):
        senders.append(scene.spawn(orders.Source(index).send_events))
        senders.append(scene.spawn(devices.publish, index))
    signal.sigwait([signal.SIGTERM])
    scene.stopping.set()
    end = time.monotonic() + DRAIN_SECONDS
    for sender in senders:
        sender.join(end - time.monotonic())
        if sender.is_alive():
            scene.find(f"liveness: {sender.name} gets no acknowledgement from the healed cluster")
    flows = (orders.flow, devices.flow, journal.flow)
    while time.monotonic() < end and not all(flow.is_drained() for flow in flows):
        time.sleep(0.1)


if __name__ == "__main__":
    roles = {"prepare": prepare, "open-endpoint": open_endpoint, "traffic": traffic,
             "worker": orders.work}
    roles[sys.argv[1]](*sys.argv[2:])
