# SPDX-License-Identifier: MIT
"""Monthly reports that take a while. However often one is asked for, it is made once at a time.

    python3 reports.py work                 # as often as you like
    python3 reports.py show anna            # shows the progress, and then the report
    pytest                                  # needs dsmsg-node, and the package freezegun

All need the package dsmsg (core/client/python). The first two find the cluster by DSMSG_NODES.
"""

import signal
import sys
import time
from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

import dsmsg

QUEUE = "reports"
WEEKS = 4


def ask_for(client: dsmsg.Client, customer: str) -> dsmsg.Receipt:
    """While the report of this month is open, the receipt is that of the earlier request."""
    month = f"{date.today():%Y-%m}"
    job: dsmsg.JobOptions = {"unique": f"{customer}/{month}", "max_time": timedelta(minutes=5)}
    return client.send({"customer": customer, "month": month}, QUEUE, job=job)


def sales_of(customer: str, week: int) -> int:
    """Stands for a slow query."""
    if not customer.isalpha():
        raise dsmsg.Dead(f"there is no customer {customer!r}")
    time.sleep(0.5)
    return len(customer) * week


def make(job: dsmsg.Message) -> dsmsg.Result:
    total = 0
    for week in range(1, WEEKS + 1):
        if job.lost:  # it is cancelled, out of time, or the program has to stop
            raise dsmsg.Retry("stopped")
        total += sales_of(job.payload["customer"], week)
        job.report_progress({"percent": 100 * week // WEEKS})
    return dsmsg.Result({**job.payload, "total": total})


def follow(client: dsmsg.Client, receipt: dsmsg.Receipt) -> Iterator[Any]:
    """Gives each new progress, and at last the report. Raises JobFailed if there will be none."""
    queue, shown = client.queue(QUEUE), None
    while (job := queue.job(receipt)).state not in ("done", "dead", "cancelled"):
        if job.progress != shown:
            yield (shown := job.progress)
        time.sleep(0.2)
    yield queue.wait(receipt).result


def main(client: dsmsg.Client, words: list[str]) -> None:
    if len(words) == 2 and words[0] == "show":
        receipt = ask_for(client, words[1])
        print("it is being made already" if receipt.already_open else "it is ordered", flush=True)
        for news in follow(client, receipt):
            print(news, flush=True)
    elif words == ["work"]:
        signal.signal(signal.SIGTERM, lambda *_: client.stop(timeout=5))
        client.work(QUEUE, make, jobs=4)
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    with dsmsg.Client() as cluster:
        main(cluster, sys.argv[1:])
