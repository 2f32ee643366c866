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

fork = multiprocessing.get_context("fork")
begun = fork.Semaphore(0)

def sleep():
    begun.release()
    time.sleep(600)

def handle(job):
    with fork.Pool(2, maxtasksperchild=1) as pool:  # a thread of the pool forks the replacements
        squares = pool.starmap(pow, [(2, 2), (3, 2)])
        pool.apply_async(sleep)
        begun.acquire()
    child = fork.Process(target=sleep)
    child.start()
    begun.acquire()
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
# The child waits in a fork hook that runs before the client's, until it has been signalled.
LATE_CHILD = """
import asyncio, os, signal, sys
gate, opener = os.pipe()
os.register_at_fork(after_in_child=lambda: os.read(gate, 1))
from dsmsg import AsyncClient, Client

def handle(job):
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
    if not (child := os.fork()):
        os._exit(0)
    os.kill(child, signal.SIGTERM)
    os.write(opener, b"x")
    blocked = signal.pthread_sigmask(signal.SIG_BLOCK, [])
    print(os.waitstatus_to_exitcode(os.wait()[1]), *(number.name for number in blocked))

async def work():
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, print, "the parent's signal")
    await AsyncClient().work(queue, handle, drain=True)

queue = "late-" + sys.argv[1]
Client().send(0, queue)
signal.signal(signal.SIGTERM, lambda *_: print("the parent's handler"))
if sys.argv[1] == "asyncio":
    asyncio.run(work())
else:
    Client().work(queue, handle, jobs=int(sys.argv[1]), drain=True)
"""
OWN_CHILD = """
import os, signal, threading
from dsmsg import Client

client, begun = Client(), threading.Event()
client.send(0, "beside")
signal.signal(signal.SIGTERM, lambda *_: os._exit(7))
worker = threading.Thread(target=client.work, args=["beside", lambda job: begun.set()])
worker.start()
begun.wait()
if not os.fork():
    signal.raise_signal(signal.SIGTERM)
print(os.waitstatus_to_exitcode(os.wait()[1]))
client.stop()
worker.join()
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

    def test_a_child_ends_at_a_signal_that_comes_before_it_has_begun(self):
        for runner in ("1", "2", "asyncio"):
            with self.subTest(runner):
                self.assertEqual(self.python(LATE_CHILD, runner), "-15 SIGINT\n")

    def test_a_child_of_the_main_thread_keeps_its_signal_handlers_beside_a_worker(self):
        self.assertEqual(self.python(OWN_CHILD), "7\n")
