# SPDX-License-Identifier: GPL-3.0-or-later
"""One table of behaviours for all clients and `dsmsg work`, so that they cannot drift apart.

A row holds for every client, except those that it names with a reason. Each cell is a test, such as
test_stop_drains_javascript. The cells share a cluster and run at once, on queues of their own.
"""

import shutil
import unittest
from collections.abc import Callable, Collection
from concurrent.futures import ThreadPoolExecutor
from unittest import TestLoader, TestSuite

import flows
import jobs
import sending
import working
from cluster import SMALL_MESSAGES, Cluster
from dsmsg import Client
from scene import ASYNCIO, COMMAND, CPP, JAVASCRIPT, PROGRAM_OF, THREADS, Scene
from sending import is_never_sent, is_stored_as
from working import fails_alone, is_done, stops_during

CELLS_AT_ONCE = 12
Check = Callable[[Scene], None]

NO_CALLS = {COMMAND: "the driver only works on queues"}
TYPED = {CPP: "the compiler refuses it"}
JSON_TEXT = {CPP: "a payload is JSON text already"}
NO_PAUSE = {COMMAND: "a command cannot ask for a pause"}
ONE_OUTPUT = {COMMAND: "the output of a command is one message"}
IN_PROCESS = dict.fromkeys((CPP, THREADS, ASYNCIO, JAVASCRIPT), "handlers run in the worker itself")

#: The name of a row, its check, and the clients that it cannot apply to.
TABLE: list[tuple[str, Check, dict[str, str]]] = [
    # Stopping. These rows wait longest, so they begin first.
    ("hung_handler_blocks_nothing", jobs.hung_handler_blocks_nothing, {}),
    ("stopped_handler_keeps_its_key", flows.stopped_handler_keeps_its_place({}, key="a"), {}),
    ("stopped_handler_keeps_its_concurrency",
     flows.stopped_handler_keeps_its_place({"group_concurrency": 1}, group="a"), {}),
    ("stop_while_nodes_hang", stops_during("hang"), {}),
    ("stop_while_nodes_are_down", stops_during("go_down"), {}),
    ("reader_stops_in_an_outage", sending.reader_stops_in_an_outage,
     NO_CALLS | {CPP: "the program asks for each page itself"}),
    ("close_ends_in_an_outage", sending.close_ends_in_an_outage, NO_CALLS),
    ("close_drains_sends", sending.close_drains, NO_CALLS),
    ("stop_drains", working.stop_drains, {}),
    ("stop_returns_a_job_on_its_way", working.stop_returns_a_job_on_its_way, {}),
    ("handler_ends_with_its_worker", working.command_ends_with_its_worker, IN_PROCESS),
    ("stop_with_a_timeout_costs_no_attempt", jobs.stop_gives_jobs_back("hold"), {}),
    ("stop_with_a_timeout_leaves_a_hung_handler", jobs.stop_gives_jobs_back("hang"), {}),
    ("running_job_is_cancelled", jobs.is_cancelled_while_it_runs, {}),
    # Single jobs.
    ("job_is_unique_while_open", jobs.is_unique_while_open, {}),
    ("job_replaces_the_waiting_one", jobs.replaces_the_waiting_one, {}),
    ("job_waiting_learns_of_a_purge", jobs.waiting_learns_of_a_purge, {}),
    ("job_has_its_own_settings", jobs.has_its_own_settings, {}),
    ("job_has_the_lease_of_its_queue", jobs.has_the_lease_of_its_queue, {}),
    ("job_reports_progress_and_a_result", jobs.reports_progress_and_a_result, {}),
    ("waiting_learns_of_a_death", jobs.waiting_learns_of_a_death, {}),
    ("done_job_is_listed_and_run_again", jobs.is_listed_and_run_again, {}),
    ("job_is_postponed", jobs.is_postponed, {}),
    ("schedule_has_an_interval", jobs.schedules_an_interval, {}),
    # Flows.
    ("flow_fan_out_is_whole", flows.fan_out_is_whole(1200), ONE_OUTPUT),
    ("flow_fan_out_beyond_one_entry_is_whole", flows.fan_out_is_whole(10_200), ONE_OUTPUT),
    ("flow_gets_nothing_from_a_cancelled_job", flows.cancelled_job_returns_nothing, {}),
    ("flow_joins_the_new_results_of_a_rerun", flows.rerun_joins_new_results, {}),
    ("flow_is_forgiven_only_what_was_seen", flows.run_forgives_only_what_it_saw, {}),
    ("flow_is_awaited_and_retried", flows.is_awaited_and_retried, NO_CALLS),
    ("flow_is_listed_and_cancelled", flows.is_listed_and_cancelled, NO_CALLS),
    # Timeouts and leases.
    ("hung_node_costs_once", sending.hung_node_costs_once, NO_CALLS),
    ("waiting_sends_end_on_time", sending.end_on_time, NO_CALLS),
    ("worker_outlasts_an_outage", working.outlasts_an_outage, {}),
    ("handler_learns_of_a_lost_lease", working.learns_of_a_lost_lease, {}),
    ("late_result_is_logged", working.logs_a_late_result, {}),
    # Another cluster among the addresses.
    ("no_send_goes_to_another_cluster", sending.no_send_goes_to_another_cluster, NO_CALLS),
    ("no_job_comes_from_another_cluster", sending.no_job_comes_from_another_cluster, {}),
    # Speed with the default settings.
    ("worker_takes_extends_and_settles_in_batches", working.works_in_batches, {}),
    ("sends_travel_together", sending.travel_together, NO_CALLS),
    ("sends_keep_their_order_through_retries", sending.keep_their_order,
     NO_CALLS | {THREADS: "calls of different threads have no order"}),
    ("lone_send_waits_for_nothing", sending.lone_one_waits_for_nothing, NO_CALLS),
    ("inbox_acknowledges_in_batches", sending.inbox_acknowledges_in_batches, NO_CALLS),
    # A full room.
    ("no_room_for_a_message_fails_it_alone", sending.no_room_for_a_message, NO_CALLS),
    ("no_room_for_a_request_fails_only_its_cause", sending.no_room_for_a_request, NO_CALLS),
    ("only_a_handler_sends_from_a_job", sending.only_a_handler_sends_from_a_job, {}),
    # Whatever a handler does, only its job is affected.
    ("any_value_is_done", is_done("value"), TYPED | {COMMAND: "the exit code is the only value"}),
    ("handler_exits", fails_alone("exit", "2"),
     {CPP: "std::exit() cannot be caught", JAVASCRIPT: "process.exit() cannot be caught"}),
    ("handler_fails_strangely", fails_alone("strange", r"\w"), {}),
    ("pause_is_in_the_past", fails_alone("past", "too soon"), NO_PAUSE),
    ("pause_is_no_number", fails_alone("soon", "too soon"), NO_PAUSE | TYPED),
    ("postponing_needs_a_pause", fails_alone("whenever", "Postpone"), NO_PAUSE | TYPED),
    ("reason_is_cut_in_a_character", fails_alone("cut", "cut "), {}),
    ("follow_up_is_too_large", fails_alone("large", "large|bytes|MiB"), {}),
    ("follow_up_is_forbidden", flows.forbidden_output_fails_alone, {}),
    ("result_is_too_large", fails_alone("huge", "result"), {}),
    ("follow_up_is_no_json", fails_alone("nan", "JSON"),
     {COMMAND: "any output can be sent, as bytes if need be"}),
    # What is sent is what was given.
    ("payload_is_encoded_at_the_call", is_stored_as("changed", '["changed"]'),
     NO_CALLS | {THREADS: "send() returns only when the message is stored"}),
    ("nan_is_refused", is_never_sent("nan"), NO_CALLS),
    ("map_is_refused", is_never_sent("map"), NO_CALLS | JSON_TEXT),
    ("date_is_refused", is_never_sent("date"),
     NO_CALLS | JSON_TEXT | {JAVASCRIPT: "programs rely on the text that Date.toJSON() gives"}),
    ("hook_encodes_the_rest", is_stored_as("hooked", '["encoded"]'), NO_CALLS | JSON_TEXT),
    ("misspelt_option_is_an_error", is_never_sent("misspelt"), NO_CALLS | TYPED),
    ("large_integer_is_sent", is_stored_as("big", working.BIG), NO_CALLS),
    ("bytes_and_large_integers_are_passed_on", working.passes_payloads_on, {}),
    ("too_large_is_413_and_alone", sending.too_large_is_413, NO_CALLS),
    ("no_payload_stops_a_worker", working.survives_odd_payloads, {}),
    ("no_payload_stops_an_inbox", sending.inbox_survives_odd_payloads, NO_CALLS),
]
CELLS = {
    f"test_{row}_{kind}": (check, kind)
    for row, check, exceptions in TABLE
    for kind in PROGRAM_OF
    if kind not in exceptions
}


