# SPDX-License-Identifier: GPL-3.0-or-later
"""NATS servers for a test, a cluster of three or a single one, each of which can crash."""

import contextlib
import json
import shutil
import signal
import socket
import subprocess
import tempfile
import uuid
from pathlib import Path

from cluster import await_that
from ports import free_port, listens

PROGRAM = shutil.which("nats-server") or shutil.which("nats-server", path="/usr/sbin")
AT_ONCE = 1000


class Connection:
    """A minimal NATS client. It reads the answers to a request before it makes the next one."""

    def __init__(self, port):
        self._socket = socket.create_connection(("127.0.0.1", port), timeout=10)
        self._file = self._socket.makefile("rb")
        self.reply = ""  # the subject for an answer to the last message
        options = json.dumps({"verbose": False, "headers": True, "no_responders": True})
        self._inbox = uuid.uuid4().hex  # late answers to an earlier connection must not come here
        self._socket.sendall(f"CONNECT {options}\r\nSUB {self._inbox} 1\r\n".encode())

    def close(self):
        self._file.close()
        self._socket.close()

    def request(self, requests):
        """Sends requests, each a tuple of subject, header and payload."""
        lines = []
        for subject, header, payload in requests:
            head = f"NATS/1.0\r\n{header}\r\n\r\n" if header else ""
            head = head.encode(errors="surrogateescape")
            size = f"{len(head)} {len(head) + len(payload)}"
            lines += [f"HPUB {subject} {self._inbox} {size}\r\n".encode(), head, payload, b"\r\n"]
        self._socket.sendall(b"".join(lines))

    def subscribe(self, subject):
        """Returns when the server has registered the subscription."""
        self._socket.sendall(f"SUB {subject} 2\r\n".encode())
        self.ask("$JS.API.INFO", {})

    def receive(self):
        """Subject, headers and payload of the next message."""
        while True:
            line = self._file.readline().split()
            if not line or line[0] == b"-ERR":
                raise ConnectionError(line)
            if line[0] == b"PING":
                self._socket.sendall(b"PONG\r\n")
            elif line[0] in (b"MSG", b"HMSG"):
                data = self._file.read(int(line[-1]) + 2)[:-2]
                head = int(line[-2]) if line[0] == b"HMSG" else 0
                self.reply = line[3].decode()
                return line[1].decode(), data[:head].decode(), data[head:]

    def ask(self, subject, question):
        self.request([(subject, "", json.dumps(question).encode())])
        answer = json.loads(self.receive()[2])
        if "error" in answer:
            raise ConnectionError(answer["error"])
        return answer


class Server:
    """`count` servers that act as one. `settings` are lines for their configuration."""

    def __init__(self, count=3, settings=""):
        self._folder = tempfile.TemporaryDirectory()
        self.store = Path(self._folder.name) / "0"
        self.settings = settings
        self.ports = [free_port() for _ in range(count)]
        self._routes = [free_port() for _ in range(count)]
        self.address = ",".join(f"nats://127.0.0.1:{port}" for port in self.ports)
        self._processes = [self._launch(number) for number in range(count)]
        self._victim = 0

    def _launch(self, number):
        routes = ", ".join(f'"nats://127.0.0.1:{port}"' for port in self._routes)
        cluster = (
            f"cluster {{ name: test, routes: [{routes}]\n"
            f"  listen: 127.0.0.1:{self._routes[number]} }}\n"
        )
        path = f"{self._folder.name}/{number}"
        Path(path + ".conf").write_text(
            f'server_name: "{number}"\n'
            f"listen: 127.0.0.1:{self.ports[number]}\n"
            f'jetstream {{ store_dir: "{path}" }}\n'
            f"{cluster if len(self.ports) > 1 else ''}{self.settings}\n"
        )
        with open(path + ".log", "ab") as log:
            return subprocess.Popen([PROGRAM, "-c", path + ".conf"], stdout=log, stderr=log)

    @contextlib.contextmanager
    def stopped(self):
        """Shuts the first server down cleanly, and starts it again after the block."""
        self._processes[0].send_signal(signal.SIGINT)
        self._processes[0].wait()
        yield
        self._processes[0] = self._launch(0)

    def restart(self):
        with self.stopped():
            pass

    @contextlib.contextmanager
    def frozen(self):
        self._processes[0].send_signal(signal.SIGSTOP)
        yield
        self._processes[0].send_signal(signal.SIGCONT)

    def await_listening(self):
        await_that(lambda: listens(self.ports[0]))

    def crash(self):
        """Crashes one server, a different one at each call."""
        self._victim = (self._victim + 1) % len(self.ports)
        self._processes[self._victim].kill()
        self._processes[self._victim].wait()

    def start(self):
        self._processes[self._victim] = self._launch(self._victim)

    def stop(self):
        for process in self._processes:
            process.kill()
            process.wait()
        self._folder.cleanup()

    def _connect(self):
        for port in self.ports:
            with contextlib.suppress(OSError):
                return Connection(port)
        raise ConnectionError("none of the servers is there")

    def insist(self, work):
        """Repeats `work` until its connection does not fail, and returns its result."""

        def attempt():
            with contextlib.suppress(OSError, ValueError):
                with contextlib.closing(self._connect()) as connection:
                    return work(connection)
            return None

        return await_that(attempt)

    def ask(self, what, **question):
        return self.insist(lambda connection: connection.ask(f"$JS.API.{what}", question))

    def state(self, stream):
        return self.ask(f"STREAM.INFO.{stream}")["state"]

    def publish(self, subject, payload, header=""):
        """Publishes to a stream, and waits for its answer."""

        def once(connection):
            connection.request([(subject, header, payload)])
            return json.loads(connection.receive()[2])["seq"]

        return self.insist(once)

    def fill(self, stream, messages):
        """Appends subjects and payloads, each once and in order. It must be the only writer."""
        begin = self.state(stream)["last_seq"]

        def go_on(connection):
            done = connection.ask(f"$JS.API.STREAM.INFO.{stream}", {})["state"]["last_seq"] - begin
            for first in range(done, len(messages), AT_ONCE):
                part = messages[first:][:AT_ONCE]
                connection.request(
                    (subject, f"Nats-Expected-Last-Sequence: {begin + number}", payload)
                    for number, (subject, payload) in enumerate(part, first)
                )
                for _ in part:
                    if "error" in json.loads(connection.receive()[2]):
                        return False
            return True

        self.insist(go_on)

    def messages(self, stream):
        """The subject, headers and payload of each message in the stream."""
        config = {"deliver_policy": "all", "ack_policy": "none"}
        question = {"stream_name": stream, "config": config}

        def read(connection):
            count = connection.ask(f"$JS.API.STREAM.INFO.{stream}", {})["state"]["messages"]
            name = connection.ask(f"$JS.API.CONSUMER.CREATE.{stream}", question)["name"]
            found = []
            while len(found) < count:
                size = min(AT_ONCE, count - len(found))
                request = json.dumps({"batch": size}).encode()
                connection.request([(f"$JS.API.CONSUMER.MSG.NEXT.{stream}.{name}", "", request)])
                found += [connection.receive() for _ in range(size)]
            return found

        return self.insist(read)
