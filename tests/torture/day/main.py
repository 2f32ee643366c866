# SPDX-License-Identifier: GPL-3.0-or-later
"""The administrator and the applications of dsmsg-torture --day, which runs main.py ROLE."""

import contextlib
import signal
import sys
import threading
import time

import billing
import concerns
import devices
import journal
import neighbours
import orders
import scene
import troubles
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
#: A cluster that is left alone removes messages only for its room.
KEEP_DONE = () if scene.IS_ALONE else ("--keep-done", "10s")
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
    dsmsg("queue", "orders", "--attempts", 0, "--backoff", 0.5, "--lease", 5, *KEEP_DONE)
    (prepare_neighbours if scene.IS_ALONE else prepare_retention)()


def prepare_neighbours():
    create_token("accountant", billing.RIGHTS)
    create_token("acme", neighbours.RIGHTS)
    neighbours.work_off_reports()  # its worker has run once, so the queue exists


def prepare_retention():
    for rule in (("--forget-ids-after", "2m"),
                 ("--filter", "devices/#", "--max-messages", 2 * scene.WINDOW * scene.SENDERS),
                 ("--recipient", "journal", "--max-messages", 10 * journal.BACKED_UP),
                 ("--recipient", "dsmsg.audit", "--max-messages", 100)):
        dsmsg("retention", *rule, "--yes")


def open_endpoint():
    """The endpoint also gets all that the workers have sent before the upgrade was complete."""
    url = scene.FOLDER / "receiver.url"
    await_that(lambda: url.exists() and url.read_text(), "the receiver does not listen")
    dsmsg("endpoint", "create", "shop", "--url", url.read_text(), "--filter", "shop/+/paid",
          "--from-first", "--secret-file", "webhook.secret", "--attempts", 100,
          "--backoff", 0.5, *KEEP_DONE)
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


@contextlib.contextmanager
def careless_neighbours():
    """They begin when the endpoint works. The end of the block waits for the last round."""
    await_that((scene.FOLDER / "deliverer.log").exists, "the deliverer has not started")
    consumer = troubles.Consumer()
    consumer.start()
    scene.spawn(troubles.explain_backlogs)
    scene.spawn(concerns.watch)
    scene.spawn(neighbours.film)
    scene.spawn(neighbours.subscribe_and_forget)
    writer = scene.spawn(billing.write)
    try:
        await_that(lambda: billing.flow.last_acknowledged and billing.is_drained())
        is_over = threading.Event()
        rounds = scene.spawn(troubles.play, consumer, is_over)
        yield
        is_over.set()
        rounds.join()
        scene.stopping.set()
        writer.join()
        await_that(billing.is_drained, "the inbox billing is not drained")
    finally:
        consumer.kill()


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
    with careless_neighbours() if scene.IS_ALONE else contextlib.nullcontext():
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
             "worker": orders.work, "billing": billing.read}
    roles[sys.argv[1]](*sys.argv[2:])
