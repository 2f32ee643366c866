# SPDX-License-Identifier: GPL-3.0-or-later
"""dsmsg backup DIR --keep N, and the right that suffices for it."""

import fcntl
import json
import os
import re
import time
import unittest
import urllib.request
from pathlib import Path

from cluster import PROGRAMS, Cluster, await_that, environment_in
from processes import run, run_cli


class Backups(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(size=1))
        self.cluster.leader()
        self.folder = self.cluster.folder / "kept"
        self.folder.mkdir()

    def cli(self, *words, **how):
        return run_cli(self.cluster.folder, *words, **{"nodes": self.cluster.addresses} | how)

    def back_up(self, keep, *more, **how):
        return self.cli("backup", self.folder, "--keep", keep, *more, **how)

    def numbers(self):
        return sorted(int(file.name.split("-")[1]) for file in self.folder.iterdir())

    def test_the_newest_stay(self):
        for _ in range(3):
            self.cli("send", "--to", "a", "text")
            told = json.loads(self.back_up(2, "--json").stdout)
        self.assertEqual(self.numbers(), [2, 3])
        self.assertRegex(told["file"], r"/dsmsg-000003-\d{8}T\d{6}Z\.backup$")
        self.assertIn("3 messages", self.cli("verify", told["file"]).stdout)
        self.assertEqual(os.stat(told["file"]).st_mode & 0o77, 0)
        self.back_up(1)
        self.assertEqual(self.numbers(), [4])

    def test_a_slip_names_its_cause(self):
        for words, cause in ((("backup", self.folder), "add --keep N"),
                             (("backup", "-"), "standard output"),
                             (("backup", "file", "--profile", ""), "--profile is empty"),
                             (("queue", "purge", "q", "--dead", "--limit", "1"), "--limit cannot"),
                             (("queue", "purge", "", "--yes"), "the form is")):
            self.assertIn(cause, self.cli(*words, code=2).stderr)

    def test_a_metric_has_the_time_of_the_last_backup(self):
        def last_backup():
            with urllib.request.urlopen(self.cluster.urls[0] + "/metrics") as answer:
                return re.findall(rb"(?m)^dsmsg_backup_timestamp_seconds (\S+)", answer.read())

        self.assertEqual(last_backup(), [])
        before = time.time()
        self.back_up(1)
        self.assertTrue(before - 1 <= float(await_that(last_backup)[0]) <= time.time() + 1)

    def test_a_clock_that_was_ahead_does_not_protect_a_backup(self):
        self.back_up(2)
        next(self.folder.iterdir()).rename(self.folder / "dsmsg-000001-20990101T000000Z.backup")
        self.back_up(2)
        self.back_up(2)
        self.assertEqual(self.numbers(), [2, 3])

    def test_foreign_files_and_the_backups_of_another_cluster_stay(self):
        with Cluster(size=1) as other:
            other.leader()
            self.back_up(1, nodes=other.addresses)
        self.cli("backup", self.folder / "monday.backup")
        (self.folder / "dsmsg-000002-20200101T000000Z.backup").write_text("no backup")
        (self.folder / "dsmsg-000003-20200101T000000Z.backup").symlink_to("monday.backup")
        (self.folder / "monday.backup.partial").touch()
        foreign = set(self.folder.iterdir())
        (self.folder / "dsmsg-000004-20200101T000000Z.backup.partial").touch()
        self.back_up(1)
        self.assertIn("not a backup of this cluster", self.back_up(1).stderr)
        self.assertLess(foreign, set(self.folder.iterdir()))
        self.assertEqual(len(set(self.folder.iterdir()) - foreign), 1)

    def test_the_latest_is_refused_once_an_empty_cluster_has_made_backups(self):
        self.assertIn("has no backup", self.cli("backup", self.folder, "--latest", code=1).stderr)
        self.back_up(2)
        good = json.loads(self.back_up(2, "--json").stdout)["file"]
        self.assertEqual(self.cli("backup", self.folder, "--latest").stdout, good + "\n")
        with Cluster(size=1) as empty:
            empty.leader()
            for _ in range(3):
                self.back_up(2, nodes=empty.addresses)
        self.assertEqual(self.numbers(), [1, 2, 4, 5])
        refused = self.cli("backup", self.folder, "--latest", code=1)
        self.assertEqual(refused.stdout, "")
        self.assertRegex(refused.stderr, "several clusters.*dsmsg-000005-.*dsmsg-000002-")
        self.cli("backup", self.folder, "--latest", "--keep", 1, code=2)

    def test_a_missing_directory_is_not_created(self):
        self.folder.rmdir()
        self.assertIn("Mount its disk", self.back_up(1, code=1).stderr)
        self.assertFalse(self.folder.exists())

    def test_nothing_is_written_below_a_disk_that_is_not_mounted(self):
        may_mount = run("unshare", "--mount", "true", code=None).returncode == 0
        if not may_mount or not Path("/etc/fstab").exists():
            self.skipTest("needs root and /etc/fstab, to have mounts of its own")
        script = """mkdir -p "a disk/below" "a disk2" && ln -s "a disk" link || exit
            printf '%s\\n' "tmpfs $PWD/a\\\\040disk/ tmpfs nofail" "swap none swap sw" >fstab
            mount --bind fstab /etc/fstab || exit
            back_up() { "$0" backup "$@" >/dev/null; echo $? $(find a* -type f | wc -l); }
            back_up "a disk" --keep 1; back_up link/below --keep 1; back_up link/monday.backup
            back_up "a disk2" --keep 1
            mount -t tmpfs tmpfs "a disk" && back_up link --keep 1"""
        variables = environment_in(self.cluster.folder) | {"DSMSG_NODES": self.cluster.addresses}
        done = run("unshare", "--mount", "sh", "-c", script, PROGRAMS / "dsmsg",
                   cwd=self.cluster.folder, env=variables)
        self.assertEqual(done.stdout.splitlines(), ["3 0", "3 0", "3 0", "0 1", "0 2"])
        self.assertIn("a disk is not mounted", done.stderr)

    def test_a_backup_that_fails_removes_nothing(self):
        self.back_up(2)
        self.back_up(2)
        self.back_up(0, code=2)
        self.back_up(1, "--local", code=2)
        held = os.open(self.folder, os.O_RDONLY)
        fcntl.flock(held, fcntl.LOCK_EX)
        self.assertIn("Another backup", self.back_up(1, code=1).stderr)
        os.close(held)
        self.cluster.kill(0)
        self.back_up(1, "--timeout", "0.3", code=3)
        self.assertEqual(self.numbers(), [1, 2])

    def test_a_full_disk_keeps_the_earlier_backup(self):
        if run("unshare", "--mount", "true", code=None).returncode != 0:
            self.skipTest("needs root, to mount a small disk")
        self.cli("send", "--to", "a", input=os.urandom(300_000).hex())
        script = """mkdir small && mount -t tmpfs -o size=1M tmpfs small && cd small || exit
            "$0" backup . --keep 1 --shared-disk; echo "crowded $? $(ls)"
            "$0" backup . --keep 1 >/dev/null; "$0" backup . --keep 1; echo "full $? $(ls)" """
        variables = environment_in(self.cluster.folder) | {"DSMSG_NODES": self.cluster.addresses}
        done = run("unshare", "--mount", "sh", "-c", script, PROGRAMS / "dsmsg",
                   cwd=self.cluster.folder, env=variables)
        self.assertRegex(done.stdout, r"\Acrowded 3 \nfull 3 dsmsg-000001-\w+\.backup\n\Z")
        self.assertRegex(done.stderr, "too little disk space.*\n.*free some space")

    def test_beside_a_node_fewer_backups_stay_and_the_newest_is_never_at_risk(self):
        if run("unshare", "--mount", "true", code=None).returncode != 0:
            self.skipTest("needs root, to mount a small disk")
        for _ in range(4):
            self.cli("send", "--to", "a", input=os.urandom(500_000).hex())
        # A backup has 4 MB. The node needs as much, and a reserve of 256 MiB.
        script = """mkdir small && mount -t tmpfs -o size=274M tmpfs small || exit
            back_up() { "$0" backup small --keep 7 --shared-disk >/dev/null
                        echo $? $(ls small | grep ^dsmsg | cut -c 12); }
            for n in 1 2 3 4 5; do back_up; done
            fallocate -l 9M small/other; back_up; back_up
            fallocate -l 12M small/other; back_up"""
        variables = environment_in(self.cluster.folder) | {"DSMSG_NODES": self.cluster.addresses}
        done = run("unshare", "--mount", "sh", "-c", script, PROGRAMS / "dsmsg",
                   cwd=self.cluster.folder, env=variables)
        self.assertEqual(done.stdout.splitlines(), [
            "0 1", "0 1 2", "0 1 2 3", "0 2 3 4", "0 3 4 5", "0 6", "0 7", "3 7"])
        self.assertRegex(done.stderr, r"000001-\w+.backup was removed early")

    def test_the_right_backup_suffices_and_changes_nothing(self):
        root = self.cli("token", "create", "root", "--allow", "administer").stdout.strip()
        copier, viewer = (
            self.cli("token", "create", right, "--allow", right, token=root).stdout.strip()
            for right in ("backup", "observe"))
        self.assertEqual(self.back_up(1, "--warn-after", "2d", token=copier).stderr, "")
        self.assertIn("administer", self.cli("backup", "--give-up", token=copier, code=1).stderr)
        self.assertIn("lacks the right backup", self.back_up(1, token=viewer, code=1).stderr)
        self.cli("send", "--to", "a", "text", token=copier, code=1)
        self.cli("token", "create", "more", "--allow", "observe", token=copier, code=1)
        self.cluster.restart(0)
        self.back_up(1, token=copier)
        self.assertEqual(self.numbers(), [2])
        restored = self.cli("restore", *self.folder.iterdir(), "--data-dir", "new", "--id", "new",
                            "--url", self.cluster.urls[0])
        self.assertRegex(restored.stdout + restored.stderr, "backup .*backup")
