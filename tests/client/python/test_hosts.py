# SPDX-License-Identifier: GPL-3.0-or-later
"""The client in programs that log, fork and schedule in their own ways."""

import subprocess
import sys
from importlib.util import find_spec
from textwrap import dedent
from unittest import skipUnless

from ports import free_port
from processes import run
from shared_node import SharedNodeTest


class TestHosts(SharedNodeTest):
    def run_program(self, text: str) -> subprocess.CompletedProcess[str]:
        names = f"URL, NAME = {self.url!r}, {self.name!r}\n"
        return run(sys.executable, "-c", names + dedent(text))

    def test_a_log_handler_may_send_while_the_client_warns(self) -> None:
        self.run_program(f"""
            import dsmsg, logging, threading
            class Shipper(logging.Handler):
                def emit(self, record):
                    client.send(record.name, NAME)
                    if record.name == "dsmsg":
                        shipped.set()
            client, shipped = dsmsg.Client(["{free_port()}", URL]), threading.Event()
            logging.root.addHandler(Shipper())
            logging.warning("the first node is down")
            shipped.wait()
        """)
        self.assertEqual(self.payloads(), ["root", "dsmsg"])

    def test_a_child_of_a_handler_ends_with_its_exit_code(self) -> None:
        for jobs in (1, 2):
            self.add(jobs)
            said = self.run_program(f"""
                import dsmsg, os, sys
                def handle(job):
                    for end in (lambda: sys.exit(3), lambda: 1 / 0, lambda: None):
                        if not os.fork():
                            return end()
                        print(os.waitstatus_to_exitcode(os.wait()[1]), flush=True)
                    client.stop()
                client = dsmsg.Client(URL)
                client.work(NAME, handle, jobs={jobs})
            """)
            self.assertEqual(said.stdout.split(), ["3", "1", "0"])
            self.assertIn("ZeroDivisionError", said.stderr)
        self.assertEqual(self.states(), ["done", "done"])

    @skipUnless(find_spec("gevent"), "gevent is not installed")
    def test_a_gevent_program_finds_no_running_loop(self) -> None:
        self.run_program("""
            from gevent import monkey
            monkey.patch_all()
            import asyncio, dsmsg, gevent
            client = dsmsg.Client(URL, token=lambda: "")
            sends = [gevent.spawn(client.send, number, NAME) for number in range(3)]
            while not all(send.ready() for send in sends):
                asyncio.run(asyncio.sleep(0))
                gevent.sleep(0.001)
        """)
        self.assertEqual(self.payloads(), [0, 1, 2])
