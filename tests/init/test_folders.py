# SPDX-License-Identifier: GPL-3.0-or-later
"""What dsmsg init writes and refuses, and the life of its cluster without a service."""

import contextlib
import http.client
import json
import shutil
import ssl
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path

from cluster import PROGRAMS, await_that, environment_in
from ports import free_port
from processes import run, run_cli, spawn


class InFolder(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        self.folder, self.profiles = self.home / "cluster", self.home / "dsmsg/profiles.toml"

    def cli(self, *words, **how):
        return run_cli(self.home, *words, **how)

    def files(self):
        return {path: path.is_file() and path.read_bytes() for path in self.home.rglob("*")}

    def config(self, name):
        return tomllib.loads((self.folder / name / "node.toml").read_text())


class Files(InFolder):
    def test_every_kind_of_host_gets_a_sound_configuration(self):
        told = self.cli("init", "N1.Example", "192.0.2.2:9000,n2.example", "fd00::3",
                        "[fd00::3]:9000", "bücher.example").stdout
        peers = ["http://n1.example:8000", "http://192.0.2.2:9000", "http://[fd00::3]:8000",
                 "http://[fd00::3]:9000", "http://xn--bcher-kva.example:8000"]
        for number, url in enumerate(peers, 1):
            config = self.config(f"n{number}")
            self.assertEqual((config["advertise"], config["join"]), (url, peers))
            self.assertEqual(config["room"], "auto/2" if "fd00" in url else "auto")
            checked = run(PROGRAMS / "dsmsg-node", "--check-config", "--config",
                          self.folder / f"n{number}/node.toml", env=environment_in(self.home))
            self.assertEqual(checked.stderr, "")
        self.assertIn("scp -r cluster/n3 'root@[fd00::3]:/etc/dsmsg/'\n  ssh root@fd00::3 ", told)

    def test_localhost_gets_ports_in_turn_and_stays_local(self):
        self.cli("init", "localhost", "localhost", "::1")
        self.assertEqual([(self.config(name)["host"], self.config(name)["port"])
                          for name in ("n1", "n2", "n3")],
                         [("localhost", 8000), ("localhost", 8001), ("::1", 8002)])
        self.assertIn("fewer than three", self.cli("init", "a", "b", "--dir", "two").stderr)

    def test_wrong_hosts_write_nothing(self):
        for hosts in ([], [""], ["3"], ["10.1"], ["0.0.0.0"], ["::"], ["a:0"], ["a:65536"],
                      ["a/b"], ["root@a"], ["https://a"], ['a"b'], ["a,"], ["a,b:1"], ["a b"],
                      ["a", "A"], ["a", "localhost"], ["localhost:8000", "127.0.0.1:8000"],
                      ["a", "--renew"], ["--add"], ["a", "--days", "0"]):
            with self.subTest(hosts):
                self.cli("init", *hosts, code=2)
                self.assertEqual(self.files(), {})

    def test_secrets_are_private_and_no_machine_can_administer_or_sign(self):
        self.cli("init", "a", umask=0)
        self.assertEqual([path for path in self.files() if path.stat().st_mode & 0o77], [])
        machine = "".join(path.read_text() for path in (self.folder / "n1").iterdir())
        self.assertNotIn((self.folder / "ca-key.pem").read_text(), machine)
        self.assertNotIn((self.home / "dsmsg/cluster.token").read_text().strip(), machine)

    def test_a_second_run_overwrites_nothing(self):
        self.cli("init", "a")
        before = self.files()
        self.assertIn("--add or --renew", self.cli("init", "b", code=1).stderr)
        self.assertIn("has the profile", self.cli("init", "b", "--dir", "x/cluster", code=1).stderr)
        self.cli("init", "--add", "a", code=2)
        self.cli("init", "--add", "b", "--dir", "missing", code=1)
        self.assertEqual(self.files(), before)

    def test_other_profiles_and_the_default_stay(self):
        self.profiles.parent.mkdir()
        self.profiles.write_bytes("\ufeff# mine\r\n[old]\r\nnodes = 'x:1'".encode())
        self.assertNotIn("--profile", self.cli("init", "a").stdout)
        self.assertIn("--profile my-own", self.cli("init", "b", "--dir", "my own").stdout)
        profiles = tomllib.loads(self.profiles.read_text())
        self.assertEqual(list(profiles), ["default", "old", "cluster", "my-own"])
        self.assertEqual(profiles["default"], "cluster")
        self.assertIn("# mine", self.profiles.read_text())

    def test_a_failure_halfway_leaves_nothing(self):
        (self.home / "dsmsg").write_text("a file where the profile's folder belongs")
        before = self.files()
        self.assertIn("nothing was created", self.cli("init", "a", "--dir", "x/y", code=1).stderr)
        self.assertEqual(self.files(), before)

    def test_adding_and_renewing_keep_edits_and_follow_the_hosts(self):
        self.cli("init", "a", "b", "--rsa")
        with (self.folder / "n1/node.toml").open("a") as file:
            file.write("mqtt-port = 1883\n")
        certificate = (self.folder / "n1/cert.pem").read_text()
        self.assertNotIn("root@a", self.cli("init", "--add", "c").stdout)
        self.assertEqual((self.folder / "n1/cert.pem").read_text(), certificate)
        (self.folder / "hosts").write_bytes(b"\xef\xbb\xbfn1 a:8000,public\r\nn3 c:8000\r\n")
        self.assertIn("restart dsmsg-node@n3", self.cli("init", "--renew").stdout)
        self.assertEqual(self.config("n1")["join"], ["http://a:8000", "http://c:8000"])
        self.assertEqual(self.config("n1")["mqtt-port"], 1883)
        self.assertEqual(tomllib.loads(self.profiles.read_text())["cluster"]["nodes"],
                         ["https://a:8000", "https://c:8000"])
        shown = run("openssl", "x509", "-text", "-in", self.folder / "n1/cert.pem").stdout
        self.assertRegex(shown, "(?s)rsaEncryption.*DNS:public")

    def test_a_plain_relative_path_still_counts_from_the_working_directory(self):
        self.cli("init", "a")
        config = self.folder / "n1/node.toml"
        config.write_text(config.read_text().replace("{folder}", "cluster/n1"))
        run(PROGRAMS / "dsmsg-node", "--check-config", "--config", config, cwd=self.home)


class Running(InFolder):
    def init(self, count, *more):
        ports = [free_port() for _ in range(count)]
        self.cli("init", *(f"localhost:{port}" for port in ports), *more)
        return ports

    def start(self, name):
        variables = environment_in(self.home) | {"XDG_STATE_HOME": str(self.home / "state")}
        return spawn(self, PROGRAMS / "dsmsg-node", "--config", self.folder / name / "node.toml",
                     cwd="/", env=variables, stderr=subprocess.DEVNULL)

    def connect(self, port):
        trust = ssl.create_default_context(cafile=self.folder / "ca.pem")
        return contextlib.closing(
            http.client.HTTPSConnection("localhost", port, context=trust, timeout=10))

    def ask(self, port, path, token="", body=None):
        """The status of the answer; 0 without one."""
        with contextlib.suppress(OSError), self.connect(port) as link:
            link.request("POST" if body else "GET", path, body and json.dumps(body),
                         {"Authorization": f"Bearer {token}"} if token else {})
            return link.getresponse().status
        return 0

    def refuses_strangers(self, port):
        """Fails if a stranger gets in. True once the node knows the cluster's tokens."""
        own = {"name": "mine", "allow": ["administer"]}
        answers = {self.ask(port, "/status"), self.ask(port, "/tokens", body=own),
                   self.ask(port, "/send", body={"recipient": "a", "payload": "x"})}
        self.assertLessEqual(answers, {0, 401, 503})
        return answers == {401}

    def agree(self):
        self.cli("status", "--all", "--wait", "40")

    def test_a_moved_cluster_is_never_open_and_grows(self):
        ports = self.init(3)
        self.folder = self.folder.rename(self.home / "moved away")
        root = (self.home / "dsmsg/cluster.token").read_text().strip()
        self.start("n1")
        await_that(lambda: self.ask(ports[0], "/status", root) == 200)
        self.assertFalse(self.refuses_strangers(ports[0]))
        self.start("n2")
        self.start("n3")
        for port in ports:
            await_that(lambda port=port: self.refuses_strangers(port))
        self.agree()
        self.assertGreater(json.loads(self.cli("room", "--json").stdout)["room"], 0)
        self.folder = self.folder.rename(self.home / "cluster")
        [added] = self.init(1, "--add")
        self.start("n4")
        await_that(lambda: self.refuses_strangers(added))
        await_that(lambda: "4 of 4 voters" in self.cli("status", code=None).stdout)

    def test_revoked_first_tokens_stay_revoked_when_a_node_is_replaced(self):
        ports = self.init(3)
        nodes = [self.start(name) for name in ("n1", "n2", "n3")]
        self.agree()
        own = self.home / "dsmsg/cluster.token"
        first = [own.read_text().strip(), (self.folder / "backup.token").read_text().strip()]
        self.cli("token", "revoke", "backup")
        rotated = self.cli("token", "rotate", "root", "--overlap", "0", "--out", own)
        self.assertIn("make a new backup", rotated.stderr)
        refused = self.cli("token", "revoke", "root", "--open", code=1)
        self.assertIn("always needs authentication", refused.stderr)
        self.cli("token", "revoke", "root", "--purge", "--yes", code=1)
        nodes[0].kill()
        nodes[0].wait()
        shutil.rmtree(self.home / f"state/dsmsg/n1-{ports[0]}")
        self.start("n1")
        await_that(lambda: self.refuses_strangers(ports[0]))
        await_that(lambda: self.cli("cluster", "transfer", "n1", code=None).returncode == 0)
        self.cli("send", "--to", "a", "text")
        self.assertEqual([self.ask(ports[0], "/whoami", token) for token in first], [401, 401])

    def test_a_cluster_that_is_restored_after_a_new_init_says_which_tokens_it_has(self):
        self.init(1)
        node = self.start("n1")
        self.cli("send", "--to", "a", "text")
        self.cli("backup", "old.backup")
        node.kill()
        node.wait()
        shutil.rmtree(self.folder)
        shutil.move(self.home / "dsmsg", self.home / "old")
        [port] = self.init(1)
        restored = self.cli("restore", "old.backup", "--id", "n1", "--url",
                            f"http://localhost:{port}", "--data-dir", f"state/dsmsg/n1-{port}")
        self.assertIn("a later dsmsg init are not valid", restored.stdout)
        self.start("n1")
        self.assertIn("only the tokens of its backup", self.cli("token", "list", code=1).stderr)
        self.cli("token", "rotate", "root", "--secret-file", "dsmsg/cluster.token",
                 "--token-file", "old/cluster.token")
        self.cli("token", "list")

    def test_a_single_node_gets_a_second_one_and_a_renewed_certificate(self):
        [port] = self.init(1, "--days", "1")
        self.start("n1")
        self.cli("send", "--to", "a", "text")
        self.init(1, "--add")
        self.start("n2")
        await_that(lambda: "2 of 2 voters" in self.cli("status", code=None).stdout)
        self.cli("init", "--renew")
        renewed = ssl.PEM_cert_to_DER_cert((self.folder / "n1/cert.pem").read_text())
        await_that(lambda: renewed == ssl.PEM_cert_to_DER_cert(
            ssl.get_server_certificate(("localhost", port))))
        self.cli("send", "--to", "a", "text")
