# SPDX-License-Identifier: MIT
"""Monthly reports that take a while. However often one is asked for, it is made once at a time.
A plan sends a job for each week, and a sum that waits for them. Any worker may run any of these.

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
WEEKS, DAYS = 4, 7


def ask_for(client: dsmsg.Client, customer: str) -> dsmsg.Receipt:
    """While the report of this month is open, the receipt is that of its plan or its sum."""
    month = f"{date.today():%Y-%m}"
    job: dsmsg.JobOptions = {"name": "plan", "unique": f"{customer}/{month}"}
    return client.send({"customer": customer, "month": month}, QUEUE, job=job)


def sum_id(plan_id: str) -> str:
    return f"sum:{plan_id}"


def plan(job: dsmsg.Message) -> dsmsg.Graph:
    """The graph is stored together with the end of this job. The sum takes over the unique name."""
    customer, month = job.payload["customer"], job.payload["month"]
    week: dsmsg.JobOptions = {"name": "week", "max_time": timedelta(minutes=5)}
    # Without after_failure, a dead week would hold the sum until somebody revives the week.
    total: dsmsg.JobOptions = {
        "name": "sum", "unique": f"{customer}/{month}", "after_failure": "run"
    }
    return dsmsg.parallel(
        dsmsg.Draft({**job.payload, "week": number}, QUEUE, group=customer, job=week)
        for number in range(1, WEEKS + 1)
    ).then(dsmsg.Draft(job.payload, QUEUE, msg_id=sum_id(job.msg_id), job=total, keep_first=True))


def sales_of(customer: str, week: int, day: int) -> int:
    """Stands for a slow query."""
    if not customer.isalpha():
        raise dsmsg.Dead(f"there is no customer {customer!r}")
    time.sleep(0.1)
    return len(customer) * week + day


def count_week(job: dsmsg.Message) -> dsmsg.Result:
    sales = 0
    for day in range(1, DAYS + 1):
        if job.lost:  # it is cancelled, out of time, or the program has to stop
            raise dsmsg.Retry("stopped")
        sales += sales_of(job.payload["customer"], job.payload["week"], day)
        job.report_progress({"days": day})
    return dsmsg.Result(sales)


def add_up(job: dsmsg.Message) -> dsmsg.Result:
    for number, week in enumerate(job.all_predecessors(), 1):
        if week["state"] != "done":
            raise dsmsg.Dead(f"week {number} is {week['state']}: {week.get('reason', 'no reason')}")
    weeks = list(job.results())
    return dsmsg.Result({**job.payload, "weeks": weeks, "total": sum(weeks)})


HANDLERS = {"plan": plan, "week": count_week, "sum": add_up}


def follow(client: dsmsg.Client, receipt: dsmsg.Receipt) -> Iterator[Any]:
    """Gives each new progress, and at last the report. Raises JobFailed if there will be none."""
    queue, shown = client.queue(QUEUE), None
    job = queue.job(receipt)
    if not job.awaits:  # it is the plan
        job = queue.job(sum_id(queue.wait(job, timedelta(hours=1)).msg_id))
    while job.state not in ("done", "dead", "cancelled"):
        if job.awaits and job.awaits["open"] != shown:
            shown = job.awaits["open"]
            yield f"{WEEKS - shown} of {WEEKS} weeks are counted"
        time.sleep(0.2)
        job = queue.job(job)
    yield queue.wait(job).result


def main(client: dsmsg.Client, words: list[str]) -> None:
    if len(words) == 2 and words[0] == "show":
        receipt = ask_for(client, words[1])
        print("it is being made already" if receipt.already_open else "it is ordered", flush=True)
        for news in follow(client, receipt):
            print(news, flush=True)
    elif words == ["work"]:
        signal.signal(signal.SIGTERM, lambda *_: client.stop(timeout=5))
        # Two weeks of a customer run at a time. A dead worker's jobs return after 3 s.
        client.queue(QUEUE).configure(group_concurrency=2, lease=3)
        client.work(QUEUE, HANDLERS, jobs=4)
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    with dsmsg.Client() as cluster:
        main(cluster, sys.argv[1:])
