# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks and MQTT users that release 1.2 made with its defaults keep working, and raise concerns.

The archive is the directory of one node. It has the token TOKEN, the GitHub hooks `builds` and
`pushes`, and the users `lamp` (publish:home/%u/#), `old` (subscribe:#) and `sly` (publish:%c/#),
whose password is "pass".
"""

import contextlib
import shutil
import tempfile
import unittest

from cluster import Node, await_that
from dsmsg import Client, Refused
from mqtt.wire import Device

ITS_ADDRESS = "http://127.0.0.1:21812"  # as its log has it; a node that is alone never dials it
TOKEN = "the-token-of-the-undecided-sample"


class Undecided(unittest.TestCase):
    def setUp(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        shutil.unpack_archive("undecided-in-1.2.tar.gz", folder)
        self.node = self.enterContext(Node(folder, "a", "--advertise", ITS_ADDRESS, token=TOKEN))
        self.node.start_and_wait()
        self.client = self.enterContext(Client(self.node.url, TOKEN))
        self.client.send(0, "ready")

    def concerns(self, kind: str, field: str) -> list[str]:
        found = self.client.request("GET", "/concerns")["concerns"]
        return [one[field] for one in found if one["kind"] == kind]

    def change_user(self, name: str, **terms: object) -> None:
        self.client.request("POST", "/mqtt/users", {"users": [{"name": name, **terms}]})

    def test_a_hook_stays_open_until_somebody_decides(self) -> None:
        self.client.request("PUT", "/cluster/hooks/builds", {"key_from": "body:ref"})
        self.assertEqual(self.concerns("forgeable_hook", "name"), ["builds", "pushes"])
        self.client.send(1, "pushes")
        self.client.request("PUT", "/cluster/hooks/pushes", {"exclusive": True})
        self.client.request("PUT", "/cluster/hooks/builds", {"exclusive": False})
        self.node.terminate()
        self.node.start_and_wait()
        self.client.send(2, "builds")
        self.assertRaises(Refused, self.client.send, 3, "pushes")
        self.assertEqual(self.concerns("forgeable_hook", "name"), [])

    def test_a_user_keeps_its_reach_until_somebody_decides(self) -> None:
        self.change_user("old", allow=["subscribe:#", "publish:#"])
        self.change_user("lamp", allow=["subscribe:#"])
        self.assertEqual(self.concerns("far_reaching_users", "reason"), ["such as 'old', 'sly'"])
        users = self.client.request("GET", "/mqtt/users")["users"]
        self.assertEqual([user["reach"] for user in users], ["mqtt", None, None])
        with contextlib.closing(Device(self.node.port, user="old", token="pass")) as device:
            device.subscribe("#")
            self.client.send(1, "mail")
            self.assertEqual(device.message().topic, "mail")
        self.change_user("old", reach="all")
        self.change_user("sly", reach="mqtt")
        await_that(lambda: not self.concerns("far_reaching_users", "reason"))
