# SPDX-License-Identifier: GPL-3.0-or-later
"""What a cluster gives out as a secret, and what it keeps of one."""

import base64
import hashlib

from teams import TeamsTest


class SecretsTest(TeamsTest):
    def test_a_secret_has_256_random_bits(self) -> None:
        ever_set = ever_clear = 0
        for number in range(40):
            asked = {"name": f"random{number}", "allow": ["observe"]}
            secret = self.cluster.root.ok("POST", "/tokens", asked)["token"]
            bits = int.from_bytes(base64.urlsafe_b64decode(secret.removeprefix("dsmsg_") + "="))
            ever_set |= bits
            ever_clear |= ~bits
        self.assertEqual((ever_set, ever_clear & ever_set), (2**256 - 1, 2**256 - 1))

    def test_no_secret_is_on_disk_or_in_a_backup(self) -> None:
        first = self.cluster.team("shop").secret
        second = self.cluster.root.ok("POST", "/tokens/shop/rotate", {})["token"]
        self.cluster.await_everywhere()
        folder = self.cluster.folder
        self.dsmsg("backup", "backup")

        stored = b"".join(path.read_bytes() for path in folder.rglob("*") if path.is_file())
        for secret in first.encode(), second.encode():
            self.assertIn(hashlib.sha256(secret).digest(), (folder / "backup").read_bytes())
            self.assertFalse(secret in stored, "a file has the secret")
