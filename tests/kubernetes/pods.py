# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the containers of rendered objects without Kubernetes.

Each gets its own command, variables and mounts, in a read-only root with busybox and the programs.
The test has a network to itself, where each node has its name and port 8000. The nodes share that
network, so each is given its address as DSMSG_HOST; nothing else is added.
"""

import base64
import contextlib
import http.client
import json
import os
import re
import shlex
import shutil
import signal
import ssl
import subprocess
import tempfile
from pathlib import Path

from chart import ROOT, template_of
from cluster import PROGRAMS, TIMEOUT_SECONDS, Stuck, await_that
from processes import run

RESTORER = 9  # stands for the pod of the restore, where nodes have their number


def address_of(number):
    return f"127.0.1.{number + 1}"


def _expanded(text, variables):
    """As Kubernetes does with variables and commands."""
    return re.sub(r"\$\$|\$\((\w+)\)",
                  lambda at: variables.get(at[1], at[0]) if at[1] else "$", text)


class Container:
    def __init__(self, command, environment, log):
        self.log = log
        with log.open("wb") as output:
            self._process = subprocess.Popen(
                command, env=environment, stdin=subprocess.PIPE, stdout=output, stderr=output)

    def logged(self):
        return self.log.read_text(errors="replace")

    def runs(self):
        return self._process.poll() is None

    def finish(self, code=0, input=b""):
        """Waits for its end, and returns its output."""
        self._process.communicate(input, timeout=TIMEOUT_SECONDS)
        if self._process.returncode != code:
            raise Stuck(f"{self.log.name} ended with {self._process.returncode}:\n{self.logged()}")
        return self.logged()

    def _first_processes(self):
        own = self._process.pid
        return Path(f"/proc/{own}/task/{own}/children").read_text().split()

    def arguments(self):
        return Path(f"/proc/{self._first_processes()[0]}/cmdline").read_text().split("\0")

    def send(self, number):
        """To its first process."""
        with contextlib.suppress(OSError):
            for child in self._first_processes():
                os.kill(int(child), number)

    def kill(self):
        while self.runs():
            self.send(signal.SIGKILL)
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(0.1)
        self._process.stdin.close()


class Pods:
    """The pods of one release. `objects` may be replaced, as by an upgrade."""

    def __init__(self, objects):
        self.secrets, self.nodes, self._started = {}, {}, []
        self.objects = objects
        self._started_as = {}  # during a rollout, a node may be older than `objects`
        self._temporary = tempfile.TemporaryDirectory(prefix="dsmsg-")
        self.folder = Path(self._temporary.name)
        self.name = self._stateful["metadata"]["name"]
        self.hosts = [f"{self.name}-{n}.{self._stateful['spec']['serviceName']}" for n in range(5)]
        self._make_image()

    @property
    def objects(self):
        return self._objects

    @objects.setter
    def objects(self, objects):
        """A Secret that exists is kept, as by helm upgrade."""
        self._objects = objects
        for (kind, name), made in objects.items():
            if kind == "Secret":
                self.secrets.setdefault(
                    name, {key: base64.b64decode(text) for key, text in made["data"].items()})

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for container in self._started:
            container.kill()
        self._temporary.cleanup()

    def _make_image(self):
        image = self.folder / "image"
        for folder in ("image", "etc/dsmsg", "dev", "proc", "tmp"):
            (image / folder).mkdir(parents=True)
        busybox = Path(shutil.which("busybox")).resolve()
        for tool in run(busybox, "--list").stdout.split():
            (image / "image" / tool).symlink_to(busybox)
        for program in ("dsmsg", "dsmsg-node", "dsmsg-bridge"):
            (image / "image" / program).symlink_to(PROGRAMS / program)
        (image / "bin").symlink_to("image")
        shutil.copy(ROOT / "packaging/container/node.toml", image / "etc/dsmsg")
        (image / "etc/nsswitch.conf").write_text("hosts: files\n")
        (image / "etc/hosts").write_text(
            f"{address_of(1)} {self.name}\n{address_of(RESTORER)} {self.name}-restore\n" + "".join(
                f"{address_of(number)} {host}\n" for number, host in enumerate(self.hosts)))

    @property
    def _stateful(self):
        return self.workload("StatefulSet")

    def workload(self, kind, part=""):
        (found,) = [each for key, each in self.objects.items() if key[0] == kind and part in key[1]]
        return found

    def secret(self, key):
        return self.secrets[self.name][key].decode()

    def claim(self, name):
        (self.folder / name).mkdir(exist_ok=True)
        return self.folder / name

    def _volume(self, spec, name, pod):
        volume = next((each for each in spec["volumes"] if each["name"] == name), None)
        if volume is None:  # of the templates of claims
            return self.claim(f"{name}-{pod}")
        if "persistentVolumeClaim" in volume:
            return self.claim(volume["persistentVolumeClaim"]["claimName"])
        folder, files = Path(tempfile.mkdtemp(dir=self.folder)), {}
        if "configMap" in volume:
            data = self.objects["ConfigMap", volume["configMap"]["name"]]["data"]
            files = {key: text.encode() for key, text in data.items()}
        if "secret" in volume:
            files = self.secrets[volume["secret"]["secretName"]]
            if "items" in volume["secret"]:
                files = {item["path"]: files[item["key"]] for item in volume["secret"]["items"]}
        for file, content in files.items():
            (folder / file).write_bytes(content)
        return folder

    def _variables(self, container, pod):
        found = {}
        for entry in container["env"]:
            if key := entry.get("valueFrom", {}).get("secretKeyRef"):
                found[entry["name"]] = self.secrets[key["name"]][key["key"]].decode()
            else:  # the only other source is the name of the pod
                found[entry["name"]] = _expanded(entry.get("value", pod), found)
        return found

    def start(self, workload, pod="", *, kind="containers", command=None, **more):
        """`command` stands for kubectl exec."""
        spec = template_of(workload)["spec"]
        (container,) = spec[kind]
        variables = self._variables(container, pod)
        command = command or [
            _expanded(word, variables) for word in container.get("command", ["dsmsg-node"])]
        root = self.folder / f"root-{len(self._started)}"
        shutil.copytree(self.folder / "image", root, symlinks=True)
        mounts = [(self._volume(spec, each["name"], pod), each["mountPath"], each.get("readOnly"))
                  for each in container.get("volumeMounts", [])]
        system = [Path("/dev"), Path("/usr"), *Path("/").glob("lib*"), PROGRAMS.parent]
        mounts += [(path, path, False) for path in system]
        steps = [["mount", "--bind", root, root]]
        for source, target, read_only in mounts:
            steps += [["mkdir", "-p", f"{root}{target}"],
                      ["mount", "--rbind", source, f"{root}{target}"]]
            steps += [["mount", "-o", "remount,bind,ro", f"{root}{target}"]] if read_only else []
        steps += [["mount", "-t", "proc", "proc", root / "proc"],
                  ["mount", "-o", "remount,bind,ro", root],
                  ["exec", "chroot", root, "/image/env", "PATH=/image", *command]]
        script = " && ".join(shlex.join(map(str, step)) for step in steps)
        image = {"LANG": "C.UTF-8", "HOME": "/tmp", "DSMSG_CONFIG": "/etc/dsmsg/node.toml"}
        self._started.append(Container(
            ["unshare", "--mount", "--pid", "--kill-child", "sh", "-c", script],
            {"PATH": "/usr/sbin:/usr/bin"} | image | variables | more,
            self.folder / f"{pod or container['name']}-{len(self._started)}.log"))
        return self._started[-1]

    def prepare(self, number, command=None):
        return self.start(
            self._stateful, f"{self.name}-{number}", kind="initContainers", command=command)

    def offer_backup(self):
        return self.start(self.workload("Job", "restore"), DSMSG_HOST=address_of(RESTORER))

    def start_nodes(self, *numbers):
        for number in numbers:
            if "initContainers" in template_of(self._stateful)["spec"]:
                self.prepare(number).finish()
            self._started_as[number] = template_of(self._stateful)["spec"]["containers"][0]
            self.nodes[number] = self.start(
                self._stateful, f"{self.name}-{number}", DSMSG_HOST=address_of(number))
        for number in numbers:
            await_that(lambda: self.probe(number, "startup"), self.nodes[number].logged)

    def execute(self, number, *command, code=0):
        return self.start(self._stateful, f"{self.name}-{number}", command=command).finish(code)

    def delete(self, number):
        """In good order."""
        if lifecycle := self._started_as[number].get("lifecycle"):
            self.execute(number, *lifecycle["preStop"]["exec"]["command"])
        self.nodes[number].send(signal.SIGTERM)
        self.nodes.pop(number).finish()

    def kill(self, *numbers):
        for number in numbers:
            self.nodes.pop(number).kill()

    def lose_volumes(self, *numbers):
        self.kill(*numbers)
        for number in numbers:
            shutil.rmtree(self.claim(f"data-{self.name}-{number}"))

    def ask(self, number, method, path, body=None, *, token=None, scheme=None):
        """The status and the text. Like a probe, it checks no certificate."""
        place = {"host": address_of(number), "port": 8000, "timeout": 10}
        scheme = scheme or self._started_as[number]["livenessProbe"]["httpGet"].get("scheme")
        if scheme == "HTTPS":
            link = http.client.HTTPSConnection(**place, context=ssl._create_unverified_context())
        else:
            link = http.client.HTTPConnection(**place)
        token = self.secret("admin") if token is None else token
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(link):
            link.request(method, path, body and json.dumps(body),
                         {"Authorization": f"Bearer {token}"} if token else {})
            answer = link.getresponse()
            return answer.status, answer.read().decode()
        return 0, ""

    def probe(self, number, kind="readiness"):
        asked = self._started_as[number][f"{kind}Probe"]["httpGet"]
        return self.ask(
            number, "GET", asked["path"], token="", scheme=asked.get("scheme", "HTTP"))[0] == 200

    def await_ready(self):
        for number, node in self.nodes.items():
            await_that(lambda: self.probe(number), node.logged)