def play(name: str, client: Client, leader: str) -> None:
    check, kind = CELLS[name]
    if kind == JAVASCRIPT and not shutil.which("node"):
        raise unittest.SkipTest("Node.js is not installed")
    scene = Scene(kind, name, client, leader)
    with scene.exits:
        try:
            check(scene)
        except Exception as error:
            seen = f"last events: {scene.events()[-10:]}\nlog: {scene.log()[-2000:]}"
            raise AssertionError(seen) from error


class TestTable(unittest.TestCase):
    """setUpClass() begins the chosen cells, and each test awaits one of them."""

    chosen: Collection[str] = CELLS

    @classmethod
    def setUpClass(cls) -> None:
        # The relays lead to one node, so a busy machine must not cause an election.
        timeouts = ("--election-timeout-min", "1500", "--election-timeout-max", "2500")
        cluster = cls.enterClassContext(
            Cluster("--on-follower", "forward", *timeouts, *SMALL_MESSAGES))
        leader = cluster.urls[cluster.leader()]
        client = Client(leader)
        cls.addClassCleanup(client.close)
        threads = ThreadPoolExecutor(CELLS_AT_ONCE)
        cls.addClassCleanup(threads.shutdown, cancel_futures=True)
        names = [name for name in CELLS if name in cls.chosen]
        cls.results = {name: threads.submit(play, name, client, leader) for name in names}


for cell in CELLS:
    setattr(TestTable, cell, lambda self, name=cell: self.results[name].result())


def load_tests(loader: TestLoader, tests: TestSuite, _: str) -> TestSuite:
    """Begins only the cells that the option -k selects."""
    TestTable.chosen = loader.getTestCaseNames(TestTable)
    return tests
