# SPDX-License-Identifier: GPL-3.0-or-later
"""Tokens are changed and rotated on the command line, and running programs follow."""

import re
import signal
import stat
from threading import Thread

from closed import ClosedTest
from cluster import await_that

from dsmsg import Client


class TestRotation(ClosedTest):
    def test_fields_are_set_changed_and_shown(self) -> None:
        self.token("shop", "send", "--id-space", "eu", "--rate", "100", "--queues", "20")
        self.assertRegex(self.dsmsg("token list").stdout, "shop .* eu +rate 100, queues 20 +send")
        self.dsmsg("token change shop --rate 0 --connections 9 --subscriptions 5 --allow read:a")
        self.assertEqual(
            self.dsmsg("whoami", by="shop").stdout.splitlines(),
            ["shop", "allow    read:a", "expires  never", "id space eu",
             "limits   connections 9, subscriptions 5, queues 20"],
        )
        self.assertIsNone(self.json("token change shop --id-space", "")["id_space"])
        for wrong in ("change shop", "rotate shop --allow send", "create a --allow send --rate 0"):
            self.dsmsg("token " + wrong, code=2)

    def test_the_file_is_replaced_and_both_secrets_work_during_the_overlap(self) -> None:
        self.token("shop", "send")
        previous = self.text("shop.token")
        (self.folder / "shop.token").chmod(0o640)
        (self.folder / "link").symlink_to("shop.token")
        said = self.json("token rotate shop --out link")
        self.assertNotIn("token", said)
        self.assertNotEqual(self.text("shop.token"), previous)
        self.assertEqual(stat.S_IMODE((self.folder / "shop.token").stat().st_mode), 0o640)
        self.assertTrue(self.is_valid(previous) and self.is_valid(self.text("shop.token")))
        self.assertIn("overlap ends", self.dsmsg("token list").stdout)
        self.dsmsg("token change shop --overlap 0")
        self.assertFalse(self.is_valid(previous))
        self.assertTrue(self.is_valid(self.dsmsg("token rotate shop").stdout))

    def test_a_secret_can_be_given_and_is_not_printed(self) -> None:
        first, second = "1" * 32, "2" * 64
        (self.folder / "given").write_text(f"\ufeff{first}\r\n")
        create = "token create shop --allow send --secret-file"
        self.assertIn("32", self.dsmsg(create, "-", given="short", code=1).stderr)
        self.assertIn("missing", self.dsmsg(create, "missing", code=2).stderr)
        self.assertIn("--out", self.dsmsg(create, "given", "--out", "copy", code=2).stderr)
        self.assertEqual(self.dsmsg(create, "given").stdout, "")
        self.assertTrue(self.is_valid(first))
        rotated = self.dsmsg("token rotate shop --overlap 0 --json --secret-file -", given=second)
        self.assertNotIn(second, rotated.stdout + rotated.stderr)
        self.assertEqual([self.is_valid(first), self.is_valid(second)], [False, True])

    def test_an_administrator_does_not_lock_itself_out(self) -> None:
        self.token("shop", "send")
        previous = self.text("root.token")
        self.dsmsg("token rotate shop --out root.token", code=2)
        self.dsmsg("token rotate nobody --out nobody.token", code=1)
        self.dsmsg("token rotate root --out missing/root.token", code=1)
        self.assertEqual(self.text("root.token"), previous)
        self.dsmsg("token rotate root --out root.token --overlap 0")
        self.dsmsg("whoami")
        self.assertFalse(self.is_valid(previous))
        self.assertEqual(list(self.folder.glob("*.new")), [])

    def test_a_rotation_whose_answer_was_lost_is_resumed(self) -> None:
        previous, chosen = self.text("root.token"), "dsmsg_" + "n" * 43
        (self.folder / "root.token.new").write_text(chosen)
        self.root.request("POST", "/tokens/root/rotate", {"token": chosen})
        self.dsmsg("token rotate root --out root.token")
        self.assertEqual(self.text("root.token"), chosen)
        self.assertTrue(self.is_valid(chosen) and self.is_valid(previous))

    def test_running_commands_follow_their_token_file(self) -> None:
        self.token("shop", "consume:orders,observe")
        commands = {
            "inbox": "inbox orders -f",
            "work": "work orders --exec cat",
            "tail": "tail -f --recipient orders",
            "watch": "watch --json --every 0.2",
        }
        running = [
            self.start("dsmsg", *line.split(), "--token-file", "shop.token", log=name)
            for name, line in commands.items()
        ]

        def all_show(text: str) -> None:
            seq = self.root.send(text, "orders").seq
            await_that(lambda: all(text in self.text(name) for name in ("inbox", "work", "tail")))
            watched = r'"committed_seq":(\d+)'
            await_that(lambda: any(int(n) >= seq for n in re.findall(watched, self.text("watch"))))

        all_show("before")
        self.dsmsg("token rotate shop --out shop.token --overlap 0")
        all_show("after")
        self.assertNotIn("HTTP 401", self.text("watch"))
        for process in running:
            process.send_signal(signal.SIGTERM)
            self.assertIn(process.wait(10), (0, 130))

    def test_a_python_reader_follows_its_token_file(self) -> None:
        self.token("shop", "read:orders")
        shown: list[str] = []
        payloads: list[str] = []

        def read_token() -> str:
            shown.append(self.text("shop.token"))
            return shown[-1]

        messages = Client(self.url, token=read_token).subscribe("orders")
        reader = Thread(target=lambda: payloads.append(next(messages).payload), daemon=True)
        reader.start()
        await_that(lambda: len(shown) > 1)
        self.dsmsg("token rotate shop --out shop.token --overlap 0")
        self.root.send("after", "orders")
        reader.join(20)
        self.assertEqual(payloads, ["after"])

    def test_a_worker_without_the_right_to_send_its_output_fails_the_attempt(self) -> None:
        for name, allow in {"one": "as:*", "other": "send:parcels"}.items():
            self.root.queue(name).configure(attempts=1)
            for id in "ab":
                self.root.send(1, name, msg_id=name + id)
            self.token(name + "-packer", f"consume:{name},{allow}")
            line = f"work {name} --exec cat --send-output parcels --jobs 2 --drain"
            self.assertIn("403", self.dsmsg(line, by=name + "-packer").stderr)
            jobs = [self.root.queue(name).job(name + id) for id in "ab"]
            self.assertEqual([(job.state, job.attempts) for job in jobs], [("dead", 1)] * 2)
