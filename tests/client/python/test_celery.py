# SPDX-License-Identifier: GPL-3.0-or-later
"""What an application of Celery does, with real workers and the installed wheel."""

import re
import time

from celery_shop import CeleryTest
from cluster import SMALL_MESSAGES, Cluster, await_that
from dsmsg import Client
from installed import SOURCE
from processes import run


class TestCelery(CeleryTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        quick = ("--ordering-window", "50", "--retention-interval", "100")
        cls.cluster = cls.enterClassContext(Cluster(*quick, *SMALL_MESSAGES, size=1))
        cls.cluster.leader()
        cls.client = cls.enterClassContext(Client(cls.cluster.addresses))

    def setUp(self):
        super().setUp()
        self.use(self.cluster)
        self.queue = self.client.queue(f"{self.namespace}.celery")

    def test_the_example_of_the_manual(self):
        manual = (SOURCE / "CELERY.md").read_text()
        program = re.search("```python\n(.*?)```", manual, re.DOTALL)[1]
        (self.folder / "tasks.py").write_text(re.sub('dsmsg://[^"]*', self.url, program))
        self.start_worker(app="tasks")
        sender, printed = re.search(r"python -c '(.*)'\n(.*\n)", manual).groups()
        self.assertEqual(self.launch(sender).stdout, printed)

    def test_canvas_and_retries_in_every_pool(self):
        for pool in ("prefork", "threads", "gevent", "solo"):
            with self.subTest(pool):
                worker = self.start_worker("-P", pool, "--without-mingle")
                found = self.evaluate("""
                    wide = chord([add.s(n, 0) for n in range(40)], total.s())
                    nested = chord([add.s(1, 1) | group(add.s(1), add.s(2)), add.s(3, 3)], echo.s())
                    works = [add.s(1, 2) | add.s(3), group(add.s(n, n) for n in range(20)), wide]
                    works += [nested, chord([], total.s()), flaky.s(), reject_once.s()]
                    [result.get(timeout=60) for result in [one.delay() for one in works]]
                """)
                doubles = list(range(0, 40, 2))
                self.assertEqual(found, [6, doubles, 780, [[3, 4], 6], 0, 2, "again"])
                worker.terminate()
                self.assertEqual(worker.wait(60), 0, self.logs())
        self.assertEqual(self.runs().count("total"), 8)
        numbers = self.queue.numbers()
        self.assertEqual((numbers.ready, numbers.leased, numbers.dead), (0, 0, 0))

    def test_a_chord_fails_with_its_part_and_can_be_applied_again(self):
        self.start_worker()
        failure, sums = self.evaluate("""
            failed = chord([add.s(1, 1), fail.s().set(countdown=0.5)], total.s())()
            try:
                failed.get(60, interval=60)
            except KeyError:
                failure = failed.result
            frozen = chord([add.s(1, 1), add.s(2, 2)], total.s())
            frozen.freeze()
            repr(failure), [frozen.delay().get(60) for _ in range(2)]
        """)
        self.assertRegex(failure, "ChordError.*Dependency .* raised KeyError")
        self.assertEqual((sums, self.await_runs(2)), ([6, 6], ["total", "total"]))

    def test_higher_priorities_go_first(self):
        self.evaluate("[echo.apply_async([p], priority=p).id for p in (0, 9, 3, 255, 5)]")
        self.start_worker("-c", "1")
        self.assertEqual(self.await_runs(5), ["9", "255", "5", "3", "0"])

    def test_a_countdown_waits_in_the_cluster_and_can_be_revoked_without_a_worker(self):
        ids = self.evaluate("""
            kept, revoked = [echo.apply_async([n], countdown=30 * 86400) for n in (1, 2)]
            revoked.revoke()
            kept.id, revoked.id
        """)
        self.start_worker()
        jobs = list(self.queue.jobs("delayed"))
        self.assertEqual([round((job.due - time.time()) / 86400) for job in jobs], [30, 30])
        for job in jobs:
            self.queue.run_now(job)
        found = self.evaluate(f"""
            kept, revoked = map(app.AsyncResult, {ids})
            revoked.get(60, propagate=False)
            kept.state, revoked.state
        """)
        self.assertEqual(found, ["PENDING", "REVOKED"])

    def test_a_task_that_outlasts_its_lease_and_its_workers_shutdown_runs_once(self):
        self.queue.configure(lease=2)
        first = self.start_worker("-P", "threads")
        id = self.evaluate("hold.delay('long').id")
        self.await_runs(1)
        self.start_worker()
        first.terminate()
        (job,) = self.queue.jobs("leased")
        await_that(lambda: (self.queue.job(job).expires or 0) > job.expires + 4, self.logs)
        self.release("long")
        self.assertEqual(first.wait(60), 0)
        self.assertEqual(self.evaluate(f"app.AsyncResult({id!r}).get(60)"), "long")
        self.assertEqual((self.runs(), self.queue.job(job).state), (["long"], "done"))

    def test_a_worker_holds_no_more_than_its_prefetch_count_and_serves_all_queues(self):
        self.evaluate("[hold.apply_async(['go'], queue=q).id for q in ['celery'] * 20 + ['mail']]")
        self.start_worker("-c", "1", "--prefetch-multiplier", "1")
        self.await_runs(1)
        mail = self.client.queue(f"{self.namespace}.mail")
        await_that(lambda: self.queue.numbers().leased + mail.numbers().leased == 1)
        self.release("go")
        self.await_runs(21)
        (letter,) = await_that(lambda: list(mail.jobs("done")))
        self.assertLessEqual(letter.attempts, 1)

    def test_a_warm_shutdown_costs_a_prefetched_task_no_attempt(self):
        self.queue.configure(attempts=1)
        self.evaluate("hold.delay('go').id, echo.delay('prefetched').id")
        worker = self.start_worker("-c", "1")
        self.await_runs(1)
        await_that(lambda: "celery_app.echo[" in self.logs(), self.logs)
        # Celery's shutdown forgets a task if the pool has not yet reported its begin.
        await_that(lambda: self.evaluate("(app.control.inspect().active() or {}).get('w1@test')"))
        worker.terminate()
        await_that(lambda: "Warm shutdown" in self.logs(), self.logs)
        self.release("go")
        self.assertEqual(worker.wait(60), 0)
        self.start_worker()
        self.assertEqual(self.await_runs(2), ["go", "'prefetched'"])

    def test_the_backend_rpc_gets_a_result_that_came_before_the_first_get(self):
        self.settings = {"result_backend": "rpc://"}
        self.start_worker("-c", "1")
        found = self.evaluate("""
            result = add.delay(1, 2)
            echo.delay("later")
            while not Path("runs").exists():
                time.sleep(0.01)
            type(app.backend).__name__, result.get(60)
        """)
        self.assertEqual(found, ["RPCBackend", 3])

    def test_kombu_can_get_a_message_and_give_it_back(self):
        found = self.evaluate("""
            with app.connection() as connection, connection.SimpleQueue("plain") as queue:
                queue.put({"order": 12})
                queue.get_nowait().requeue()
                message = queue.get_nowait()
                message.ack()
            message.payload, message.delivery_info["redelivered"]
        """)
        self.assertEqual(found, [{"order": 12}, True])
        self.assertEqual(self.client.queue(f"{self.namespace}.plain").numbers().totals["done"], 1)

    def test_inspect_events_and_terminate(self):
        self.start_worker("-E")
        self.start_worker("-E")
        pings, active, state, events = self.evaluate("""
            seen, sent = [], []
            with app.connection() as connection:
                receiver = app.events.Receiver(connection, {"task-started": seen.append})
                # The receiver opens its own connection, and gets no event from before that.
                receiver.on_consume_ready = lambda *_, **__: sent.append(hold.delay("never"))
                for _ in receiver.itercapture(timeout=60):
                    if seen:
                        break
            (result,) = sent
            inspect = app.control.inspect(timeout=60, limit=2)
            active = [task["args"] for tasks in inspect.active().values() for task in tasks]
            result.revoke(terminate=True)
            result.get(60, propagate=False)
            sorted(inspect.ping()), active, result.state, [one["uuid"] == result.id for one in seen]
        """)
        self.assertEqual(pings, ["w1@test", "w2@test"])
        self.assertEqual((active, state, events), ([["never"]], "REVOKED", [True]))
        queues = {numbers.queue for numbers in self.client.queues(self.namespace)}
        self.assertEqual(queues, {f"{self.namespace}.celery", f"{self.namespace}.mail"})

    def test_durable_queues_of_commands_and_events_store_nothing(self):
        self.settings = {"control_queue_durable": True, "control_queue_exclusive": False,
                         "event_queue_durable": True, "event_queue_exclusive": False}
        self.test_inspect_events_and_terminate()

    def celery(self, *arguments):
        """What a command prints that is given the URL and no application."""
        return run(self.installed.python, "-m", "celery", "-b", self.url, *arguments,
                   cwd=self.folder, env=self.installed.environment).stdout

    def test_commands_know_a_list_of_nodes_without_an_application(self):
        self.url = self.url.replace("//", "//" + self.url.split("/")[2] + ",")
        self.start_worker()
        self.assertIn("answers; no token", self.celery("dsmsg"))
        self.assertIn("pong", self.celery("inspect", "-d", "w1@test", "-t", "60", "ping"))
        self.assertIn("transport:dsmsg", self.celery("report"))
        self.assertIn(self.namespace, self.celery("inspect", "-d", "w1@test", "-t", "60", "conf"))

    def test_options_of_other_brokers_are_named_in_warnings(self):
        self.settings = {"broker_transport_options": {"visibility_timeout": 5, "max_retries": 1},
                         "result_backend_transport_options": {"global_keyprefix": "a"}}
        self.evaluate("""
            from kombu import Queue
            bounded = Queue("bounded", queue_arguments={"x-max-length": 5, "x-max-priority": 9})
            [add.apply_async((1, 1), queue=bounded).id for _ in range(2)]
        """)
        self.assertEqual(sorted(re.findall(r"(\S+) of .* has no effect", self.said)),
                         ["global_keyprefix", "visibility_timeout", "x-max-length"])

    def test_broadcasts_and_bindings_that_only_a_worker_knows(self):
        self.start_worker(FEED="yes")
        self.start_worker()
        self.evaluate("""
            for key in ("sport", "sport.chess.blitz", "sports"):
                echo.apply_async([key], exchange="news", routing_key=key)
            echo.apply_async(["all"], queue="everybody").id
        """)
        self.assertRegex(self.said, "may not run: no durable queue .* 'sports'")
        self.assertEqual(self.said.count("may not run"), 1)
        expected = ["'all'", "'all'", "'sport'", "'sport.chess.blitz'"]
        self.assertEqual(sorted(self.await_runs(4)), expected)

    def test_what_a_worker_cannot_run_is_dead(self):
        self.evaluate("app.send_task('from.the.next.release').id")
        self.client.send("by hand", self.queue.name)
        self.start_worker()
        await_that(lambda: self.queue.numbers().dead == 2, self.logs)
        unknown, foreign = sorted(self.queue.jobs("dead"), key=lambda job: job.seq)
        self.assertIn("not registered", unknown.reason)
        self.assertIn("not a Celery message", foreign.reason)

    def test_odd_values_and_the_limit_of_size(self):
        self.settings = {"accept_content": ["json", "pickle"]}
        self.start_worker()
        same, large, refusal = self.evaluate("""
            values = [None, "", "Grüße \\udc80 \\0", 10**30, b"\\xff", ["x"] * 180_000]
            ways = [{}, {"serializer": "pickle", "compression": "zlib"}]
            same = [echo.apply_async([v], **way).get(60) == v for v in values for way in ways]
            same += [add.apply_async([1, 1], task_id="a/+#% ü" * 60).get(60) == 2]
            try:
                echo.delay("x" * 2_000_000)
            except Exception as error:
                refusal = str(error)
            all(same), repr(large.delay(2_000_000).get(60, propagate=False)), refusal
        """)
        self.assertTrue(same)
        self.assertIn("max-payload-bytes", large)
        self.assertIn("max-payload-bytes", refusal)

    def test_states_on_the_way_and_forget(self):
        self.start_worker()
        found = self.evaluate("""
            states = []
            def see(meta):
                states.append(meta["status"])
                Path("go").touch()
            result = hold.delay("go")
            result.get(60, on_message=see)
            result.forget()
            states, result.state
        """)
        self.assertEqual(found, [["HOLDING", "SUCCESS"], "PENDING"])

    def test_reading_a_result_uses_the_index_and_skips_earlier_states(self):
        found = self.evaluate("""
            backend, paths = app.backend, []
            for number in range(200):
                backend.store_result("busy", number, "PROGRESS")
            request = backend.site.cluster.request
            async def counted(method, path, *rest):
                answer = await request(method, path, *rest)
                paths.append((path, len(answer["messages"])))
                return answer
            backend.site.cluster.request = counted
            info = app.AsyncResult("busy").info
            info, sum(count for _, count in paths), any("before" in path for path, _ in paths)
        """)
        self.assertEqual(found, [199, 2, False])

    def test_nothing_stays(self):
        self.settings = {"result_expires": 1, "result_chord_expires": 30}
        self.start_worker("--without-heartbeat", "--without-mingle")
        self.evaluate("chord([add.s(1, 1), add.s(2, 2)], total.s())().id")
        self.await_runs(1)
        self.assertEqual(self.queue.numbers().settings["keep_done"], 600)
        self.queue.configure(keep_done=0)

        def kept():
            messages = self.client.request("GET", "/messages?limit=1000&before=999999")["messages"]
            names = {one["recipient"] for one in messages if one.get("ttl") != 30}
            return {name.partition("/")[0] for name in names if name.startswith(self.namespace)}

        await_that(lambda: kept() == {f"{self.namespace}.bindings"}, kept)

    def test_a_token_goes_to_another_machine_without_tls_only_on_request(self):
        program = (
            "from dsmsg.celery._site import Site, Url\n"
            "for url in 'n1:1', 'n1:1?tls=off', '127.0.0.1:1':\n"
            "    rewritten = Url.read('dsmsg://:secret@' + url).written('secret')\n"
            "    print(*Site(Url.read(rewritten)).session.access.nodes)"
        )
        self.assertEqual(self.launch(program).stdout.split(),
                         ["https://n1:1", "http://n1:1", "http://127.0.0.1:1"])

    def test_wrong_urls_name_their_fault_and_hide_the_token(self):
        for rest, fault in {
            "?cert=x": "unknown option", "?timeout=soon": "in seconds", "/a.b": "namespace",
            "?tls=no": "only be off", "?tls=off&ca=ca.pem": "only be off",
            "?ca=missing": "No such file", "?token_file=missing": "No such file",
        }.items():
            self.url = "dsmsg://:secret@127.0.0.1:1" + rest
            said = self.launch("from celery_app import *; add.delay(1, 1)").stderr
            self.assertRegex(said, f"ImproperlyConfigured: .*{fault}")
            self.assertNotIn("secret", said)
