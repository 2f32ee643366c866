# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual on empty hosts. Each has its own network, its own systemd, and only /usr of ours."""

import contextlib
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import PROGRAMS, SANITIZED, TIMEOUT_SECONDS, await_that, environment_in
from manual import ROOT, documented
from processes import run

# The hosts have no sshd: both commands enter them by the number in a file.
SHELL = """
ssh() { nsenter --all --target "$(cat "$HOSTS/${1#root@}.pid")" env -i PATH=/usr/bin "${@:2}"; }
scp() {
    local to=${*: -1} file
    for file in "${@:1:$#-1}"; do
        [ "$file" = -r ] || tar -cC "${file%/*}" "${file##*/}" | ssh "${to%:*}" tar -xC "${to#*:}"
    done
}
"""


class Hosts(unittest.TestCase):
    def setUp(self):
        if not shutil.which("systemd-nspawn"):
            self.skipTest("systemd-nspawn is missing: apt-get install systemd-container")
        if run("unshare", "--net", "--mount", "true", code=None).returncode != 0:
            self.skipTest("needs root, to boot hosts")
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        # The operator's network lives as long as this process waits for input.
        self.operator = self.enterContext(subprocess.Popen(
            ["unshare", "--net", "sh", "-c", "echo; read -r line"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        self.operator.stdout.readline()
        self.shell("ip link add lan type bridge; ip address add 10.0.0.100/24 dev lan\n"
                   "ip link set lan up")

    def shell(self, script, **how):
        variables = environment_in(self.home) | {
            "HOSTS": str(self.home), "PATH": f"{PROGRAMS}:{os.environ['PATH']}"}
        return run("nsenter", "--net", "--target", str(self.operator.pid), "bash", "-ec",
                   SHELL + script, cwd=self.home, env=variables, timeout=2 * TIMEOUT_SECONDS, **how)

    def on_first(self, script, **how):
        return self.shell("ssh 10.0.0.1 bash -e", input=script, **how).stdout

    def install(self, root):
        """Leaves what the packages dsmsg-node and dsmsg would."""
        units = root / "etc/systemd/system"
        for folder in (units, root / "usr", root / "etc/dsmsg"):
            folder.mkdir(parents=True)
        for name in ("bin", "sbin", "lib", "lib64"):
            (root / name).symlink_to(f"usr/{name}")
        shutil.copy("/etc/os-release", root / "etc")
        (root / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
        (root / "etc/machine-id").write_text(os.urandom(16).hex() + "\n")
        for unit in (ROOT / "packaging/systemd").glob("*@.*"):
            (units / unit.name.removesuffix(".in")).write_text(
                unit.read_text().replace("@CMAKE_INSTALL_FULL_BINDIR@", "/opt"))

    def own_cgroups(self, name):
        """Each systemd needs control groups of its own, below ours."""
        own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().split())
        places = [("", ""), ("unified", ""), ("systemd", "name=systemd")]
        parents = [Path(f"/sys/fs/cgroup/{tree}/{own[key]}") for tree, key in places if key in own]
        groups = [parent / name for parent in parents if (parent / "cgroup.procs").exists()]
        for group in groups:
            group.mkdir()
            self.addCleanup(run, "find", group, "-depth", "-type", "d", "-delete", code=None)
        return groups

    def boot(self, number):
        address, name = f"10.0.0.{number}", f"{self.home.name.replace('_', '0')}-{number}"
        self.install(self.home / name)
        entering = "".join(f"echo $$ >'{group}/cgroup.procs'; " for group in self.own_cgroups(name))
        host = self.enterContext(subprocess.Popen(
            ["sh", "-c", entering + 'exec "$@"', "sh", "systemd-nspawn", "--quiet", "--boot",
             f"--directory={self.home / name}", "--bind-ro=/usr", f"--bind-ro={PROGRAMS}:/opt",
             "--private-network", "--register=no", "--keep-unit", "--resolv-conf=off",
             "--timezone=off", "--link-journal=no", "--console=read-only", "--",
             "--unit=basic.target"],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        self.addCleanup(self.shut_down, host, name)
        systemd = await_that(lambda: run(
            "pgrep", "-x", "-P", str(host.pid), "systemd", code=None).stdout.strip(), "no systemd")
        (self.home / f"{address}.pid").write_text(systemd)
        self.shell(f"""ip link add to{number} type veth peer name eth0 netns {systemd}
            ip link set to{number} master lan up
            ssh {address} ip address add {address}/24 dev eth0; ssh {address} ip link set eth0 up
            until ssh {address} systemctl -q is-active basic.target; do sleep 0.1; done""")

    def shut_down(self, host, name):
        host.terminate()
        host.wait(TIMEOUT_SECONDS)
        with contextlib.suppress(OSError):  # it cannot do that on a machine without systemd
            os.rmdir(f"/run/systemd/nspawn/propagate/{name}")

    def test_eleven_commands_lead_from_empty_hosts_to_a_done_job(self):
        for number in (1, 2, 3):
            self.boot(number)
        manual = (documented("INSTALL.md", "Three nodes on three machines")
                  + documented("SECURITY.md", "The first tokens"))
        counted = "".join(f"{name}() {{ echo >>count; {real} \"$@\"; }}\n" for name, real in (
            ("dsmsg", "command dsmsg"), ("copy", "scp"), ("log_in", "ssh")))
        told = self.shell(counted + manual.replace("scp ", "copy ").replace("ssh ", "log_in "))
        self.assertEqual(len((self.home / "count").read_text()), 11)
        self.assertTrue(told.stdout.rstrip().endswith("the first order"), told.stdout)
        queue = json.loads(self.shell("dsmsg queue orders --json").stdout)
        self.assertEqual(queue["totals"]["done"], 1)
        self.shell("dsmsg send --to others --token-file shop.token text", code=1)
        self.assertIn("takes TLS only", self.shell("curl -s http://10.0.0.2:8000/livez").stdout)

        if SANITIZED:  # LeakSanitizer needs ptrace, which the service forbids
            self.on_first("echo ASAN_OPTIONS=detect_leaks=0 >>/etc/dsmsg/n1/backup.env")
        backups = self.on_first("""
            systemctl is-active dsmsg-backup@n1.timer
            sed -i s/KEEP=7/KEEP=2/ /etc/dsmsg/n1/backup.env
            for _ in 1 2 3; do systemctl start dsmsg-backup@n1; done
            ls /var/lib/dsmsg-backup/n1/ | cut -d- -f2
            /opt/dsmsg verify /var/lib/dsmsg-backup/n1/dsmsg-000003-*""")
        self.assertRegex(backups, r"\Aactive\n000002\n000003\nsound")
        secrets = self.on_first("""
            setpriv --reuid 1000 --regid 1000 --clear-groups sh -c 'cat /etc/dsmsg/n1/key.pem \\
                /run/credentials/dsmsg-node@n1.service/key.pem /var/lib/dsmsg-backup/n1/*'
            """, code=1)
        self.assertEqual(secrets, "")

        self.shell("dsmsg init --renew | grep '^  ' >renew; . ./renew")
        served = self.shell("openssl s_client -connect 10.0.0.3:8000 | openssl x509").stdout
        self.assertEqual(served, (self.home / "cluster/n3/cert.pem").read_text())

    def test_a_single_file_with_a_drop_in_still_runs(self):
        self.boot(1)
        self.on_first(documented("INSTALL.md", "Three nodes on one machine") + """
            /opt/dsmsg status --all --wait 40
            (umask 077; head -c 32 /dev/urandom | base64 >/etc/dsmsg/secret)
            mkdir /etc/systemd/system/dsmsg-node@.service.d
            printf '%s\\n' '[Service]' LoadCredential=secret:/etc/dsmsg/secret \\
                Environment=DSMSG_CLUSTER_SECRET_FILE=%d/secret \\
                >/etc/systemd/system/dsmsg-node@.service.d/secret.conf
            systemctl daemon-reload; systemctl restart 'dsmsg-node@*'
            /opt/dsmsg status --all --wait 40""")
        self.shell("dsmsg init 10.0.0.1; scp -r cluster/n1 10.0.0.1:/etc/dsmsg/")
        self.on_first("systemctl restart dsmsg-node@n1", code=1)
        self.assertEqual(
            self.on_first("systemctl show -P ExecMainStatus dsmsg-node@n1"), "2\n")

    def test_the_user_and_the_variables_of_the_image_run_a_folder(self):
        self.boot(1)
        image = (ROOT / "packaging/container/Containerfile").read_text()
        variables = image.split("\nENV ")[1].splitlines()[0]
        self.shell("dsmsg init 10.0.0.1; scp -r cluster/n1 10.0.0.1:/etc/dsmsg/")
        self.on_first(f"""chown -R 10001 /etc/dsmsg/n1; install -d -o 10001 /var/lib/dsmsg
            systemd-run -p BindReadOnlyPaths=/etc/dsmsg/n1:/etc/dsmsg \\
                setpriv --reuid 10001 --regid 10001 --clear-groups \\
                env -i {variables} /opt/dsmsg-node""")
        self.shell("dsmsg send --to a text")
        self.on_first("test -s /var/lib/dsmsg/n1-8000/raft.db")
