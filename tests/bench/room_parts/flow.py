# SPDX-License-Identifier: GPL-3.0-or-later
"""A camera sends many times the size of the disks. Then a queue without workers fills the room."""

import functools
import os
import shutil
import subprocess
import threading
import time
import unittest
from argparse import Namespace
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from cluster import Node, await_that
from wire import Device

from .nodes import MB, Demands, Nodes
from .users import SmallUsers, work_off

SHARE_IN_WINDOW = 0.15  #: of the room; the ordering window holds what was sent within it
PICTURE_BYTES, JOB_BYTES = 500_000, 100_000


class SmallNode(Node):
    def __init__(self, disk: int, *arguments: Any, **named: Any) -> None:
        super().__init__(*arguments, **named)
        self.data.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={disk},mode=700", "tmpfs", self.data],
                       check=True)

    def __exit__(self, *_: object) -> None:
        self.kill()
        subprocess.run(["umount", self.data], check=True)
        self.check_no_crash()


class Flow(Nodes):
    def __init__(self, options: Namespace) -> None:
        self.node_type = functools.partial(SmallNode, options.disk)
        super().__init__(options.window, "--room", "auto")
        self.options, self.picture = options, os.urandom(PICTURE_BYTES)
        self.refused_pictures, self.next_send = 0, 0.0

    def connect(self) -> None:
        self.close_to_strangers()
        self.room_bytes = await_that(lambda: self.room()["room"], "the cluster has no room")
        self.camera = Device(self.nodes[self.leading].port, token=self.root.secret)

    def pace(self, size: int) -> None:
        time.sleep(max(self.next_send - time.monotonic(), 0))
        windows = size / (SHARE_IN_WINDOW * self.room_bytes)
        self.next_send = time.monotonic() + windows * self.options.window / 1000

    def take_picture(self) -> None:
        self.pace(PICTURE_BYTES)
        self.refused_pictures += self.camera.publish("home/camera", self.picture, retain=True) != 0

    def disk_used(self) -> int:
        return max(shutil.disk_usage(node.data).used for node in self.nodes)

    def film(self) -> Demands:
        disk, peaks = self.options.disk, []
        print(f"times  MB a second  peak of disks MB  MB used of {self.room_bytes // MB}")
        for times in range(1, self.options.times + 1):
            began, peak = time.monotonic(), 0
            for _ in range(0, disk, PICTURE_BYTES):
                self.take_picture()
                peak = max(peak, self.disk_used())
            peaks.append(peak)
            print(f"{times:5} {disk / MB / (time.monotonic() - began):12.1f} {peak // MB:17} "
                  f"{self.room()['used'] // MB:8}", flush=True)
        early, late = max(peaks[:len(peaks) // 2]), max(peaks[len(peaks) // 2:])
        yield (late <= 1.1 * early and max(peaks) <= 0.9 * disk,
               f"the disks stay flat (peaks of the halves: {early // MB} and {late // MB} MB)")
        yield not self.refused_pictures, f"no picture is refused ({self.refused_pictures} are)"

    def lose_workers(self) -> Demands:
        self.root.send("videos", "first")
        work_off(self.root, "videos")
        job = ("POST", "/send", {"recipient": "videos", "payload": "x" * JOB_BYTES})
        backlog: set[int] = set()
        while (answer := self.root.once(*job)).status == 200:
            backlog.add(answer.body["seq"])
            if len(backlog) * JOB_BYTES > 1.5 * self.room_bytes:
                break
            self.pace(2 * JOB_BYTES)
        share = len(backlog) * JOB_BYTES / self.room_bytes
        yield (answer.body.get("code") == "no_room" and share >= 0.7,
               f"a queue without workers is refused ({answer.status} at {share:.0%} of the room, "
               f"{self.disk_used() // MB} MB on disk)")
        self.refused_pictures = 0
        for _ in range(20):
            self.take_picture()
            time.sleep(1)
        refused = [one["name"] for one in self.room()["largest"] if one["refused"]]
        yield (refused == ["videos"] and not self.refused_pictures,
               f"it alone is refused ({refused}, and {self.refused_pictures} pictures)")
        began, done = time.monotonic(), work_off(self.root, "videos")
        await_that(lambda: self.root.once(*job).status == 200, "the empty queue is still refused")
        yield done == backlog, (f"it drains, and takes jobs again ({len(done)} of {len(backlog)} "
                                f"jobs, {time.monotonic() - began:.0f} s)")


def measure(options: Namespace) -> Demands:
    owner, stop = unittest.TestCase(), threading.Event()
    with Flow(options) as flow, ThreadPoolExecutor(1) as thread:
        try:
            flow.connect()
            owner.addCleanup(flow.camera.close)
            users = SmallUsers(flow, owner)
            running = thread.submit(users.run, stop)
            yield from flow.film()
            yield from flow.lose_workers()
            stop.set()
            running.result()
            yield from users.judge()
        finally:
            stop.set()
            owner.doCleanups()
