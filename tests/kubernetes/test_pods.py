# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods' own commands, through a first start, growth, lost volumes and a restore."""

import http.server
import json
import re
import secrets
import signal
import socket
import threading
import unittest
from urllib.parse import urlsplit

from chart import EXAMPLE, FULL, MANIFEST, RELEASED, objects_in, render
from cluster import PROGRAMS, await_that, environment_in
from own_network import enter_own_network
from pods import RESTORER, Pods, address_of
from processes import run, run_cli

RESTORE = ("--set", "restore.enabled=true")


def setUpModule():
    enter_own_network()


class Case(unittest.TestCase):
    def install(self, objects):
        self.pods = self.enterContext(Pods(objects))
        self.pods.secrets.setdefault(
            self.pods.name, {key: secrets.token_hex(32).encode() for key in ("cluster", "admin")})
        return self.pods

    def begin(self, *numbers):
        self.pods.start_nodes(*numbers)
        self.pods.await_ready()
        self.send("first")

    def get(self, number, path):
        def answer():
            status, text = self.pods.ask(number, "GET", path)
            return status == 200 and json.loads(text)
        return await_that(answer, self.pods.nodes[number].logged)

    def send(self, text, recipient="orders"):
        body = {"recipient": recipient, "payload": text, "msg_id": text}
        await_that(lambda: self.pods.ask(min(self.pods.nodes), "POST", "/send", body)[0] == 200)

    def assert_all_have(self, *texts):
        self.pods.await_ready()
        for number in self.pods.nodes:
            page = self.get(number, "/messages?recipient=orders&consistency=linearizable")
            self.assertEqual([message["payload"] for message in page["messages"]], list(texts))
        await_that(lambda: [member["role"] for member in self.get(0, "/cluster/members")["members"]]
                   == ["voter"] * len(self.pods.nodes))

    def await_log(self, container, text):
        await_that(lambda: text in container.logged(), container.logged)


