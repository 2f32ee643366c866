# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore and a recovery say which tokens are valid again, and leave out those that are named."""

import os
import shutil

from closed import ClosedTest


class TestRestoredTokens(ClosedTest):
    def setUp(self) -> None:
        super().setUp()
        self.token("leaked", "send,read")
        self.token("shop", "send:orders").send(1, "orders")
        self.dsmsg("backup night.backup")
        self.restore = f"restore night.backup --data-dir new --id n0 --url {self.url}"
        self.recover = f"recover new --url {self.url} --i-accept-loss"

    def start_from_new(self, *options: str) -> None:
        self.node.data = self.folder / "new"
        self.node.start_and_wait(*options)

    def test_a_restore_names_a_revoked_token_and_can_leave_it_out(self) -> None:
        self.dsmsg("token revoke leaked")
        self.node.terminate()
        self.assertRegex(self.dsmsg(self.restore, by="").stdout, "(?s)valid again.*leaked +never")
        shutil.rmtree(self.folder / "new")
        mistyped = self.dsmsg(self.restore, "--without-token", "leakd", by="", code=1)
        self.assertIn("leakd", mistyped.stderr)
        self.assertEqual(list(self.folder.glob("new*")), [])
        self.assert_leaves_out_one(self.restore)

    def test_a_restore_names_a_previous_secret(self) -> None:
        self.dsmsg("token change shop --id-space shop --rate 100")
        self.dsmsg("token rotate leaked --out leaked.token")
        refusal = self.dsmsg("token rotate shop --out leaked.token", code=2)
        self.assertIn("has the token leaked", refusal.stderr)
        (self.folder / "night.backup").unlink()
        self.dsmsg("backup night.backup")
        self.node.terminate()
        self.assertIn("previous secret of leaked is valid", self.dsmsg(self.restore, by="").stdout)

    def test_a_recovery_can_leave_a_token_out(self) -> None:
        self.node.kill()  # the state may lack the last entries of the log
        self.node.data.rename(self.folder / "new")
        self.assertRegex(self.dsmsg(self.recover, by="").stdout, "(?s)valid again.*leaked +never")
        self.assert_leaves_out_one(self.recover)

    def test_a_restore_without_tokens_is_locked(self) -> None:
        self.node.terminate()
        self.assert_is_locked_after(self.restore, "--without-tokens")

    def test_a_recovery_without_the_last_administrator_is_locked(self) -> None:
        self.node.terminate()
        self.node.data.rename(self.folder / "new")
        self.assert_is_locked_after(self.recover, "--without-token", "root")
        self.assertTrue(self.is_valid(self.text("shop.token")))

    def assert_leaves_out_one(self, command: str) -> None:
        said = self.json(command, "--without-token", "leaked", by="")
        self.assertEqual([token["name"] for token in said["tokens"]], ["root", "shop"])
        self.assertEqual(said["tokens_left_out"], ["leaked"])
        self.assertEqual((said["open"], said["lock"]), (False, None))
        self.dsmsg("verify new", by="")
        (self.folder / "secret").write_text(os.urandom(24).hex())
        secret = "--cluster-secret-file", "secret"
        self.start_from_new(*secret)
        joined = self.start_node("n1", "--join", self.url, *secret).url
        for url in (self.url, joined):
            self.assertTrue(self.is_valid(self.text("shop.token"), url))
            self.assertFalse(self.is_valid(self.text("leaked.token"), url))

    def assert_is_locked_after(self, command: str, *options: str) -> None:
        """Also checks that the advice which the command prints restores access."""
        said = self.dsmsg(command, *options, by="").stdout
        self.start_from_new()
        self.assertIn("401", self.dsmsg("messages", by="", code=1).stderr)
        self.assertFalse(self.is_valid(self.text("root.token")))
        self.node.terminate()
        (self.folder / "first.token").write_text(os.urandom(24).hex())
        self.start_from_new("--admin-token-file", "first.token")
        advice = [line for line in said.splitlines() if line.startswith("  dsmsg token")]
        self.assertEqual(len(advice), 2)
        for line in advice:
            self.dsmsg(line.removeprefix("  dsmsg "), by="")
        self.assertNotIn("locked", self.dsmsg("token list", by="new-root").stdout)
        self.assertIn("orders", self.dsmsg("messages --recipient orders", by="new-root").stdout)
