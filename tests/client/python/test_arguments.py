# SPDX-License-Identifier: GPL-3.0-or-later
"""Every public call refuses a misspelt, unknown or wrongly typed argument by its name.

The cases follow from the signatures, so a new argument is covered by itself. DSMSG_SEED chooses
other slips.
"""

import asyncio
import inspect
import math
import os
import random
import re
import types
import typing
from collections.abc import Iterator

from shared_node import SharedNodeTest

from dsmsg import AsyncClient, Client, Draft, JobOptions, Refused

#: A value of each type, and the annotations that allow it.
SAMPLES = [
    ("9", "str|Literal|Path"), (9, "int|float"), (1.5, "float"), (True, "bool"), (math.nan, "^$"),
    ({"name": "a"}, "Mapping|JobOptions|Iterable"), (print, "Callable"), (b"9", "^$"),
    (object(), "^$"),
]
URL = "https://shop.example/hook"


def outermost(hint) -> str:
    """The annotation, without the types of elements."""
    if typing.get_origin(hint) in (typing.Union, types.UnionType):
        return " ".join(map(outermost, typing.get_args(hint)))
    return str(typing.get_origin(hint) or hint)


def samples_for(hint, *, allowed: bool) -> list:
    text = outermost(hint)
    return [
        value for value, names in SAMPLES
        if ("Any" in text or bool(re.search(rf"\b({names})\b", text))) == allowed
    ]


async def finish(outcome):
    if inspect.isawaitable(outcome):
        await asyncio.wait_for(outcome, 30)
    elif hasattr(outcome, "__aiter__"):
        await asyncio.wait_for(anext(aiter(outcome)), 30)


class TestArguments(SharedNodeTest):
    def setUp(self) -> None:
        super().setUp()
        self.seed = os.getenv("DSMSG_SEED", "20")
        self.random = random.Random(self.seed)

    def misspelt(self, name: str, known) -> str:
        while True:
            at = self.random.randrange(len(name))
            typo = name[:at] + self.random.choice(["", name[at] * 2, name[at].upper()])
            if (typo := typo + name[at + 1:]) not in known:
                return typo

    def slips(self, hints) -> Iterator[tuple[str, object]]:
        yield "jobId", "9"
        for name, hint in hints.items():
            yield self.misspelt(name, hints), (samples_for(hint, allowed=True) or [1])[0]
            wrong = samples_for(hint, allowed=False)
            yield from ((name, value) for value in self.random.sample(wrong, min(4, len(wrong))))

    def assert_named(self, name: str, call, /, *arguments, **options) -> None:
        with self.subTest(call=call, seed=self.seed, options=options):
            with self.assertRaises((TypeError, Refused)) as caught:
                outcome = call(*arguments, **options)
                next(outcome) if isinstance(outcome, Iterator) else asyncio.run(finish(outcome))
            self.assertRegex(str(caught.exception), rf"\b{name}\b")

    def try_signature(self, call, hints) -> None:
        parameters = inspect.signature(call).parameters
        hints = {name: hints[name] for name, one in parameters.items()
                 if one.kind != one.VAR_KEYWORD}
        needed = {name: (samples_for(hints[name], allowed=True) or [[]])[0] for name in hints
                  if parameters[name].default is inspect.Parameter.empty}
        needed |= {"url": URL} if "url" in needed else {}
        for name, value in self.slips(hints):
            given = needed | {name: value}
            first = [given.pop(one) for one in hints
                     if parameters[one].kind == inspect.Parameter.POSITIONAL_ONLY]
            self.assert_named(name, call, *first, **given)

    def test_every_method(self) -> None:
        self.client.endpoint("shop").create(URL, "orders/#")
        for kind in Client, AsyncClient:
            self.try_signature(kind, typing.get_type_hints(kind.__init__))
            client = kind(self.url)
            for owner in client, client.queue(self.name), client.endpoint("shop"):
                methods = [getattr(owner, name) for name in dir(type(owner)) if name[0] != "_"]
                self.assertGreater(len(methods), 10)
                for method in methods:
                    self.try_signature(method, typing.get_type_hints(method))
        self.assertEqual(self.client.request("GET", "/messages?after=1")["messages"], [])

    def test_the_fields_of_a_draft(self) -> None:
        fields = typing.get_type_hints(Draft)
        self.try_signature(Draft, fields)
        more = {name: fields[name] for name in list(fields)[2:] if name != "sender"}
        for name, value in self.slips(more):
            self.assert_named(name, self.client.ask, 1, "bob", **{name: value})
            self.assert_named(name, self.queue.schedule, "often", 60, **{name: value})
        for name, value in self.slips(typing.get_type_hints(JobOptions)):
            self.assert_named(name, self.client.send, 1, "bob", job={name: value})
        for name, value in ("priority", 10), ("priority", -10), ("ttl", math.inf):
            self.assertRaisesRegex(ValueError, name, Draft, 1, "bob", **{name: value})

    def test_the_settings_of_a_queue(self) -> None:
        before = self.queue.configure(attempts=3)
        for name, value in before.items():
            typo = self.misspelt(name, before)
            self.assert_named(typo, self.queue.configure, **{typo: 1})
            if isinstance(value, (bool, int, float)):
                for wrong in "9", 1 if isinstance(value, bool) else True:
                    self.assert_named(name, self.queue.configure, **{name: wrong})
        self.assertEqual(self.queue.numbers().settings, before)
