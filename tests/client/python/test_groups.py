# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of groups, their exceptions, and a handler that puts off its group."""

import asyncio
from collections import Counter
from datetime import timedelta

from dsmsg import AsyncClient, Draft, Postpone, Refused
from shared_node import SharedNodeTest


class TestGroups(SharedNodeTest):
    def fill(self, groups):
        return self.client.send_many(Draft(0, self.name, group=group) for group in groups)

    def taken(self):
        answer = self.client.request("POST", f"/queue/{self.name}/take", {"max": 100})
        return Counter(job["group"] for job in answer["messages"])

    def test_an_exception_replaces_the_limit_of_the_queue_until_it_is_removed(self):
        self.assertEqual(self.queue.configure(group_concurrency=1)["group_concurrency"], 1)
        self.queue.configure_group(7, concurrency=2)
        last = self.fill("aaa777")[-1]
        self.assertEqual(self.taken(), {"a": 1, "7": 2})
        self.assertEqual(self.queue.job(last).group_limit, "concurrency")
        (limits,) = self.queue.groups()
        self.assertEqual(vars(limits), {
            "group": "7", "concurrency": 2, "rate": None, "rate_period": None, "paused": False})
        self.queue.configure_group(7, concurrency=None)
        self.assertEqual(list(self.queue.groups()), [])
        self.assertRaises(Refused, self.queue.configure_group, "a", concurency=1)

    def test_each_group_has_its_own_rate(self):
        self.queue.configure(group_rate=2, group_rate_period=timedelta(hours=1))
        self.queue.configure_group("b", rate=1, rate_period=timedelta(hours=1))
        last = self.fill("aaabbb")[-1]
        self.assertEqual(self.taken(), {"a": 2, "b": 1})
        self.assertEqual(self.queue.job(last).group_limit, "rate")

    def test_asyncio_pauses_groups_and_lists_all_pages(self):
        async def main():
            async with AsyncClient(self.url) as client:
                queue = client.queue(self.name)
                for first in range(0, len(names), 50):
                    await asyncio.gather(*map(queue.pause_group, names[first:first + 50]))
                self.assertCountEqual([one.group async for one in queue.groups()], names)
                self.assertEqual(self.taken(), {"b": 1})
                await queue.resume_group("a")
                self.assertEqual(self.taken(), {"a": 1})

        names = ["a", *(f"group &{number}" for number in range(1100))]
        self.fill("ab")
        asyncio.run(main())

    def test_a_handler_puts_off_its_group_and_no_other(self):
        def call(job):
            seen.append(job.group)
            if seen == ["a"]:
                raise Postpone("too many requests", timedelta(hours=1), group=True)

        seen = []
        first, second, *_ = self.fill("aabb")
        self.client.work(self.name, call, drain=True)
        self.assertEqual(seen, list("abb"))
        self.assertEqual(self.queue.job(second).group_limit, "put_off")
        self.queue.resume_group("a")
        self.client.work(self.name, call, drain=True)
        self.assertEqual((self.queue.job(first).state, self.queue.job(second).state),
                         ("delayed", "done"))
