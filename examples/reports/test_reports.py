# SPDX-License-Identifier: MIT
"""The fixture dsmsg_node comes with the package dsmsg, and gives each test an empty node."""

from unittest import mock

import pytest
from freezegun import freeze_time

import dsmsg
import reports
from dsmsg.testing import Node


def run_jobs(node: Node) -> None:
    node.client.work(reports.QUEUE, reports.make, drain=True)


@freeze_time("2030-05-31")
def test_a_report_that_is_asked_for_twice_is_made_once(dsmsg_node: Node) -> None:
    client = dsmsg_node.client
    first, second = reports.ask_for(client, "anna"), reports.ask_for(client, "anna")
    assert (second.already_open, second.seq) == (True, first.seq)
    run_jobs(dsmsg_node)
    job = client.queue(reports.QUEUE).wait(second)
    assert job.result == {"customer": "anna", "month": "2030-05", "total": 40}
    assert job.progress == {"percent": 100}
    assert not reports.ask_for(client, "anna").already_open


def test_a_failed_query_is_tried_again(dsmsg_node: Node) -> None:
    receipt = reports.ask_for(dsmsg_node.client, "bo")
    with mock.patch.object(reports, "sales_of", side_effect=[TimeoutError(), 1, 1, 1, 1]):
        run_jobs(dsmsg_node)
        dsmsg_node.make_due(reports.QUEUE)
        run_jobs(dsmsg_node)
    job = dsmsg_node.client.queue(reports.QUEUE).wait(receipt)
    assert [attempt["outcome"] for attempt in job.history] == ["failed", "done"]


def test_an_unknown_customer_gets_no_report(dsmsg_node: Node) -> None:
    receipt = reports.ask_for(dsmsg_node.client, "007")
    run_jobs(dsmsg_node)
    with pytest.raises(dsmsg.JobFailed, match="no customer"):
        list(reports.follow(dsmsg_node.client, receipt))