class Manifest(Case):
    def install(self, objects):
        """Makes the certificates as the head of the manifest says."""
        pods, text = super().install(objects), MANIFEST.read_text()
        run("sh", "-c", f"{PROGRAMS}/" + re.search("dsmsg certs .*", text)[0], cwd=pods.folder,
            env=environment_in(pods.folder))
        pods.secrets["dsmsg-tls"] = {key: (pods.folder / file).read_bytes() for key, file in
                                     re.findall(r"--from-file=(\S+)=(\S+)", text)}
        return pods

    def test_pods_of_1_1_upgrade_grow_and_lose_volumes(self):
        pods = self.install(objects_in(RELEASED.read_text()))
        self.begin(0, 1, 2)
        for use in ("optional", "required"):
            pods.objects = objects_in(
                MANIFEST.read_text().replace("TLS, value: required", f"TLS, value: {use}"))
            for number in (2, 1, 0):
                pods.delete(number)
                pods.start_nodes(number)
                self.assert_all_have("first")

        pods.start_nodes(3, 4)  # kubectl scale
        self.assert_all_have("first")
        self.send("second")
        pods.lose_volumes(0, 4)
        pods.start_nodes(0, 4)
        self.assert_all_have("first", "second")

    def test_two_lost_volumes_wait_for_the_third_which_is_recovered(self):
        pods = self.install(objects_in(MANIFEST.read_text()))
        self.begin(0, 1, 2)
        self.assert_all_have("first")
        self.assertEqual(pods.ask(0, "GET", "/messages", token="")[0], 401)
        pods.kill(2)
        pods.lose_volumes(0, 1)
        pods.start_nodes(0, 1)
        awaited = "Not heard from http://dsmsg-2.dsmsg-nodes:8000, which may have the data"
        self.await_log(pods.nodes[0], awaited)
        self.assertIn(awaited, pods.execute(0, "dsmsg", "status", code=3))

        pods.start_nodes(2)
        await_that(lambda: "dsmsg recover" in self.get(2, "/status")["explain"])
        self.assertEqual([pods.probe(number) for number in range(3)], [False] * 3)
        self.assertEqual([pods.probe(number, "liveness") for number in range(3)], [True] * 3)
        pods.execute(2, "touch", "/var/lib/dsmsg/recover")
        pods.delete(2)
        pods.start_nodes(2)
        self.assert_all_have("first")
        self.assertNotIn("recover", pods.execute(2, "ls", "/var/lib/dsmsg").split())

    def test_the_scaler_of_the_example_sees_the_queue_and_can_only_look(self):
        pods = self.install(objects_in(MANIFEST.read_text()))
        self.begin(0, 1, 2)
        printed = [pods.execute(0, "sh", "-c", f"{command} 2>/dev/null").strip() for command in
                   re.findall(r"dsmsg (?:token|queue) create [^#)\n]*", EXAMPLE.read_text())]
        scaler, worker = printed[-2:]
        pods.secrets["orders"] = {"worker": worker.encode()}
        example = objects_in(EXAMPLE.read_text())
        triggers = example["ScaledObject", "orders-worker"]["spec"]["triggers"]

        def values(number):
            return [json.loads(pods.ask(number, "GET", urlsplit(asked["url"]).path, token=scaler)[1]
                               ).get(asked["valueLocation"])
                    for asked in (trigger["metadata"] for trigger in triggers)]

        self.send("second")
        for number in range(3):
            await_that(lambda: values(number) == [2, 0], lambda: str(values(number)))
        self.assertEqual(pods.ask(0, "POST", "/queue/orders/take", token=scaler)[0], 403)
        self.assertEqual(pods.ask(0, "POST", "/in/orders", "job", token=scaler)[0], 403)
        working = pods.start(example["Deployment", "orders-worker"])
        await_that(lambda: values(0) == [0, 1], working.logged)
        working.send(signal.SIGTERM)
        await_that(lambda: not working.runs())
        self.assertEqual(values(0), [0, 0])
        self.assertEqual(self.get(0, "/queue/orders")["totals"]["done"], 2)


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class Chart(Case):
    def issue_certificate(self):
        """As cert-manager would."""
        spec = self.pods.objects["Certificate", self.pods.name]["spec"]
        run_cli(self.pods.folder, "certs", "tls", ",".join(spec["dnsNames"]))
        files = {"ca.crt": "ca", "tls.crt": self.pods.name, "tls.key": f"{self.pods.name}-key"}
        self.pods.secrets[spec["secretName"]] = {
            key: (self.pods.folder / f"tls/{file}.pem").read_bytes() for key, file in files.items()}

    def assert_scrapes(self):
        (endpoint,) = self.pods.workload("ServiceMonitor")["spec"]["endpoints"]
        token = self.pods.secret(endpoint["authorization"]["credentials"]["key"])
        await_that(lambda: "dsmsg_raft_serving" in self.pods.ask(
            2, "GET", endpoint["path"], token=token, scheme=endpoint["scheme"].upper())[1])
        self.assertEqual(self.pods.ask(0, "POST", "/in/orders", "job", token=token)[0], 403)

    def assert_backs_up_as(self, token):
        job = self.pods.workload("CronJob")
        self.pods.start(job).finish()
        self.assertIn(token, self.pods.start(job, command=["dsmsg", "whoami"]).finish())
        self.pods.start(job, command=["dsmsg", "token", "create", "x", "--allow", "send"]).finish(1)

    def assert_delivers(self, deliverer):
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Receiver))
        server.bodies = []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.pods.execute(0, "dsmsg", "endpoint", "create", "shop", "--filter", "paid",
                          "--url", f"http://127.0.0.1:{server.server_port}/")
        self.send("event", "paid")
        await_that(lambda: server.bodies == [b'"event"'], deliverer.logged)
        deliverer.send(signal.SIGTERM)
        deliverer.finish()

    def test_all_parts_work_over_tls_and_come_back_from_a_backup(self):
        pods = self.install(render(*FULL, release="shop"))
        setup = pods.start(pods.workload("Job", "setup"))
        deliverer = pods.start(pods.workload("Deployment"))  # before its token exists
        self.begin(2, 0, 1)
        self.assertNotIn(pods.secret("observe"), setup.finish())
        self.assertEqual(pods.ask(0, "GET", "/status", scheme="HTTP")[0], 400)
        self.assertIn("--mqtt-urgent=$(DSMSG_ID)/#", pods.nodes[0].arguments())
        for port in (1883, 8883):
            socket.create_connection((address_of(0), port)).close()
        self.assert_delivers(deliverer)
        self.assert_scrapes()
        pods.secrets[pods.name]["observe"] = secrets.token_hex(32).encode() + b"\n"
        pods.start(pods.workload("Job", "setup")).finish()
        pods.secrets[pods.name]["observe"] = pods.secret("observe").strip().encode()
        self.assert_scrapes()

        for text in ("second", "third", "fourth"):
            self.send(text)
            pods.start(pods.workload("CronJob")).finish()
        self.assertEqual(len(list(pods.claim("dsmsg-shop-backups").glob("*.backup"))), 2)

        pods.execute(0, "dsmsg", "token", "create", "leaked", "--allow", "send")
        pods.start(pods.workload("CronJob")).finish()
        former = self.get(0, "/messages")["cluster_id"]

        pods.objects = render(*FULL, *RESTORE, "--set", "restore.file=latest",
                              "--set", "restore.args={--without-token,leaked}", release="shop")
        self.assertIn("Nothing is restored", pods.offer_backup().finish(1))
        pods.lose_volumes(0)
        self.assertIn("Nothing is restored", pods.prepare(0).finish(1))
        pods.lose_volumes(1, 2)
        pods.start_nodes(1)
        fetching = pods.prepare(0)
        self.await_log(fetching, "Waiting for https://dsmsg-shop-2")
        pods.start_nodes(2)
        self.assertEqual([pods.probe(1), pods.probe(2), fetching.runs()], [False, False, True])
        offering = pods.offer_backup()
        fetching.finish()
        self.assertEqual(pods.ask(RESTORER, "GET", "/messages", token="", scheme="HTTPS")[0], 401)
        self.assertEqual(pods.ask(RESTORER, "GET", "/messages", scheme="HTTP")[0], 400)
        pods.start_nodes(0)
        offering.finish()
        self.assertNotIn("leaked", pods.execute(0, "dsmsg", "token", "list"))
        self.assertEqual(
            self.get(0, f"/messages?after=2&cluster_id={former}")["renumbered"]["after"], 2)
        self.assert_all_have("first", "second", "third", "fourth")
        self.assert_scrapes()
        self.assert_backs_up_as("chart-backup")

    def test_backups_work_with_a_secret_of_1_1_and_narrowly_with_a_further_key(self):
        own = ("--set", "replicas=1,backup.enabled=true,secret.existing=dsmsg")
        pods = self.install(render(*own))
        self.begin(0)
        pods.start(pods.workload("Job", "setup")).finish()
        pods.start(pods.workload("CronJob")).finish()
        pods.objects = render(*own, "--set", "backup.tokenKey=backup")
        for _ in range(2):  # the second is as after a restore with a new Secret
            pods.secrets["dsmsg"]["backup"] = secrets.token_hex(32).encode()
            pods.start(pods.workload("Job", "setup")).finish()
            self.assert_backs_up_as("chart-backup")

    def test_tls_is_turned_on_and_off_in_two_passes_each(self):
        quick = ("--set", "stop.drainSeconds=0,tls.certManager=true")
        pods = self.install(render(*quick, "--set", "tls.enabled=false"))
        self.begin(0, 1, 2)
        sent = ["first"]
        optional = "tls.enabled=true,tls.required=false"
        for values, plain in ((optional, 200), ("tls.enabled=true", 400),
                              (optional, 200), ("tls.enabled=false", 200)):
            pods.objects = render(*quick, "--set", values)
            if "dsmsg-tls" not in pods.secrets:
                self.issue_certificate()
            for number in (2, 1, 0):
                pods.delete(number)
                pods.start_nodes(number)
                pods.await_ready()
                sent.append(f"message {len(sent)}")
                self.send(sent[-1])
                self.assert_all_have(*sent)
            self.assertEqual(pods.ask(0, "GET", "/status", scheme="HTTP")[0], plain)

    def test_the_node_checks_the_settings(self):
        pods = self.install(render("--set", "settings.write-timeout=soon"))
        node = pods.start(pods.workload("StatefulSet"), "dsmsg-0")
        self.assertIn('--write-timeout: "soon"', node.finish(2))

    def test_a_restore_without_tls_or_tokens_is_closed_and_outlasts_a_wrong_name(self):
        one = ("--set", "replicas=1,backup.enabled=true,secret.existing=dsmsg,tls.enabled=false")
        pods = self.install(render(*one))
        self.begin(0)
        self.assertEqual(pods.ask(0, "POST", "/in/large", secrets.token_hex(400_000))[0], 200)
        pods.start(pods.workload("CronJob")).finish()
        (file,) = pods.claim("dsmsg-backups").glob("*.backup")
        pods.lose_volumes(0)
        pods.objects = render(*one, *RESTORE, "--set", "restore.file=monday")
        fetching = pods.prepare(0)
        self.assertIn(file.name, pods.offer_backup().finish(1))
        self.assertTrue(fetching.runs())
        pods.objects = render(*one, *RESTORE, "--set", f"restore.file={file.name}")
        offering = pods.offer_backup()
        fetching.finish()
        self.assertEqual(pods.ask(RESTORER, "GET", "/messages", token="", scheme="HTTP")[0], 401)
        pods.start_nodes(0)
        offering.finish()
        self.assert_all_have("first")

    def test_one_replica_is_restored_from_a_file_and_grows(self):
        pods = self.install(render("--set", "replicas=1"))
        self.begin(0)
        self.assertIn("second cluster", pods.prepare(1).finish(1))
        pods.execute(0, "dsmsg", "backup", "/var/lib/dsmsg/copy")
        backup = (pods.claim("data-dsmsg-0") / "copy").read_bytes()
        pods.lose_volumes(0)

        pods.objects = render("--set", "replicas=1", *RESTORE)
        waiting = pods.prepare(0)
        self.await_log(waiting, "Waiting for a backup")
        advised = re.search(r"-c prepare -- (.*) <FILE", waiting.logged())[1].split()
        pods.prepare(0, advised).finish(1, input=backup[:-20])
        waiting.send(signal.SIGTERM)
        waiting.finish(143)
        pods.prepare(0, advised).finish(input=backup)
        pods.start_nodes(0)
        self.assert_all_have("first")
        for replicas in (3, 5):
            pods.objects = render("--set", f"replicas={replicas}")
            pods.start_nodes(replicas - 2, replicas - 1)
            self.assert_all_have("first")
        pods.kill(0)
        pods.start_nodes(0)
        self.assert_all_have("first")
