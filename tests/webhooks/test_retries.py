# SPDX-License-Identifier: GPL-3.0-or-later
"""A source's retries are accepted for as long as it retries, and its event is stored once."""

from cluster import await_that
from links import Answer
from sources import FORM, HookTest, await_everywhere, create_hook, deliver
from test_senders import mailgun_fields

HOUR = 3600


class Mailgun(HookTest):
    def post(self, name: str, fields: dict[str, str], event: str) -> Answer:
        body = {"signature": fields, "event-data": {"id": event, "timestamp": 1.5}}
        return self.source.once("POST", f"/hooks/{name}", body)


class MailgunTest(Mailgun):
    def test_a_retry_has_the_first_signature_for_eight_hours(self) -> None:
        create_hook(self.root, "late", "mailgun")
        tokens = [f"t{minutes}" for minutes in (5, 90, 485)]
        for token in tokens * 2:
            fields = mailgun_fields(token, age=60 * int(token[1:]))
            self.assert_status(self.post("late", fields, "e" + token), 200)
        self.assertIn("behind", self.post("late", mailgun_fields("t", age=13 * HOUR), "e").reason)
        self.assertEqual(self.ids("late"), ["et5-1.5", "t90", "t485"])

    def test_a_replayed_signature_carries_no_second_event(self) -> None:
        create_hook(self.root, "replayed", "mailgun")
        fields = mailgun_fields("1a", age=2 * HOUR)
        for event in ("real", "forged"):
            self.assert_status(self.post("replayed", fields, event), 200)
        form = "&".join(map("=".join, fields.items())).encode()
        self.source.once("POST", "/hooks/replayed", form, headers={"Content-Type": FORM})
        shifted = fields | {"timestamp": fields["timestamp"] + "1", "token": "a"}
        self.assert_status(self.post("replayed", shifted, "shifted"), 403)
        stored = self.root.messages(recipient="replayed")
        self.assertEqual([one["payload"]["event-data"]["id"] for one in stored], ["real"])

    def test_a_late_retry_of_a_stored_event_is_not_stored_again(self) -> None:
        create_hook(self.root, "known", "mailgun")
        self.assert_status(self.post("known", mailgun_fields("a"), "old"), 200)
        await_everywhere(self.root)
        self.assert_status(self.post("known", mailgun_fields("a", age=2 * HOUR), "old"), 200)
        self.assertEqual(self.ids("known"), ["old-1.5"])

    def test_a_hook_with_id_from_takes_late_events_too(self) -> None:
        create_hook(self.root, "chosen", "mailgun", id_from="body:event-data.id")
        late = mailgun_fields("b", age=2 * HOUR)
        for fields, event in (mailgun_fields("a"), "early"), (late, "late"), (late, "late"):
            self.assert_status(self.post("chosen", fields, event), 200)
        self.assertEqual(self.ids("chosen"), ["early", "b"])

    def test_a_late_event_without_an_id_has_its_token(self) -> None:
        create_hook(self.root, "bare", "mailgun")
        for _ in range(2):
            body = {"signature": mailgun_fields("a", age=2 * HOUR)}
            self.assert_status(self.source.once("POST", "/hooks/bare", body), 200)
        self.assertEqual(self.ids("bare"), ["a"])


class ForgettingTest(Mailgun):
    def test_no_rule_forgets_an_id_while_its_source_repeats_it_unless_it_is_named(self) -> None:
        fields, kinds = mailgun_fields("t"), {"git": "github", "named": "github", "mail": "mailgun"}

        def stored_by_all() -> dict[str, int]:
            self.source = self.source.at_follower
            await_that(lambda: self.post("mail", fields, "e").status == 200)
            for name in ("git", "named"):
                # An id that is forgotten just now gets 503, and its source repeats it.
                await_that(lambda to=name: deliver(self.source, to, "github", "e").status == 200)
            return {name: self.counts(name)["stored"] for name in kinds}

        for name, kind in kinds.items():
            create_hook(self.root, name, kind)
        self.root.ok("POST", "/cluster/retention", {"forget_ids_after": 0.001})
        for name in kinds:
            own = {} if name == "git" else {"forget_ids_after": 0.001}
            self.root.ok("POST", "/cluster/retention", {"recipient": name, "max_age": 0.001} | own)
        await_that(lambda: stored_by_all()["named"] > 2)
        self.assertEqual([self.counts(name)["stored"] for name in ("git", "mail")], [1, 1])

        self.cluster.restart_all()
        before = stored_by_all()
        await_that(lambda: stored_by_all()["named"] > before["named"] + 1)
        self.assertEqual(stored_by_all() | {"named": 0}, before | {"named": 0})
        self.assertLessEqual(max(before["git"], before["mail"]), 1)
