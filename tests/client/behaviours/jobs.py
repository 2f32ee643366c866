# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the rows about single jobs: their options, their results, and stopping them.

The calls of a driver:
  unique, replace  send the job named "anna", and print "SEQ stored" or "SEQ open"
  own              does the same for a job with 1 attempt, a backoff of 2 s and a max_time of 3 s
  wait             awaits the end of a job, and prints "done RESULT OUTCOME..." or "failed"
  stop, rerun      cancel a running job, or run a job again
  done             prints the seqs of the done jobs
  every            sets a schedule with an interval of an hour, which skips overlapping ticks
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from scene import Scene
from working import STOP_SECONDS


def is_unique_while_open(scene: Scene) -> None:
    seq, outcome = scene.call("unique").split()
    scene.assertEqual((outcome, scene.call("unique")), ("stored", f"{seq} open"))
    scene.work()
    scene.until_settled(1)
    scene.assertRegex(scene.call("unique"), "stored")


def replaces_the_waiting_one(scene: Scene) -> None:
    seqs = [int(scene.call("replace").split()[0]) for _ in range(2)]
    scene.assertEqual([scene.job(seq).state for seq in seqs], ["cancelled", "ready"])
    scene.work()
    scene.assertRegex(scene.call("wait", seqs[0]), "^done")


def has_its_own_settings(scene: Scene) -> None:
    job = scene.job(int(scene.call("own").split()[0]))
    scene.assertEqual(job.job, {"attempts": 1, "backoff": [2], "max_time": 3})


def reports_progress_and_a_result(scene: Scene) -> None:
    (seq,) = scene.add("report")
    with ThreadPoolExecutor() as threads:
        scene.work()
        end = threads.submit(scene.call, "wait", seq)
        scene.until(lambda: scene.job(seq).progress == {"part": 1})
        scene.release()
        scene.assertEqual(end.result(), 'done {"rows":2} done')


def waiting_learns_of_a_death(scene: Scene) -> None:
    (seq,) = scene.add("strange", job={"attempts": 1})
    scene.work()
    scene.assertEqual(scene.call("wait", seq), "failed")


def waiting_learns_of_a_purge(scene: Scene) -> None:
    (seq,) = scene.add("done")
    scene.queue.purge()
    scene.assertEqual(scene.call("wait", seq), "failed")


def is_listed_and_run_again(scene: Scene) -> None:
    (seq,) = scene.add("again", sender="echo")
    scene.work()
    scene.until_settled(1)
    scene.assertEqual(scene.call("done"), str(seq))
    scene.call("rerun", seq)
    scene.until_settled(2)
    scene.assertEqual(scene.events(), [f"begun {seq}"] * 2)
    scene.assertEqual(len(scene.stored(".next")), 2)


def is_cancelled_while_it_runs(scene: Scene) -> None:
    (seq,) = scene.add("hold")
    scene.work()
    scene.until(scene.events)
    scene.call("stop", seq)
    scene.until(lambda: scene.job(seq).state == "cancelled")
    scene.assertEqual(scene.events(), [f"begun {seq}", "lost"])


def is_postponed(scene: Scene) -> None:
    (seq,) = scene.add("later", job={"attempts": 1})
    scene.work()
    scene.until(lambda: scene.job(seq).state == "delayed")
    job = scene.job(seq)
    scene.assertEqual((job.attempts, job.history[0]["outcome"]), (0, "postponed"))
    scene.assertAlmostEqual(job.due - job.history[0]["ended"], 3600, delta=100)


def hung_handler_blocks_nothing(scene: Scene) -> None:
    (hung,) = scene.add("hang", job={"attempts": 1, "max_time": 1})
    (later,) = scene.add("done")
    scene.work()
    scene.until_settled(2)
    scene.assertEqual([scene.job(seq).state for seq in (hung, later)], ["dead", "done"])


def stop_gives_jobs_back(word: str) -> Callable[[Scene], None]:
    def check(scene: Scene) -> None:
        (seq,) = scene.add(word, job={"attempts": 1})
        scene.work(stop=1)
        scene.until(scene.events)
        scene.terminate()
        await_that(lambda: scene.job(seq).state != "leased")
        job = scene.job(seq)
        scene.assertEqual((job.state, job.attempts), ("ready", 0))
        scene.release()
        scene.assertGreaterEqual(scene.driver.wait(STOP_SECONDS), 0)

    return check


def has_the_lease_of_its_queue(scene: Scene) -> None:
    scene.queue.configure(lease=600)
    (seq,) = scene.add("hold")
    scene.work(lease=0)
    scene.until(scene.events)
    job = scene.job(seq)
    scene.assertGreater(job.expires - job.since, 590)


def schedules_an_interval(scene: Scene) -> None:
    scene.call("every")
    (schedule,) = scene.queue.schedules()
    scene.assertEqual((schedule.every, schedule.overlap), (3600, "skip"))
