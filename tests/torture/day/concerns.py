# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the concerns of the nodes with the troubles that the scenario causes.

A concern is written "KIND NAME", or "KIND" for any name. Two rules hold:

- While a trouble lasts, its concern is shown without a gap.
- Every concern belongs to a trouble that lasts, or that has ended a moment ago.
"""

import contextlib
import http.client
import json
import math
import ssl
import threading
import time

import scene

#: A node judges trends over a minute, so it may need that long to see a trouble begin or end.
ONSET_SECONDS, FADE_SECONDS = 100, 70
#: Only a leader judges the work, and a new one needs a moment for it.
FAILOVER_SECONDS = 15

_lock = threading.Lock()
_explained = {}  # by concern: until when it is true
_demanded = set()
_shown = set()
_last_failover = -math.inf


def _matches(concerns, written):
    return any(written in (concern, concern.split(" ")[0]) for concern in concerns)


def explain(*concerns, seconds=FADE_SECONDS):
    """These concerns are true from now on, for so long."""
    with _lock:
        _explained.update(dict.fromkeys(concerns, time.monotonic() + seconds))


@contextlib.contextmanager
def explaining(*concerns, fade=FADE_SECONDS):
    """These concerns are true in the block, and for `fade` seconds after it."""
    explain(*concerns, seconds=math.inf)
    yield
    explain(*concerns, seconds=fade)


@contextlib.contextmanager
def demanding(*concerns, within=ONSET_SECONDS):
    """Waits until these concerns are shown. They must then stay until the end of the block."""
    end = time.monotonic() + within
    while missing := [concern for concern in concerns if not _matches(_shown, concern)]:
        if time.monotonic() > end:
            scene.find(f"untold: after {within} s, no node reports {', '.join(missing)}")
            break
        time.sleep(0.2)
    with _lock:
        _demanded.update(set(concerns) - set(missing))
    yield
    with _lock:
        _demanded.difference_update(concerns)


def note_failover():
    global _last_failover
    _last_failover = time.monotonic()


def _ask(port, tls):
    """The answer of one node; None if it gives none."""
    link = http.client.HTTPSConnection("127.0.0.1", port, timeout=2, context=tls)
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(link):
        link.request("GET", "/concerns",
                     headers={"Authorization": f"Bearer {scene.token('admin')}"})
        answer = link.getresponse()
        return json.load(answer) if answer.status == 200 else None
    return None


def watch():
    """Asks all nodes each second, as dsmsg status does. Reports each wrong concern once."""
    global _shown
    tls, reported = ssl.create_default_context(cafile=scene.CA), set()
    last_led = time.monotonic()
    while True:
        began, demanded = time.monotonic(), set(_demanded)
        answers = [answer for port in scene.PORTS if (answer := _ask(port, tls))]
        shown = {f"{concern['kind']} {concern['name'] or ''}".strip(): concern
                 for answer in answers for concern in answer["concerns"]}
        for concern in sorted(shown.keys() ^ _shown):
            scene.note(f"{'begins' if concern in shown else 'ends'}: {concern}")
        _shown = set(shown)
        with _lock:
            true = [concern for concern, until in _explained.items() if until >= began]
            demanded &= _demanded
        wrong = {f"false: {name}": f" ({concern['text']}; {concern['reason']})"
                 for name, concern in shown.items()
                 if not any(_matches([name], written) for written in true)}
        if any(answer["leads"] for answer in answers):
            last_led = began
        is_leader_slow = 0 < began - last_led <= FAILOVER_SECONDS
        if began - _last_failover > FAILOVER_SECONDS and not is_leader_slow:
            wrong |= {f"untold: {concern}": " has ended before its trouble"
                      for concern in demanded if not _matches(shown, concern)}
        for finding in wrong.keys() - reported:
            scene.find(finding + wrong[finding])
        reported |= wrong.keys()
        time.sleep(1)
