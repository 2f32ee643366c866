# SPDX-License-Identifier: GPL-3.0-or-later
"""A PostgreSQL server of its own for tests, which can crash and fail over.

DSMSG_TEST_POSTGRESQL names the folder of the programs of another version than Debian's.
"""

import itertools
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from bridged import BridgeTest
from cluster import await_that
from ports import free_port

# PostgreSQL and PgBouncer refuse to run as root.
USER = {"user": "nobody", "group": "nogroup"} if os.geteuid() == 0 else {}
PGBOUNCER = shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")


def program(name):
    """Debian keeps the server's programs out of the PATH."""
    if folder := os.environ.get("DSMSG_TEST_POSTGRESQL"):
        return f"{folder}/{name}"
    found = sorted(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"))
    return str(found[-1]) if found else shutil.which(name)


class Server:
    def __init__(self):
        self._folder = tempfile.TemporaryDirectory()
        self._data = f"{self._folder.name}/data"
        self.port = free_port()
        self.database = "postgres"
        if USER:
            shutil.chown(self._folder.name, "nobody", "nogroup")
        options = ["--username=postgres", "--encoding=UTF8", "--no-locale", "--no-sync"]
        self._run("initdb", "--auth=trust", *options)
        rules = Path(self._data, "pg_hba.conf")
        rules.write_text("host all guarded 127.0.0.1/32 md5\n" + rules.read_text())
        self.start()

    @property
    def address(self):
        return self.url()

    def url(self, user="postgres", port=None):
        return f"postgresql://{user}@127.0.0.1:{port or self.port}/{self.database}"

    def _run(self, name, *arguments):
        command = [program(name), "--pgdata", self._data, *arguments]
        subprocess.check_call(command, stdout=subprocess.DEVNULL, cwd=self._folder.name, **USER)

    def start(self):
        options = f"-p {self.port} -c listen_addresses=127.0.0.1 -k {self._folder.name}"
        options += " -c max_prepared_transactions=1 -c fsync=off"
        self._run("pg_ctl", "start", "--wait", "-l", f"{self._folder.name}/log", "-o", options)

    def crash(self):
        self._run("pg_ctl", "stop", "--mode=immediate")

    def stop(self):
        self.crash()
        self._folder.cleanup()

    def ask(self, *statements, url=None):
        """The rows, each a list of texts."""
        form = ["-XAtq", "-F", "\t", "-v", "ON_ERROR_STOP=1"]
        command = ["psql", url or self.address, *form, *(f"--command={one}" for one in statements)]
        answer = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
        return [line.split("\t") for line in answer.splitlines()]

    def number(self, statement):
        return int(self.ask(statement)[0][0])

    def pooler(self):
        """PgBouncer in transaction mode, with one session for all clients: process and port."""
        port, file = free_port(), Path(self._folder.name, "pgbouncer.ini")
        file.write_text(
            f"[databases]\n* = host=127.0.0.1 port={self.port} user=postgres\n"
            f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
            "auth_type = any\npool_mode = transaction\ndefault_pool_size = 1\n"
        )
        process = subprocess.Popen([PGBOUNCER, "--quiet", file], **USER)
        command = ["psql", "-Xq", self.url(port=port), "--command="]
        await_that(lambda: subprocess.run(command, capture_output=True).returncode == 0)
        return process, port


@unittest.skipUnless(program("initdb"), "PostgreSQL is not installed")
class PostgresTest(BridgeTest):
    """The tests of a class share a server, and each has a database of its own."""

    numbers = itertools.count()

    @classmethod
    def setUpClass(cls):
        cls.postgres = Server()
        cls.addClassCleanup(cls.postgres.stop)

    def setUp(self):
        super().setUp()
        self.set_up_bridge(self.postgres)
        self.use_new_database()

    def use_new_database(self, encoding="UTF8"):
        name = f"test{next(self.numbers)}"
        self.server.ask(f"CREATE DATABASE {name} TEMPLATE template0 ENCODING '{encoding}'")
        self.server.database = name

    def outbox(self, *more, url=None):
        url = url or self.server.address
        return ["[shop]", 'from = "postgresql"', f'database = "{url}"', *more]

    def archive(self, *more, url=None):
        url = url or self.server.address
        return ["[archive]", 'to = "postgresql"', f'database = "{url}"', *more]

    def refusal(self, *lines):
        """Exit code and complaint of --create."""
        self.write(*lines)
        created = self.run_bridge("--create")
        return f"{created.returncode} {created.stderr}"

    def insert(self, *rows, columns="recipient, payload"):
        self.server.ask(f"INSERT INTO dsmsg_outbox ({columns}) VALUES {', '.join(rows)}")

    def await_rows(self, table, count):
        await_that(lambda: self.server.number(f"SELECT count(*) FROM {table}") == count)
