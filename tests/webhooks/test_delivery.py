# SPDX-License-Identifier: GPL-3.0-or-later
"""dsmsg-bridge delivers a queue to a receiver."""

import email.utils
import ssl
import subprocess
import threading
import time

from cluster import PATIENCE_SECONDS, await_that
from ports import free_port
from receiver import Bridge, Receiver
from sources import OTHER_SECRET, SECRET, standard_signature
from teams import TeamsTest


def signature(secret, one):
    return standard_signature(secret, one.id, one.headers["webhook-timestamp"], one.body)


class DeliveryTest(TeamsTest):
    def bridge(self, queue, url, *lines, **settings):
        self.root.ok("PUT", f"/queue/{queue}", {"backoff": [0.1], **settings})
        return Bridge(self, self.cluster.token(queue, f"consume:{queue}"), queue, url, *lines)

    def dead(self, queue, count=1):
        def jobs():
            found = self.root.ok("GET", f"/queue/{queue}/jobs?state=dead")["jobs"]
            return found if len(found) == count else None

        return {job["msg_id"]: job for job in await_that(jobs)}

    def report(self, name):
        return next(
            (one for one in self.root.ok("GET", "/bridges")["bridges"] if one["name"] == name), {}
        )

    def gate(self):
        gate = threading.Event()
        self.addCleanup(gate.set)
        return gate

    def test_a_request_is_signed_and_has_only_what_the_file_allows(self):
        receiver = Receiver(self)
        url = receiver.url.replace("//", "//ann:p%40ss@") + "?code=1"
        self.bridge("signed", url, 'headers = "X-Event, ce-*, host, webhook-*, content-*"').start()
        headers = {
            "x-event": "a\r\nEvil: ü",
            "ce-type": ["a", "b"],
            "other": "1",
            "host": "elsewhere",
            "webhook-id": "forged",
            "content-length": "1",
            "ce-a b": "1",
        }
        self.root.send("signed", "a.b ü\n", payload={"n": 1}, headers=headers, key="k")
        self.root.once(
            "POST", "/in/signed?msg_id=bytes&key=k", b"\xff\0", headers={"Content-Type": "a/b"}
        )
        self.root.send("signed", "1", id_space="team", key="k")
        await_that(lambda: len(receiver.received) == 3)
        first, second, _ = receiver.received
        self.assertEqual(receiver.ids, ["a%2Eb%20%C3%BC%0A", "bytes", "@team/1"])
        self.assertEqual((first.path, first.body), ("/events?code=1", b'{"n": 1}'))
        self.assertEqual((second.headers["Content-Type"], second.body), ("a/b", b"\xff\0"))
        self.assertEqual(
            [
                first.headers[name]
                for name in ("x-event", "ce-type", "other", "evil", "host", "authorization")
            ],
            [
                "a%0D%0AEvil: %C3%BC",
                "a, b",
                None,
                None,
                f"127.0.0.1:{receiver.server_port}",
                "Basic YW5uOnBAc3M=",
            ],
        )
        for one in receiver.received:
            self.assertEqual(one.headers["webhook-signature"], signature(SECRET, one))
        await_that(
            lambda: (
                {"moved": 3, "lag": 0, "works": True, "seq": None}.items()
                <= self.report("signed").items()
            )
        )

    def test_failures_are_repeated_in_the_order_of_their_key_until_they_are_dead(self):
        elsewhere = Receiver(self)
        answers = {
            "gone": (410, {}),
            "moved": (307, {"Location": elsewhere.url}),
            "broken": (500, {}),
            "locked": (401, {"WWW-Authenticate": 'Basic realm="r"'}),
        }
        receiver = Receiver(self, lambda one: answers.get(one.id, (200, {})))
        for job in (*answers, "last"):
            self.root.send("failing", job, key="k")
        self.bridge("failing", receiver.url, attempts=2).start()
        await_that(lambda: "last" in receiver.ids)
        self.assertEqual(
            receiver.ids, ["gone", *["moved"] * 2, *["broken"] * 2, *["locked"] * 2, "last"]
        )
        dead = self.dead("failing", 4)
        self.assertEqual(dead["broken"]["reason"], "127.0.0.1 answered 500: not now")
        self.assertIn("no redirect is followed", dead["moved"]["reason"])
        self.assertEqual(elsewhere.received, [])

    def test_retry_after_holds_back_all_jobs(self):
        for queue, wish in (
            ("seconds", lambda: "2"),
            ("date", lambda: email.utils.formatdate(time.time() + 3, usegmt=True)),
        ):
            answers = iter([(429, {"Retry-After": wish})])

            def answer(_):
                status, headers = next(answers, (200, {}))
                return status, {name: text() for name, text in headers.items()}

            receiver = Receiver(self, answer)
            for job in ("first", "second"):
                self.root.send(queue, f"{queue}-{job}")
            self.bridge(queue, receiver.url, "at-once = 1").start()
            await_that(lambda: len(receiver.received) == 3)
            self.assertGreaterEqual(receiver.received[1].at - receiver.received[0].at, 1.9)

    def test_a_silent_receiver_meets_the_deadline_and_holds_up_no_other_request(self):
        gate = self.gate()
        receiver = Receiver(self, lambda _: (gate.wait(PATIENCE_SECONDS) and 200, {}))
        self.root.send_many("silent", 20)
        self.bridge("silent", receiver.url, "timeout = 2", "at-once = 20", attempts=1).start()
        for job in self.dead("silent", 20).values():
            self.assertIn("within 2 s", job["reason"])
        self.assertEqual(len(set(receiver.ids)), 20)

    def test_an_absent_receiver_is_the_trouble_of_the_bridge_and_its_url_is_not_shown(self):
        self.root.send("absent", "waits")
        bridge = self.bridge(
            "absent", f"http://u:hidden@127.0.0.1:{free_port()}/hidden", attempts=0
        ).start()
        await_that(
            lambda: self.report("absent").get("trouble") and self.report("absent")["lag"] == 1
        )
        self.assertIn("refused", self.report("absent")["trouble"])
        self.assertNotIn("hidden", str(self.report("absent")) + bridge.log.read_text())

    def test_the_trouble_stays_while_its_job_is_dead(self):
        self.root.send("unreached", "dies")
        self.bridge("unreached", f"http://127.0.0.1:{free_port()}/", attempts=1).start()
        self.dead("unreached")
        await_that(
            lambda: self.report("unreached").get("trouble") and self.report("unreached")["lag"] == 0
        )
        self.root.ok("DELETE", "/queue/unreached?only=dead")
        await_that(lambda: not self.report("unreached").get("trouble"))

    def test_a_stop_gives_a_job_back_without_an_attempt(self):
        gate = self.gate()
        receiver = Receiver(self, lambda _: (gate.wait(PATIENCE_SECONDS) and 200, {}))
        self.root.send("stopped", "under-way")
        bridge = self.bridge("stopped", receiver.url, attempts=1, lease=3600).start()
        await_that(lambda: receiver.received)
        bridge.process.terminate()
        self.assertEqual(bridge.process.wait(10), 0)
        self.assertEqual(self.root.take("stopped")[0]["attempt"], 1)

    def test_the_secret_is_created_and_rotated_in_its_file(self):
        receiver = Receiver(self)
        bridge = self.bridge("secret", receiver.url)
        bridge.secret_file.unlink()
        bridge.start()
        await_that(lambda: "--create" in (self.report("secret").get("trouble") or ""))
        created = bridge.run("--create")
        self.assertEqual(created.returncode, 0)
        self.assertRegex(created.stdout, r"has a new secret\. Give it to the receiver\n$")
        self.assertEqual(bridge.secret_file.stat().st_mode & 0o777, 0o600)
        made = bridge.secret_file.read_text().strip()
        bridge.run("--create")

        def signs_with(*secrets):
            count = len(receiver.received)
            self.root.send("secret", f"secret-{count}")
            last = await_that(lambda: receiver.received[count:])[0]
            return last.headers["webhook-signature"].split() == [
                signature(s, last) for s in secrets
            ]

        self.assertTrue(signs_with(made))
        bridge.secret_file.write_text(f"{OTHER_SECRET}\n{made}\n")
        await_that(lambda: signs_with(OTHER_SECRET, made))

    def test_a_token_without_the_right_is_told_so_and_goes_on_with_it(self):
        receiver = Receiver(self)
        self.root.send("barred", "late-right")
        bridge = Bridge(
            self, self.cluster.token("barred", "observe"), "barred", receiver.url
        ).start()
        await_that(lambda: "consume:barred" in bridge.log.read_text())
        self.cluster.change("barred", allow=["consume:barred"])
        await_that(lambda: receiver.ids == ["late-right"])

    def test_a_certificate_needs_its_authority(self):
        pem = f"{self.cluster.folder}/receiver.pem"
        subprocess.run(
            [
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=r",
                "-addext",
                "subjectAltName=IP:127.0.0.1",
                "-keyout",
                pem + ".key",
                "-out",
                pem,
            ],
            check=True,
            capture_output=True,
        )
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem, pem + ".key")
        receiver = Receiver(self, tls=tls)
        for queue, lines in (("distrusted", ()), ("trusted", (f'ca = "{pem}"',))):
            self.root.send(queue, queue)
            self.bridge(queue, receiver.url, *lines, attempts=1).start()
        self.assertIn("self-signed", self.dead("distrusted")["distrusted"]["reason"])
        await_that(lambda: receiver.ids == ["trusted"])

    def test_mistakes_in_the_file_are_named(self):
        for url, line, words in (
            ("ftp://a", "", "url must be"),
            ("http://a", "at-once = 0", "from 1 to 256"),
            ("http://a", 'timeout = "5s"', "whole number"),
            ("http://a", 'proxy = "a"', "proxy must be"),
            ("http://a", "needed = true", "no setting needed"),
        ):
            done = Bridge(self, self.root, "wrong", url, line).run()
            self.assertEqual(done.returncode, 2)
            self.assertIn(words, done.stderr)
