# SPDX-License-Identifier: GPL-3.0-or-later
"""AsyncClient, and `async def` handlers of both clients."""

import asyncio
import time
import unittest
from contextvars import ContextVar
from typing import Any

from shared_node import SharedNodeTest

from dsmsg import AsyncClient, Client, Draft, Message, Refused, Unavailable


class TestAsyncio(SharedNodeTest, unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().set_debug(False)
        self.other = AsyncClient([self.url])
        self.addAsyncCleanup(self.other.close)

    def test_both_clients_have_the_same_methods(self) -> None:
        def names(thing: object) -> set[str]:
            return {name for name in dir(thing) if not name.startswith("_")}

        self.assertEqual(names(AsyncClient), names(Client))
        self.assertEqual(names(self.other.queue("q")), names(self.client.queue("q")))

    async def test_sends_keep_the_order_and_the_payload_of_their_calls(self) -> None:
        payload, sends = [0], []
        for payload[0] in range(1500):
            ack = "all" if payload[0] % 500 == 7 else ""
            sends.append(self.other.send(payload, self.name, ack, key="k"))
        await asyncio.gather(*sends)
        received = self.other.subscribe(self.name)
        for number in range(1500):
            self.assertEqual((await anext(received)).payload, [number])

    async def test_a_refused_or_cancelled_send_spares_its_neighbours(self) -> None:
        sends = [
            self.other.send("first", self.name),
            self.other.send("x" * 9_000_000, self.name),
            self.other.send("wrong", self.name, ttl=-1),
            self.other.send("cancelled", self.name + ".other"),
            self.other.send("last", self.name),
        ]
        tasks = [asyncio.create_task(send) for send in sends]
        await asyncio.sleep(0)
        tasks[3].cancel()
        with self.assertRaises(Refused) as wrong:
            await tasks[2]
        await asyncio.gather(*tasks, return_exceptions=True)
        self.assertEqual([draft.payload for draft in wrong.exception.drafts], ["wrong"])
        self.assertEqual(self.payloads(), ["first", "last"])

    async def test_close_drains_sends_and_ends_readers(self) -> None:
        async def read() -> list[Message]:
            return [message async for message in self.other.inbox(self.name + ".empty")]

        reader = asyncio.create_task(read())
        question = asyncio.create_task(self.other.ask(1, self.name + ".mute", timeout=600))
        sends = [asyncio.create_task(self.other.send(n, self.name)) for n in range(20)]
        await self.other.close()
        with self.assertRaises(Unavailable):
            await question
        self.assertEqual(self.payloads(), list(range(20)))
        self.assertEqual((await reader, len(await asyncio.gather(*sends))), ([], 20))
        with self.assertRaisesRegex(RuntimeError, "closed"):
            await self.other.send(1, self.name)

    async def test_readers_go_on_after_a_cancelled_wait(self) -> None:
        inbox = self.other.inbox(self.name)
        readers = [self.other.subscribe(self.name), inbox]
        for reader in readers:
            with self.assertRaises(asyncio.TimeoutError):
                await asyncio.wait_for(anext(reader), 0.05)
        self.add(1, 2, 3)
        for reader in readers:
            self.assertEqual([(await anext(reader)).payload for _ in range(2)], [1, 2])
        await inbox.aclose()
        self.assertEqual([message async for message in inbox], [])
        self.assertEqual((await anext(self.other.inbox(self.name))).payload, 2)

    async def test_cancelled_work_finishes_its_job(self) -> None:
        async def handle(job: Message) -> Draft:
            work.cancel()
            await asyncio.sleep(0.05)
            return Draft(job.payload, self.name + ".out")

        self.add(1, 2)
        work: asyncio.Task[None] = asyncio.create_task(self.other.work(self.name, handle))
        await asyncio.wait([work])
        self.assertEqual((work.cancelled(), self.payloads(".out")), (True, [1]))
        waiting = [job async for job in self.other.queue(self.name).jobs("ready")]
        self.assertEqual([(job.payload, job.attempts) for job in waiting], [(2, 0)])

    async def test_a_handler_that_is_cancelled_fails_only_its_job(self) -> None:
        async def handle(job: Message) -> None:
            if job.payload == "cancelled":
                raise asyncio.CancelledError
            await self.other.stop()

        await self.other.queue(self.name).configure(attempts=1)
        self.add("cancelled", "last")
        with self.assertLogs("dsmsg"):
            await self.other.work(self.name, handle)
        self.assertEqual(self.states(), ["dead", "done"])

    async def test_a_job_does_not_see_the_context_of_the_one_before(self) -> None:
        tenant, seen = ContextVar("tenant", default="nobody"), []

        async def handle(job: Message) -> None:
            seen.append(tenant.get())
            tenant.set(job.payload)
            if job.payload == "last":
                await self.other.stop()

        self.add("first", "last")
        await self.other.work(self.name, handle)
        self.assertEqual(seen, ["nobody", "nobody"])

    async def test_a_blocked_loop_keeps_its_lease(self) -> None:
        async def handle(job: Message) -> None:
            time.sleep(1.5)
            states.extend(self.states())
            self.other.stop()

        states: list[str] = []
        self.add(1)
        await self.other.work(self.name, handle, lease=1)
        self.assertEqual(states + self.states(), ["leased", "done"])

    async def test_questions_are_answered_by_both_kinds_of_handler(self) -> None:
        async def double(question: Message) -> Any:
            return question.payload * 2

        handlers = {self.name: double, self.name + ".plain": lambda question: b"\xff"}
        answering = [asyncio.create_task(self.other.answer(*one)) for one in handlers.items()]
        doubled, plain = await asyncio.gather(*(self.other.ask(21, name) for name in handlers))
        self.assertEqual((doubled.payload, plain.body().data), (42, b"\xff"))
        await self.other.stop()
        await asyncio.gather(*answering)

    def test_client_runs_async_handlers_in_one_loop(self) -> None:
        async def handle(job: Message) -> Draft:
            loops.append(asyncio.get_running_loop())
            while len(loops) < 3:
                await asyncio.sleep(0.01)
            self.client.stop()
            return Draft(job.payload, self.name + ".out")

        loops: list[object] = []
        self.add(1, 2, 3)
        self.client.work(self.name, handle, jobs=3)
        self.assertEqual((len(set(loops)), sorted(self.payloads(".out"))), (1, [1, 2, 3]))
