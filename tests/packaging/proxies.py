# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the files of packaging/proxy as they are, except for addresses, ports and certificates."""

import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import Cluster, await_that
from ports import free_port, listens
from processes import make_certificate, run_cli, spawn

ROOT = Path(__file__).resolve().parents[2]
ARGUMENTS = {"nginx": "-e stderr -c", "haproxy": "-db -f",
             "caddy": "run --adapter caddyfile --config"}


def program_of(name: str) -> str:
    """`name` is such as "caddy", or "newest caddy" for the one that ./test.sh --all installs."""
    if (plain := name.removeprefix("newest ")) != name:
        if not (newest := ROOT / "build/toolchains" / plain / "bin" / plain).exists():
            raise unittest.SkipTest(f"no {name}: ./test.sh --all installs it")
        return str(newest)
    if not (program := shutil.which(name) or shutil.which(name, path="/usr/sbin")):
        raise unittest.SkipTest(f"no {name}: apt-get install {name}")
    return program


def tls_options(folder: Path) -> tuple[str | Path, ...]:
    """Makes ca.pem and a certificate for nodes in `folder`."""
    run_cli(folder, "certs", ".", "127.0.0.1")
    return ("--tls-ca", folder / "ca.pem", "--tls-cert", folder / "127.0.0.1.pem",
            "--tls-key", folder / "127.0.0.1-key.pem")


class Proxy:
    """It runs until the end of `test`. With `authority`, it uses TLS to the nodes."""

    def __init__(self, test: unittest.TestCase, name: str, cluster: Cluster,
                 authority: Path | None = None) -> None:
        program, name = program_of(name), name.removeprefix("newest ")
        folder = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        self.port, self.tls_port = free_port(), free_port()
        self.certificate, self.log = folder / "proxy.pem", folder / "log"
        make_certificate(folder, "proxy", hosts="IP:127.0.0.1")
        both = folder / "both.pem"
        both.write_text(self.certificate.read_text() + (folder / "proxy.key").read_text())

        text = (ROOT / f"packaging/proxy/{name}.conf").read_text()
        if authority:
            text = re.sub("(?m)^#tls ", "", text)
        own = {"/etc/dsmsg/proxy.pem": str(both), "/etc/dsmsg/ca.pem": str(authority)}
        for number in range(3):
            node = cluster.nodes[number % len(cluster.nodes)]
            own[f"10.0.0.{number + 1}:8000"] = f"127.0.0.1:{node.port}"
        for shipped, free in ("8080", self.port), ("8443", self.tls_port):
            own |= {f"listen {shipped}": f"listen 127.0.0.1:{free}",
                    f"bind :{shipped}": f"bind 127.0.0.1:{free}",
                    f"://:{shipped} {{": f"://:{free} {{\n\tbind 127.0.0.1"}
        text = re.sub("|".join(map(re.escape, own)), lambda found: own[found[0]], text)
        if name == "nginx":  # the file is one of many that its own configuration includes
            kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
            places = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
            text = (f"daemon off; master_process off; user root; pid {folder}/pid; events {{}}\n"
                    f"http {{ access_log off; {places}\n{text}}}")
        (folder / f"{name}.conf").write_text(text)

        with self.log.open("w") as log:
            spawn(test, program, *ARGUMENTS[name].split(), folder / f"{name}.conf",
                  env={"HOME": str(folder)}, stdout=log, stderr=subprocess.STDOUT)
        await_that(lambda: listens(self.port) and listens(self.tls_port), self.log.read_text)
