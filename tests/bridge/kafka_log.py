# SPDX-License-Identifier: GPL-3.0-or-later
"""What Kafka's brokers store: partitions, and the transactions that span them.

Names of fields and numbers of errors are those of Kafka's protocol.
"""

import bisect
import collections
import itertools
import struct
import time

from kafka_wire import BATCH, records_of

MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_TIMESTAMP, INVALID_RECORD = 10, 18, 32, 87
OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE = 45, 47, 48
INVALID_PRODUCER_ID_MAPPING, CONCURRENT_TRANSACTIONS = 49, 51
TRANSACTIONAL, CONTROL = 0x10, 0x20

Batch = collections.namedtuple("Batch", "first last data")


def batch_of(key, value, pid, epoch, kind=TRANSACTIONAL):
    """One record of a transaction."""

    def sized(data):
        """A length is doubled, and written in groups of seven bits."""
        high, low = divmod(2 * len(data), 0x80)
        return bytes([low | 0x80, high] if high else [low]) + data

    record = sized(bytes(3) + sized(key) + sized(value) + bytes(1))
    size = BATCH.size - 12 + len(record)
    return BATCH.pack(0, size, 0, 2, 0, kind, 0, 0, 0, pid, epoch, -1, 1) + record


def marker(pid, epoch, committed):
    """The record that ends a transaction in a partition."""
    return batch_of(struct.pack(">hh", 0, committed), bytes(6), pid, epoch, TRANSACTIONAL | CONTROL)


class Partition:
    def __init__(self, settings):
        self._settings = settings  # of the topic
        self.begin = 0
        self.error = 0  # that every batch gets, as when replicas are missing
        self._clear()

    def _clear(self):
        self._batches = []
        self._sequences = {}  # of a producer: its epoch, what comes next, and the last batches
        self._open = {}  # producers in a transaction, and where it begins
        self._aborted = []  # producer, first and last offset
        self.end = 0

    def stable(self):
        """Up to here no transaction is open."""
        return min(self._open.values(), default=self.end)

    def store(self, data):
        """Takes a batch without a check, as a follower does. Returns its first offset."""
        *_, kind, last, _, _, pid, epoch, sequence, count = BATCH.unpack_from(data)
        first = self.end
        self.end += last + 1
        self._batches.append(Batch(first, self.end - 1, struct.pack(">q", first) + data[8:]))
        known, expected, recent = self._sequences.get(pid, (-1, 0, None))
        if epoch > known or recent is None:
            known, expected, recent = epoch, 0, collections.deque(maxlen=5)
        if kind & CONTROL:
            began = self._open.pop(pid, None)
            if began is not None and records_of(data)[0].key[-1] == 0:
                self._aborted.append((pid, began, first))
        else:
            recent.append((sequence, first))
            expected = sequence + count
            if kind & TRANSACTIONAL:
                self._open.setdefault(pid, first)
        self._sequences[pid] = known, expected, recent
        return first

    def _refusal(self, data):
        """One record that is at fault fails its whole batch. Sizes count after compression."""
        if len(data) > int(self._settings["max.message.bytes"]):
            return MESSAGE_TOO_LARGE
        before = self._settings.get("message.timestamp.before.max.ms")
        after = self._settings.get("message.timestamp.after.max.ms")
        is_compacted = "compact" in self._settings["cleanup.policy"]
        for record in records_of(data) if before or after or is_compacted else []:
            age = time.time() * 1000 - record.timestamp
            if (before and age > int(before)) or (after and -age > int(after)):
                return INVALID_TIMESTAMP
            if is_compacted and record.key is None:
                return INVALID_RECORD
        return RECORD_LIST_TOO_LARGE if len(data) > int(self._settings["segment.bytes"]) else 0

    def append(self, data):
        """The error, and the offset of the first record."""
        pid, epoch, sequence = BATCH.unpack_from(data)[9:12]
        if refusal := self.error or self._refusal(data):
            return refusal, -1
        # A producer that the partition does not know may begin with any sequence number.
        known, expected, recent = self._sequences.get(pid, (epoch, sequence, []))
        if epoch < known:
            return INVALID_PRODUCER_EPOCH, -1
        if epoch > known:
            expected, recent = 0, []
        for before, first in recent:
            if before == sequence:
                return 0, first  # it came again
        if sequence != expected:
            return OUT_OF_ORDER_SEQUENCE_NUMBER, -1
        return 0, self.store(data)

    def settle(self, pid, epoch, committed):
        """Its transaction ends here. Older epochs of the producer may not write any more."""
        self.store(marker(pid, epoch, committed))

    def truncate(self, end):
        """A replica that has only the records before `end` becomes the leader."""
        kept = [batch for batch in self._batches if batch.last < end]
        self._clear()
        for batch in kept:
            self.store(batch.data)

    def delete_all(self):
        """Retention removes all records, and their offsets stay used."""
        self.begin, self._batches = self.end, []

    def committed(self):
        """The records that a consumer with read_committed gets."""
        records = []
        for batch in self._batches:
            kind, _, _, _, pid = BATCH.unpack_from(batch.data)[5:10]
            aborted = (first <= batch.first < last
                       for of, first, last in self._aborted if of == pid)
            if batch.last < self.stable() and not kind & CONTROL and not any(aborted):
                records += records_of(batch.data)
        return records

    def forget(self, count):
        """Compaction removes the last batches, and their offsets stay used."""
        del self._batches[-count:]

    def read(self, offset, end, size):
        """Records from the batch of `offset` on, and the transactions that were aborted there."""
        at = bisect.bisect_left(self._batches, offset, key=lambda batch: batch.last)
        data = b""
        for batch in itertools.islice(self._batches, at, None):
            if batch.last >= end or (data and len(data) + len(batch.data) > size):
                break
            data += batch.data
        return data, [(pid, first) for pid, first, last in self._aborted if last >= offset]


class Transactions:
    """The successive transactions of one transactional id."""

    def __init__(self, pid):
        self._pid = pid
        self._epoch = -1
        self._partitions = []
        self.producers = 0  # how many have begun

    def begin_anew(self):
        """The error, the producer's id and its epoch. If the producer before it has left a
        transaction open, that is aborted, and the new one must ask again."""
        was_open = bool(self._partitions)
        self.producers += not was_open
        self.time_out()
        return (CONCURRENT_TRANSACTIONS, -1, -1) if was_open else (0, self._pid, self._epoch)

    def time_out(self):
        """The producer is fenced, just as if another one had begun."""
        self._epoch += 1
        self._end(False)

    def expire(self):
        """The coordinator forgets a transactional id that was not used for a long time."""
        self._pid += 1000
        self._epoch = -1

    def refusal(self, pid, epoch):
        if pid != self._pid:
            return INVALID_PRODUCER_ID_MAPPING
        return 0 if epoch == self._epoch else INVALID_PRODUCER_EPOCH

    def add(self, pid, epoch, partition):
        refusal = self.refusal(pid, epoch)
        if not refusal and partition not in self._partitions:
            self._partitions.append(partition)
        return refusal

    def append(self, partition, data):
        """The error, and the offset of the first record."""
        refusal = self.refusal(*BATCH.unpack_from(data)[9:11])
        if not refusal and partition not in self._partitions:
            refusal = INVALID_TXN_STATE
        return (refusal, -1) if refusal else partition.append(data)

    def _end(self, committed):
        for partition in self._partitions:
            partition.settle(self._pid, self._epoch, committed)
        self._partitions = []

    def end(self, pid, epoch, committed):
        refusal = self.refusal(pid, epoch)
        if not refusal:
            self._end(committed)
        return refusal
