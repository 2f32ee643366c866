# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes, the command and the concerns of the room."""

import json
import shlex

from cluster import await_that
from links import Json
from room import MIB, PAYLOAD, RoomTest


class Shown(RoomTest):
    def concern(self, kind: str) -> Json:
        """Empty if the leader does not list it."""
        concerns = self.root.ok("GET", "/concerns")["concerns"]
        return next((one for one in concerns if one["kind"] == kind), {})

    def follow(self, concern: Json) -> None:
        """Runs the command at the end of its advice, and awaits the end of the concern."""
        command, *words = shlex.split(concern["advice"].rpartition(": dsmsg ")[2])
        self.dsmsg(command, "--yes", *words)
        await_that(lambda: not self.concern(concern["kind"]), lambda: str(self.report()))


class WithoutRoom(Shown):
    options = ("--room", "none")

    def tearDown(self) -> None:
        self.dsmsg("room", "none")
        self.assertIsNone(self.report()["room"])

    def test_accounts_are_shown_and_a_preview_changes_nothing(self) -> None:
        for number in range(100):
            self.root.send("camera", f"picture-{number}", payload=PAYLOAD)
        self.dsmsg("queue", "purge", "camera", "--yes")
        await_that(lambda: self.report()["largest"][0]["needed"] == 0)
        preview = json.loads(self.dsmsg("room", "1M", "--dry-run", "--json"))
        self.assertGreater(preview["largest"][0]["removes"], MIB // 2)
        self.assertIn("this room removes nothing", self.dsmsg("room", "1G", "--dry-run"))
        self.assertIn("this room removes nothing", self.dsmsg("room", "set", "1G", "--dry-run"))
        for command in "room", "room show", "status":
            self.assertRegex(self.dsmsg(*command.split()), r"room: none.*\naccount.*\ncamera +100 ")

        observer = self.cluster.token("observer", "observe").at_follower
        reader = self.cluster.token("reader", "observe,read:camera").at_follower
        for principal, name in (observer, None), (reader, "camera"):
            self.assertEqual(principal.ok("GET", "/cluster/room")["largest"][0]["name"], name)
        self.assert_status(observer.ask("POST", "/cluster/room", {"bytes": MIB}), 403)

    def test_a_wrong_size_leaves_the_room_alone(self) -> None:
        for size in "20M", "20m", "20MB", "20Mi", "20.0 MiB", "20971520":
            self.assertIn("20.0 MiB", self.dsmsg("room", size, "--yes"))
        for words in "20", "0", "nan", "1G 2G", "--dry-run", "none --dry-run":
            self.root.dsmsg("room", *words.split(), code=2)
        for size in None, 0, MIB - 1, "1G":
            self.assert_status(self.root.ask("POST", "/cluster/room", {"bytes": size}), 400)
        self.assert_status(self.root.ask("POST", "/cluster/room?preview=true", {"bytes": MIB}), 400)
        self.assertEqual(self.report()["room"], 20 * MIB)

    def test_a_disk_that_is_too_small_names_a_room_that_fits(self) -> None:
        self.dsmsg("room", "set", "1000T")
        self.follow(await_that(lambda: self.concern("small_disk")))

    def test_the_loss_of_a_paused_endpoint_is_a_concern_until_it_resumes(self) -> None:
        endpoint = {"name": "shop", "url": "https://shop.example", "filters": ["orders"]}
        self.root.ok("POST", "/endpoints", endpoint)
        self.dsmsg("endpoint", "pause", "shop")
        self.root.send("orders", "order-1", ttl=1)
        lost = await_that(lambda: self.concern("lost_events"))
        self.assertEqual((lost["name"], lost["count"]), ("shop", 1))
        self.dsmsg("endpoint", "resume", "shop")
        await_that(lambda: not self.concern("lost_events"))


class Holders(Shown):
    def await_held_by(self, name: str) -> Json:
        def held() -> Json:
            concern = self.concern("held_room")
            return concern if concern.get("name") == name else {}

        self.send_until_refused(name)
        await_that(lambda: self.concern("full_room"))
        return await_that(held, lambda: str(self.report()))

    def tearDown(self) -> None:
        await_that(lambda: not self.concern("full_room"))

    def test_the_advice_releases_a_queue_whatever_its_name(self) -> None:
        name = "-anna's mail"
        self.dsmsg("queue", "create", "--", name)
        held = self.await_held_by(name)
        self.assertIn("the room is full, and senders are refused", self.dsmsg("status"))
        self.assertRegex(self.root.ask("GET", "/metrics").text, "dsmsg_room_refused_accounts 1\n")
        self.follow(held)

    def test_the_advice_releases_an_inbox(self) -> None:
        self.root.ok("POST", "/inbox/bob/ack", {"seq": self.root.send("bob", "first")["seq"]})
        self.follow(self.await_held_by("bob"))

    def test_a_recipient_without_consumer_is_named_only_to_its_readers(self) -> None:
        observer = self.cluster.token("observer", "observe")
        held = self.await_held_by("zebra")
        for path in "/concerns", "/metrics", "/cluster/room":
            self.assertNotIn("zebra", observer.ask("GET", path).text)
        self.follow(held)

    def test_the_advice_releases_the_events_of_a_hook(self) -> None:
        hook = {"name": "git", "from": "gitlab", "to": "pushes", "secret": "a-long-shared-secret"}
        self.root.ok("POST", "/cluster/hooks", hook)
        for number in range(80):
            answer = self.root.once("POST", "/hooks/git", {"number": number, "text": PAYLOAD},
                                    headers={"X-Gitlab-Token": hook["secret"]})
            self.assert_status(answer, 200)
        await_that(lambda: self.concern("held_room").get("name") == "pushes")
        self.follow(self.concern("held_room"))


class Ids(Shown):
    def test_ids_are_a_concern_long_before_they_fill_the_room(self) -> None:
        self.root.ok("POST", "/cluster/retention", {"max_messages": 1})
        for _ in range(5):
            self.root.send_many("ticks", 2000)
            await_that(lambda: self.root.ok("GET", "/status")["kept"]["messages"] < 100)
        concern = await_that(lambda: self.concern("ids_in_room"))
        self.assertFalse(self.concern("full_room"))
        self.follow(concern | {"advice": concern["advice"].replace("DURATION", "1s")})
