# SPDX-License-Identifier: MIT
"""Runs the program's log handlers for the background thread. A log handler may block, raise, or
hold its lock while it sends a message, and none of that may stop the network I/O."""

import threading
from logging import LogRecord
from traceback import print_exc

from ._errors import logger
from ._threads import new_queue

RECORDS = 1000  #: the most records that wait; later ones are dropped
TIMEOUT = 0.2  #: seconds that a record is waited for, so that it precedes the end of its call


class LogThread:
    def __init__(self) -> None:
        self.thread = threading.Thread(target=self._write_all, name="dsmsg log", daemon=True)
        self._records = new_queue()  # each with the event that is set when it is written
        self._is_written = threading.Event()  # of the last record
        self._is_written.set()

    def write(self, record: LogRecord) -> None:
        """Waits only if the handlers have finished all earlier records."""
        if self._records.qsize() < RECORDS:
            was_idle, self._is_written = self._is_written.is_set(), threading.Event()
            self._records.put((record, self._is_written))
            if was_idle:
                self.flush()

    def flush(self) -> None:
        self._is_written.wait(TIMEOUT)

    def _write_all(self) -> None:
        while True:
            record, is_written = self._records.get()
            try:
                logger.handle(record)
            except Exception:
                print_exc()
            is_written.set()
