# SPDX-License-Identifier: GPL-3.0-or-later
"""The client, Celery and Django in every usual kind of process, and the children of handlers."""

import contextlib
import json
import shutil
import socket
import subprocess
import tempfile
import unittest
import urllib.request
from pathlib import Path

from cluster import TIMEOUT_SECONDS, Cluster
from installed import Installed
from processes import run, spawn

RIGHT = [["a", "b"], "celery", "READY"]
GEVENT = "import gevent.monkey; gevent.monkey.patch_all()"
EVENTLET = "import eventlet; eventlet.monkey_patch()"
LOAD, USE = "from served_app import use_all", "print(use_all().decode(), flush=True)"
FORK = "import os; os.fork() and os._exit(os.wait()[1] != 0)"
SCRIPTS = {
    "plain": [LOAD],
    "forked after the import": [LOAD, FORK],
    "forked after a use": [LOAD, "use_all()", FORK],
    "gevent before the import": [GEVENT, LOAD],
    "gevent after the import": [LOAD, GEVENT],
    "gevent after a use": [LOAD, "use_all()", GEVENT],
    "gevent, then forked": [GEVENT, LOAD, "use_all()", FORK],
    "eventlet before the import": [EVENTLET, LOAD],
    "eventlet after the import": [LOAD, EVENTLET],
    "eventlet after a use": [LOAD, "use_all()", EVENTLET],
}
GUNICORN = "gunicorn -b fd://{} served_app:wsgi"
UWSGI = "pyuwsgi --http-socket fd://{} -w served_app:wsgi --master --die-on-term"
SERVERS = [
    GUNICORN, GUNICORN + " --preload", GUNICORN + " --preload --threads 2",
    GUNICORN + " -k gevent", GUNICORN + " -k gevent --preload",
    UWSGI, UWSGI + " --lazy-apps --threads 2",
    "uvicorn --fd {} --lifespan off served_app:asgi",
]
CHILDREN = """
import asyncio, multiprocessing, signal, sys, time
from dsmsg import AsyncClient, Client

def handle(job):
    fork = multiprocessing.get_context("fork")
    with fork.Pool(2) as pool:
        squares = pool.starmap(pow, [(2, 2), (3, 2)])
        pool.apply_async(time.sleep, [600])
    begun = fork.Event()
    child = fork.Process(target=lambda: (begun.set(), time.sleep(600)))
    child.start()
    begun.wait()
    child.terminate()
    child.join()
    print(squares, child.exitcode)
    sys.exit()

async def work():
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, print, "the parent's signal")
    await AsyncClient().work(sys.argv[1], handle)

Client().send(0, sys.argv[1])
signal.signal(signal.SIGTERM, lambda *_: print("the parent's handler"))
if sys.argv[1] == "asyncio":
    asyncio.run(work())
Client().work(sys.argv[1], handle, jobs=int(sys.argv[1]))
"""


class TestProcesses(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.installed = cls.enterClassContext(Installed("servers"))
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        shutil.copy(Path(__file__).with_name("served_app.py"), cls.folder)
        nodes = cls.enterClassContext(Cluster(size=1)).addresses
        cls.environment = cls.installed.environment | {"DSMSG_NODES": nodes}

    def python(self, *arguments):
        return run(self.installed.python, "-c", *arguments, cwd=self.folder, env=self.environment,
                   timeout=TIMEOUT_SECONDS).stdout

    def test_scripts(self):
        for name, steps in SCRIPTS.items():
            with self.subTest(name):
                self.assertEqual(json.loads(self.python("\n".join([*steps, USE]))), RIGHT)

    def ask(self, command, **variables):
        with socket.create_server(("127.0.0.1", 0)) as port, tempfile.TemporaryFile("w+") as log:
            program, *options = command.format(port.fileno()).split()
            server = spawn(self, self.installed.python.with_name(program), *options,
                           cwd=self.folder, env=self.environment | variables,
                           pass_fds=[port.fileno()], stdout=log, stderr=log)
            opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            try:
                url = f"http://127.0.0.1:{port.getsockname()[1]}/"
                with opener.open(url, timeout=TIMEOUT_SECONDS) as answer:
                    return json.load(answer)
            except (OSError, ValueError) as error:
                log.seek(0)
                return f"{error}: {log.read()}"
            finally:
                server.terminate()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    server.wait(TIMEOUT_SECONDS)

    def test_servers(self):
        for command in SERVERS:
            with self.subTest(command):
                self.assertEqual(self.ask(command), RIGHT)

    def test_servers_that_have_used_the_client_before_they_fork(self):
        for command in (GUNICORN + " -k gevent --preload", UWSGI):
            with self.subTest(command):
                self.assertEqual(self.ask(command, USE_AT_IMPORT="1"), RIGHT)

    def test_a_handler_pools_and_ends_child_processes(self):
        for runner in ("1", "2", "asyncio"):
            with self.subTest(runner):
                self.assertEqual(self.python(CHILDREN, runner), "[4, 9] -15\n")
