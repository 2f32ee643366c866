# SPDX-License-Identifier: MIT
"""The fixture dsmsg_node comes with the package dsmsg, and gives each test an empty node."""

from unittest import mock

import pytest
from freezegun import freeze_time

import dsmsg
import reports
from dsmsg.testing import Node


def run_jobs(node: Node) -> None:
    node.client.work(reports.QUEUE, reports.HANDLERS, drain=True)


@freeze_time("2030-05-31")
def test_a_report_that_is_asked_for_twice_is_made_once(dsmsg_node: Node) -> None:
    client = dsmsg_node.client
    first, second = reports.ask_for(client, "anna"), reports.ask_for(client, "anna")
    assert (second.already_open, second.seq) == (True, first.seq)
    run_jobs(dsmsg_node)
    weeks = [56, 84, 112, 140]
    report = {"customer": "anna", "month": "2030-05", "weeks": weeks, "total": 392}
    assert list(reports.follow(client, second)) == [report]
    assert not reports.ask_for(client, "anna").already_open


def test_a_failed_query_is_tried_again_while_the_sum_waits(dsmsg_node: Node) -> None:
    receipt = reports.ask_for(dsmsg_node.client, "bo")
    queue = dsmsg_node.client.queue(reports.QUEUE)
    queue.configure(backoff=[3600])
    with mock.patch.object(reports, "sales_of", side_effect=[TimeoutError(), *[1] * 28]):
        run_jobs(dsmsg_node)
        assert next(reports.follow(dsmsg_node.client, receipt)) == "3 of 4 weeks are counted"
        assert reports.ask_for(dsmsg_node.client, "bo").already_open
        dsmsg_node.make_due(reports.QUEUE)
        run_jobs(dsmsg_node)
    assert next(reports.follow(dsmsg_node.client, receipt))["total"] == 28
    assert sorted(job.attempts for job in queue.jobs(name="week")) == [1, 1, 1, 2]


def test_an_unknown_customer_gets_no_report(dsmsg_node: Node) -> None:
    receipt = reports.ask_for(dsmsg_node.client, "007")
    run_jobs(dsmsg_node)
    with pytest.raises(dsmsg.JobFailed, match="no customer"):
        list(reports.follow(dsmsg_node.client, receipt))
