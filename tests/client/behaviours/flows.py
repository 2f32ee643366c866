# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the rows about flows: what a job returns, running again, and stopping.

The payloads of jobs, where N is the number in the file `rows`:
  fan    holds, and returns N jobs for QUEUE.next and their join for QUEUE.join
  defy   holds, and returns a job for QUEUE.next even if it was told to stop
  count  has the result N
  sum    has the sum of its predecessors' results as its result

The calls of a driver:
  run                                  runs a job now
  flow, flow-wait, flow-cancel         print "STATE TOTAL"; a wait that fails adds its first holdup
  flow-retry                           prints how many jobs run again
  flows                                prints the seqs of the flows whose `ref` is QUEUE
"""

from collections.abc import Callable
from typing import Any

from cluster import Cluster, await_that
from dsmsg import Client, Draft, parallel
from scene import COMMAND, Scene


def fan_out_is_whole(count: int) -> Callable[[Scene], None]:
    """The worker dies while it reports, and the retry sees fewer rows."""

    def check(scene: Scene) -> None:
        def cut_in_the_output(piece: bytes) -> int:
            return len(piece) // 2 if b'.next"' in piece else 0

        scene.queue.configure(backoff=[0])
        (seq,) = scene.add("fan")
        scene.set_rows(count + 300)
        scene.relay.cut_before = cut_in_the_output
        scene.release()
        scene.work(lease=3)
        scene.until(lambda: scene.relay.cut_before is None)
        scene.driver.kill()
        scene.set_rows(count)
        scene.work()
        flow = scene.client.flow(scene.job(seq))
        scene.until(lambda: scene.job(seq).state == "done" and not flow.status().growing)
        jobs = flow.status().jobs
        scene.assertEqual((jobs.total, jobs.waiting, jobs.awaiting), (count + 2, count, 1))
        scene.assertEqual([one["payload"] for one in scene.stored(".next")], list(range(count)))
        scene.assertEqual(scene.relay.requests("^POST /send"), [])

    return check


def cancelled_job_returns_nothing(scene: Scene) -> None:
    cancelled, other = scene.add("defy", "defy")
    scene.work(jobs=2)
    scene.until(lambda: len(scene.events("begun")) == 2)
    scene.queue.cancel(scene.job(cancelled), running=True)
    scene.release()
    scene.until(lambda: scene.job(other).state == "done" and scene.job(cancelled).state != "leased")
    scene.assertEqual((scene.job(cancelled).state, len(scene.stored(".next"))), ("cancelled", 1))


def rerun_joins_new_results(scene: Scene) -> None:
    graph = parallel([Draft("count", scene.name)] * 2).then(Draft("sum", scene.name))
    part, _, join = scene.client.send_graph(graph)
    scene.set_rows(1)
    scene.work(jobs=3)
    scene.assertEqual(scene.queue.wait(join).result, 2)
    scene.queue.pause()
    scene.set_rows(10)
    for job in part, join:
        scene.call("rerun", job.seq)
    scene.assertEqual(scene.queue.job(join).awaits["open"], 1)
    scene.queue.resume()
    scene.assertEqual(scene.queue.wait(join).result, 11)


def run_forgives_only_what_it_saw(scene: Scene) -> None:
    scene.queue.configure(attempts=1)
    failing = [Draft("strange", scene.name), Draft("strange", scene.name, delay=3600)]
    _, later, join = scene.client.send_graph(parallel(failing).then(Draft("done", scene.name)))
    scene.work()
    scene.until_settled(1)
    scene.call("run", join.seq)
    scene.queue.run_now(later)
    scene.until_settled(2)
    scene.assertTrue(scene.queue.job(join).awaits["held"])
    scene.assertNotIn(f"begun {join.seq}", scene.events())


def stopped_handler_keeps_its_place(
    settings: dict[str, Any], **fields: Any
) -> Callable[[Scene], None]:
    """Its slot goes to another job, but the next job of its key or group waits for its end."""

    def check(scene: Scene) -> None:
        scene.queue.configure(**settings)
        (hung,) = scene.add("hang", job={"attempts": 1, "max_time": 1}, **fields)
        (following,) = scene.add("done", **fields)
        scene.work(jobs=1 + (scene.kind == COMMAND), lease=3)
        scene.until(scene.events)
        (other,) = scene.add("done")
        scene.until(lambda: scene.job(other).state == "done")
        if scene.kind == COMMAND:  # it kills a command after 5 s, and abandons none
            scene.until(lambda: (job := scene.job(hung)).expires - job.since > 4.5)
        else:
            expires = scene.job(hung).expires
            scene.until(lambda: scene.job(hung).expires > expires + 3)
        scene.assertEqual(scene.events("begun"), [f"begun {hung}", f"begun {other}"])
        scene.release()
        scene.until(lambda: scene.job(following).state == "done")

    return check


def forbidden_output_fails_alone(table_scene: Scene) -> None:
    def token(client: Client, name: str, *rights: str) -> str:
        return client.request("POST", "/tokens", {"name": name, "allow": rights})["token"]

    enter, name = table_scene.exits.enter_context, table_scene.name
    cluster = enter(Cluster(size=1))
    url = cluster.urls[cluster.leader()]
    root = enter(Client(url, token(enter(Client(url)), "root", "administer")))
    scene = Scene(table_scene.kind, name, root, url)
    enter(scene.exits)
    scene.token = token(root, "worker", f"consume:{name}", f"as:{name}")
    scene.queue.configure(attempts=2, backoff=[0])
    (seq,) = scene.add("again", sender="echo")
    scene.add("done", "done")
    scene.work(jobs=3)
    scene.until_settled(3)
    scene.add("done")
    scene.until_settled(4)
    job = scene.job(seq)
    scene.assertEqual((job.state, job.attempts), ("dead", 2))
    scene.assertIn(f"send:{name}.next", job.reason)


def is_awaited_and_retried(scene: Scene) -> None:
    scene.queue.configure(attempts=1)
    graph = parallel(Draft("count", scene.name, msg_id=scene.name)).then(Draft("sum", scene.name))
    _, join = scene.client.send_graph(graph)
    scene.assertEqual(scene.call("flow", join.seq), "running 2")
    scene.set_rows("no number")
    scene.work()
    scene.assertEqual(scene.call("flow-wait", join.seq), f"failed 2 {scene.name}")
    scene.set_rows(1)
    scene.assertEqual(scene.call("flow-retry", join.seq), "1")
    scene.assertEqual(scene.call("flow-wait", join.seq), "done 2")


def is_listed_and_cancelled(scene: Scene) -> None:
    first = Draft("hold", scene.name, job={"ref": scene.name})
    graph = parallel(first).then(Draft("done", scene.name))
    older, newer = (scene.client.send_graph(graph)[0].seq for _ in range(2))
    scene.assertEqual(scene.call("flows").split(), [str(newer), str(older)])
    scene.work()
    scene.until(scene.events)
    scene.assertRegex(scene.call("flow-cancel", older), "^(stopping|cancelled) 2$")
    scene.assertRegex(scene.call("flow-wait", older), "^cancelled 2")
    await_that(lambda: len(scene.events()) == 3)
    scene.assertEqual(scene.events(), [f"begun {older}", "lost", f"begun {newer}"])
