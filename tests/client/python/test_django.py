# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks of a Django application, from enqueue() to their results."""

from cluster import await_that
from django_site import Raised, SiteTest


class TestTasks(SiteTest):
    def test_life_of_a_task(self):
        site = self.site
        enqueued = site("result = hold.enqueue(gate='open')\nresult")
        self.assertEqual(site.result(enqueued), enqueued)
        self.assertEqual((enqueued["status"], enqueued["times"][1:]), ("READY", [None] * 3))
        worker = site.worker()
        site.await_note("hold open")
        running = site("result.refresh()\nresult")
        self.assertEqual((running["status"], running["times"][3]), ("RUNNING", None))
        (site.folder / "open").touch()
        done = site.finished(enqueued)
        self.assertEqual((done["status"], done["value"]), ("SUCCESSFUL", worker.pid))
        self.assertEqual((done["kwargs"], done["errors"]), ({"gate": "open"}, []))
        self.assertEqual(done["workers"], running["workers"])
        self.assertRegex(" ".join(done["workers"]), rf"^\S+-{worker.pid}-\w+$")
        self.assertEqual(done["times"], sorted(done["times"]))
        self.assertEqual(site("asyncio.run(result.arefresh())\nresult"), done)
        self.assertEqual(site("asyncio.run(hold.aget_result(result.id))"), done)

    def test_any_exception_fails_a_task_once(self):
        site = self.site
        codes = {
            "1 / 0": "ZeroDivisionError", "exit()": "SystemExit",
            "exec('raise KeyboardInterrupt')": "KeyboardInterrupt",
            "exec('raise asyncio.CancelledError')": "CancelledError",
            "exec('raise OSError(chr(1) * 99999 + chr(0xd800))')": "OSError",
        }
        calls = [(site(f"{task}.enqueue({code!r})"), name)
                 for task in ("evaluate", "evaluate_async") for code, name in codes.items()]
        self.assertEqual(site.drain().count("ZeroDivisionError: division by zero"), 2)
        for enqueued, name in calls:
            result = site.result(enqueued)
            self.assertEqual((result["status"], len(result["workers"])), ("FAILED", 1))
            ((kind, traceback),) = result["errors"]
            self.assertEqual(kind, name)
            self.assertRegex(traceback, rf"(?s)^Traceback.*return eval\(code\).*{name}")
        self.assertEqual(self.queue.numbers().dead, 0)

    def test_values_that_cannot_be_kept_are_not_retried(self):
        site = self.site
        site.options["retries"] = 3
        room = 65536 - len('{"return_value": ""}')
        kept = {f"'x' * {room}": "x" * room, "None": None, "(b'a', {1: 2})": ["a", {"1": 2}]}
        refused = {
            f"'x' * {room + 1}": "65537 bytes", "eval('[' * 101 + ']' * 101)": "100 levels",
            "float('nan')": "not JSON compliant", "{1}": "Unsupported type",
            "chr(0xd800)": "surrogates",
        }
        calls = {code: site(f"evaluate.enqueue({code!r})") for code in kept | refused}
        site.drain()
        for code, value in kept.items():
            result = site.result(calls[code])
            self.assertEqual((result["status"], result["value"]), ("SUCCESSFUL", value))
        for code, words in refused.items():
            result = site.result(calls[code])
            self.assertEqual(result["status"], "FAILED")
            self.assertIn(words, result["errors"][0][1])
        self.assertEqual(len(site.notes()), len(calls))

    def test_retries_beyond_the_attempts_and_the_history_of_a_queue(self):
        site = self.site
        site.options["retries"] = 24
        self.queue.configure(backoff=[0])
        soon, late, never = (site(f"flaky.enqueue({failures})") for failures in (2, 24, 25))
        site.drain()
        soon, late, never = map(site.result, (soon, late, never))
        self.assertEqual(soon["value"], [soon["id"], 3, 2])
        self.assertEqual([kind for kind, _ in soon["errors"]], ["KeyError"] * 2)
        self.assertTrue(soon["errors"][1][1].endswith("KeyError: 'attempt 2'\n"))
        self.assertEqual((late["value"][1], len(late["workers"])), (25, 25))
        self.assertEqual((never["status"], len(never["workers"])), ("FAILED", 25))
        self.assertIn("attempt 25", never["errors"][-1][1])

    def test_a_failed_task_is_a_failed_job_with_its_name_and_arguments(self):
        site = self.site
        enqueued = site("evaluate.enqueue(code='open(\"later\").read()')")
        site.drain()
        (job,) = self.queue.jobs("failed")
        self.assertRegex(job.job["name"], r"\.evaluate$")
        self.assertEqual(job.job["summary"], """(code='open("later").read()')""")
        self.assertRegex(job.reason, r"(?s)^Traceback.*\nFileNotFoundError")
        self.assertEqual(len(site.result(enqueued)["errors"]), 1)
        (site.folder / "later").write_text("there")
        self.assertEqual(self.queue.rerun_all(state="failed"), 1)
        site.drain()
        self.assertEqual(site.result(enqueued)["value"], "there")

    def test_failed_tasks_can_be_kept_as_dead_jobs(self):
        site = self.site
        enqueued = site("evaluate.enqueue('open(\"later\").read()')")
        site.drain(keep_failed=True)
        result = site.result(enqueued)
        ((kind, traceback),) = result["errors"]
        self.assertEqual((result["status"], kind), ("FAILED", "FileNotFoundError"))
        self.assertIn("return eval(code)", traceback)
        (site.folder / "later").write_text("there")
        self.assertEqual(self.queue.revive(), 1)
        site.drain()
        result = site.result(enqueued)
        self.assertEqual((result["value"], len(result["workers"])), ("there", 2))

    def test_priorities(self):
        order = [100, 75, 50, 20, 10, 5, 3, 2, 1, 0, -1, -2, -3, -5, -10, -20, -50, -75, -100]
        self.site(f"[mark.using(priority=p).enqueue(p) for p in {order[::-1]}]")
        odd = self.site("mark.using(priority=19).enqueue(19)")
        self.site.drain()
        self.assertEqual(list(map(int, self.site.notes())), [*order[:5], 19, *order[5:]])
        self.assertEqual(self.site(f"mark.get_result({odd['id']!r}).task.priority"), 19)

    def test_deferred_tasks_wait_in_the_cluster(self):
        site = self.site
        far = site("task = mark.using(run_after=timezone.now() + timedelta(900))\ntask.enqueue(0)")
        near = site("mark.using(run_after=timezone.now() + timedelta(seconds=2)).enqueue('near')")
        site("mark.using(run_after=timezone.now().replace(year=1900)).enqueue('past')")
        site.worker()
        enqueued_at, started_at, *_ = site.finished(near)["times"]
        self.assertGreater(started_at - enqueued_at, 1.9)
        self.assertCountEqual(site.notes(), ["past", "near"])
        self.assertEqual(self.queue.job(far["id"]).state, "delayed")
        self.assertTrue(site(f"mark.get_result({far['id']!r}).task == task"))

    def test_local_times(self):
        site = self.site
        site.settings = {"USE_TZ": False, "TIME_ZONE": "Asia/Tokyo"}
        later = site("mark.using(run_after=datetime.now() + timedelta(hours=1)).enqueue(0)")
        job = self.queue.job(later["id"])
        self.assertAlmostEqual(job.due - job.ts, 3600, delta=60)
        enqueued = site("result = mark.enqueue(1)\nresult")
        site.drain()
        self.assertAlmostEqual(site.result(enqueued)["times"][3], job.ts, delta=120)
        self.assertTrue(site("result.refresh()\nresult.finished_at <= datetime.now()"))

    def test_signals_whose_receivers_fail(self):
        site = self.site
        results = [site(f"observed.enqueue({divisor})") for divisor in (1, 0)]
        site.drain()
        self.assertEqual(site.notes(), [
            "task_enqueued READY 0 0", "task_enqueued READY 0 0", "task_started RUNNING 1 0",
            "task_finished SUCCESSFUL 1 0", "task_started RUNNING 1 0", "task_finished FAILED 1 1",
        ])
        self.assertEqual([site.result(one)["status"] for one in results], ["SUCCESSFUL", "FAILED"])

    def test_on_commit(self):
        self.site(
            "for name in ('rolled back', 'committed'):\n"
            "    with transaction.atomic():\n"
            "        transaction.on_commit(partial(mark.enqueue, name))\n"
            "        transaction.set_rollback(name == 'rolled back')\n"
            "None")
        self.site.drain()
        self.assertEqual(self.site.notes(), ["committed"])

    def test_what_cannot_be_enqueued(self):
        for code, words in {
            "mark.enqueue({1})": "TypeError", "mark.enqueue(float('inf'))": "ValueError",
            "mark.enqueue('x' * 2**20)": "Refused", "mark.using(queue_name='other')": "InvalidTask",
            "task(note).enqueue(1)": "No worker could find this task.*outermost decorator",
        }.items():
            with self.subTest(code), self.assertRaisesRegex(Raised, words):
                self.site(code)
        self.assertEqual(self.queue.numbers().ready, 0)

    def test_results_that_do_not_exist(self):
        for id in ("", 12, "default-", "default-a&seq=1", "other-a", "default-\0", "-" * 999):
            with self.subTest(id), self.assertRaisesRegex(Raised, "TaskResultDoesNotExist.*\n$"):
                self.site(f"backend.get_result({id!r})")

    def test_tasks_that_an_operator_ends(self):
        done = self.site("mark.enqueue('kept')")
        self.site.drain()
        purged = self.site("mark.enqueue(1)")
        self.queue.purge()
        cancelled = self.site("mark.enqueue(2)")
        self.queue.cancel(cancelled["id"])
        self.assertEqual(self.site.result(done)["value"], "kept")
        for enqueued, word in ((cancelled, "cancelled"), (purged, "purged")):
            result = self.site.result(enqueued)
            self.assertEqual((result["status"], result["errors"][0][0]), ("FAILED", "JobFailed"))
            self.assertIn(word, result["errors"][0][1])

    def test_finished_tasks_are_removed(self):
        site = self.site
        self.queue.configure(keep_done=3600)
        site.drain()
        mail = self.client.queue(site.options["prefix"] + "mail")
        self.assertEqual(mail.numbers().settings["keep_done"], 7 * 86400)
        self.assertEqual(self.queue.numbers().settings["keep_done"], 3600)
        results = [site(f"observed.enqueue({divisor})") for divisor in (1, 0)]
        site.drain(keep_results=1)
        path = f"/messages?recipient={self.queue.name}"
        await_that(lambda: len(self.client.request("GET", path)["messages"]) == 1)
        self.assertEqual(site.result(results[1])["status"], "FAILED")  # it stays for a week
        self.assertEqual(self.queue.cancel_all(state="failed"), 1)
        await_that(lambda: not self.client.request("GET", path)["messages"])
        for enqueued in results:
            with self.assertRaisesRegex(Raised, "TaskResultDoesNotExist"):
                site.result(enqueued)
