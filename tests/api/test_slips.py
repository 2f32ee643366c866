# SPDX-License-Identifier: GPL-3.0-or-later
"""Every route and frame refuses, by name, a field or parameter that it would otherwise ignore.

The fields come from /openapi.json, so a new one is tried without a line here. DSMSG_SEED chooses
other typos.
"""

import copy
import os
import random
import re
import unittest

from description import Field
from edges import ABSENT
from findings import Findings
from nodes import Setup, SteeredCluster
from run import Run
from wire import begin

SEED = int(os.environ.get("DSMSG_SEED", "1"))
# The source of a webhook and the library of an MQTT client own these addresses.
FOREIGN = ("/hooks/{name}", "/mqtt")
# No type is coerced to these. A number is as good as its digits, so it is no wrong string.
WRONG_IN_BODY = {"string": (True, [[1]], {"a": 1}), "integer": ("9", True, 1.5, [1]),
                 "number": ("soon", True, [1]), "boolean": ("true", 1, [True]),
                 "array": (7, "a", True), "object": (7, "a", True)}
WRONG_IN_QUERY = {"integer": ("nine", "1.5"), "number": ("soon", "1,5"), "boolean": ("maybe", "2")}
# Valid bodies for the nested objects that the usual samples lack.
BODIES = {"POST /mqtt/users": {"users": [{"name": "lamp", "allow": ["publish:a"]}]},
          "POST /append_entries": {"term": 1, "leader_id": "n0", "prev_log_index": 0,
                                   "prev_log_term": 0, "leader_commit": 0,
                                   "entries": [{"term": 1}]}}


def misspelt(word, rng):
    at = rng.randrange(len(word))
    return rng.choice((word[:at] + "q" + word[at:], word[:at] + "qq" + word[at + 1:], word.upper()))


def forms_of(schema):
    return schema.get("anyOf", [schema])


def wrong_values(field):
    if field.place == "query":
        return WRONG_IN_QUERY.get(field.schema.get("type"), ())
    if "anyOf" in field.schema:
        return (True,) if all(form.get("type") not in (None, "boolean")
                              for form in forms_of(field.schema)) else ()
    return WRONG_IN_BODY.get(field.schema.get("type"), ())


def value_at(request, field):
    value = request.query if field.place == "query" else request.body
    for step in field.steps:
        try:
            value = value[step]
        except (KeyError, IndexError, TypeError):
            return 1
    return value


class Slips(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = cls.enterClassContext(SteeredCluster(Setup(True, "forward", "sync_quorum")))
        cls.run_ = Run(cluster, SEED, Findings())
        cls.samples = [cls.run_.samples.valid(operation, rich=True)
                       for operation in cls.run_.operations if operation.path not in FOREIGN]
        for sample in cls.samples:
            sample.body = BODIES.get(sample.operation.name, sample.body)

    def setUp(self):
        self.rng, self.faults, self.tried = random.Random(f"{SEED} {self.id()}"), [], 0

    def expect_refusal(self, sample, word, *changes):
        request = copy.copy(sample)
        if sample.operation.frame == "pub" and changes[0][0].steps[0] == "message":
            request.body = {"type": "pub", "ref": 1, "message": sample.body["messages"][0]}
        for field, value in changes:
            request.put(field, value)
        request = self.run_.addressed(request)
        answer = self.run_.cluster.await_that(
            lambda: (got := begin(request, request.node.link).receive()).status != 503 and got,
            f"{request} gets 503")
        reasons = [part.get("reason", "") for part in (
            answer.json(), *answer.json().get("results", []), *answer.json().get("frames", []))]
        is_refused = answer.status == 400 or '"bad_request"' in answer.body.decode()
        self.tried += 1
        if not is_refused or not any(word.lower() in reason.lower() for reason in reasons):
            self.faults.append(f"{request.operation}, {changes[-1][0]} = {changes[-1][1]!r}: "
                               f"{answer.status} {' '.join(filter(None, reasons))}")

    def assert_all_refused(self, at_least):
        self.assertEqual(len(self.faults), 0, "\n" + "\n".join(self.faults))
        self.assertGreaterEqual(self.tried, at_least)

    def named_fields(self):
        return [(sample, field) for sample in self.samples for field in sample.operation.fields
                if field.place in ("query", "body") and field.word]

    def test_an_added_name_is_refused(self):
        for sample in self.samples:
            word = f"extra_{self.rng.randrange(1000)}"
            bodies = [field for field in sample.operation.fields if field.place == "body"]
            places = [Field("body", (*field.steps, word), {}) for field in bodies
                      if any("properties" in form for form in forms_of(field.schema))]
            if not sample.operation.frame:
                places.append(Field("query", (word,), {}))
            if not bodies:
                places.append(Field("body", (word,), {}))
            for place in places:
                self.expect_refusal(sample, word, (place, 1))
        self.assert_all_refused(2 * len(self.samples))

    def test_a_misspelt_name_is_refused(self):
        for sample, field in self.named_fields():
            names_the_frame = sample.operation.frame and field.word == "type"
            if field.steps[-1] == field.word and not names_the_frame:
                word = misspelt(field.word, self.rng)
                slip = Field(field.place, (*field.steps[:-1], word), {})
                self.expect_refusal(sample, word, (field, ABSENT), (slip, value_at(sample, field)))
        self.assert_all_refused(500)

    def test_a_value_of_another_type_is_refused(self):
        for sample, field in self.named_fields():
            for value in wrong_values(field):
                is_element = field.steps[-1] != field.word  # its refusal may use the singular
                word = re.sub("(ie)?s$", "", field.word) if is_element else field.word
                self.expect_refusal(sample, word, (field, value))
        self.assert_all_refused(400)

    def test_a_word_outside_the_choices_is_refused(self):
        for sample, field in self.named_fields():
            if any("enum" in form for form in forms_of(field.schema)):
                self.expect_refusal(sample, field.word, (field, "none-of-them"))
        self.assert_all_refused(50)

    def test_a_second_value_is_refused(self):
        ask = self.run_.cluster.ask
        node = self.run_.cluster.leading
        answer = ask(node, "GET", "/messages?recipient=a&recipient=b")
        self.assertEqual((answer.status, "recipient is given twice" in str(answer)), (400, True))
        self.assertEqual(ask(node, "POST", "/in/a?header=x:1&header=x:2", {}).status, 200)
