# SPDX-License-Identifier: GPL-3.0-or-later
"""Three brokers of Kafka for a test, which can go down.

Neither Debian nor conda-forge has Kafka. The mock cluster of librdkafka has no transactions:
consumers see what was aborted, and no program is fenced by another. So this is the part of Kafka's
protocol that librdkafka speaks with a bridge and with a consumer, and its transactions. All brokers
share one memory, as if each had every replica.
"""

import collections
import contextlib
import socket
import threading

from kafka_log import Partition, Transactions
from kafka_wire import Broker, pack
from ports import free_port

OFFSET_OUT_OF_RANGE, UNKNOWN_TOPIC, NOT_LEADER, NOT_COORDINATOR = 1, 3, 6, 16
TOPIC_AUTHORIZATION_FAILED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED = 29, 53
UNSUPPORTED_VERSION, TOPIC_EXISTS, POLICY_VIOLATION = 35, 36, 44
DEFAULTS = {
    "cleanup.policy": "delete",
    "max.message.bytes": "1048588",
    "segment.bytes": "1073741824",
}


class Kafka:
    def __init__(self):
        self._ports = [free_port() for _ in range(3)]
        self.address = ",".join(f"127.0.0.1:{port}" for port in self._ports)
        self._changed = threading.Condition()
        self.topics = {}  # their partitions
        self.settings = {}  # those of topics
        self.transactions = {}  # by transactional id
        self.denied = set()  # an operation of the ACLs, and a topic or "transactional id"
        self.policy = lambda replicas, settings: None  # why a topic may not be created
        self.metadata_lag = 0  # so many answers do not show a topic that was just created
        self._hidden = collections.Counter()
        self.answering = threading.Event()  # cleared: connections stay open and are silent
        self.answering.set()
        self._brokers = [None] * 3
        for number in range(3):
            self.start(number)

    def start(self, number):
        self._brokers[number] = Broker(self, number, self._ports[number])

    def crash(self, number):
        broker, self._brokers[number] = self._brokers[number], None
        broker.shutdown()
        broker.server_close()
        for connection in broker.connections:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def stop(self):
        self.answering.set()
        for number in range(3):
            if self._brokers[number]:
                self.crash(number)

    def at_once(self):
        """A context in which no request is answered."""
        return self._changed

    def committed(self, topic):
        """Its records for a consumer with read_committed, partition by partition."""
        with self._changed:
            return [record for each in self.topics[topic] for record in each.committed()]

    def _denial(self, operation, topic):
        return TOPIC_AUTHORIZATION_FAILED if (operation, topic) in self.denied else 0

    def _responsible(self, number):
        """The broker that leads it while all are there; else another one that runs."""
        order = [(number + step) % 3 for step in range(3)]
        return next((broker for broker in order if self._brokers[broker]), -1)

    def _find(self, broker, topic, number):
        """The error, and the partition."""
        if number >= len(self.topics.get(topic, [])):
            return UNKNOWN_TOPIC, None
        error = 0 if self._responsible(number) == broker else NOT_LEADER
        return error, self.topics[topic][number]

    def answer(self, broker, key, version, request):
        oldest, newest, handle = HANDLERS.get(key, (0, -1, None))
        if not oldest <= version <= newest:
            versions = [(("hhh", each, *known[:2]),) for each, known in HANDLERS.items()]
            return pack(("h", UNSUPPORTED_VERSION), versions)
        with self._changed:
            answer = handle(self, broker, request)
            self._changed.notify_all()
        return answer

    def _versions(self, _broker, _request):
        return pack(("h", 0), [(("hhh", each, *known[:2]),) for each, known in HANDLERS.items()])

    def _metadata(self, _broker, request):
        count = request.take("i")
        names = [request.text() for _ in range(count)] if count >= 0 else list(self.topics)
        brokers = [
            (("i", number), "127.0.0.1", ("i", port), None)
            for number, port in enumerate(self._ports)
            if self._brokers[number]
        ]
        topics = [self._described(name) for name in names]
        return pack(("i", 0), brokers, "test", ("i", self._responsible(0)), topics)

    def _described(self, name):
        self._hidden[name] -= 1
        if self._hidden[name] >= 0 or self._denial("Describe", name):
            return ("h", self._denial("Describe", name) or UNKNOWN_TOPIC), name, ("b", 0), []
        partitions = [
            (("hii", 0, number, self._responsible(number)), [], [])
            for number in range(len(self.topics.get(name, [])))
        ]
        return ("h", 0 if partitions else UNKNOWN_TOPIC), name, ("b", 0), partitions

    def _for_partitions(self, request, work):
        """What work(topic, number) answers for each partition of a request."""
        return request.many(
            lambda: (topic := request.text(), request.many(lambda: work(topic, request.take("i"))))
        )

    def _produce(self, broker, request):
        transactions = self.transactions[request.text()]
        request.take("hi")

        def append(topic, number):
            data = request.data(request.take("i"))
            error, partition = self._find(broker, topic, number)
            first = -1
            if not error:
                error, first = transactions.append(partition, data)
            return (("ihqqq", number, error, first, -1, 0),)

        return pack(self._for_partitions(request, append), ("i", 0))

    def _fetch(self, broker, request):
        _, wait, _, _, committed = request.take("iiiib")
        wanted = self._for_partitions(request, lambda _, number: (number, *request.take("qi")))

        def read(topic, number, offset, size):
            error, partition = self._find(broker, topic, number)
            error = self._denial("Read", topic) or error
            if not error and not partition.begin <= offset <= partition.end:
                error = OFFSET_OUT_OF_RANGE
            if error:
                return ("ihqq", number, error, -1, -1), [], b""
            stable = partition.stable()
            data, aborted = partition.read(offset, stable if committed else partition.end, size)
            aborted = [(("qq", *each),) for each in aborted if committed]
            return ("ihqq", number, 0, partition.end, stable), aborted, data

        def read_all():
            return [(topic, [read(topic, *each) for each in parts]) for topic, parts in wanted]

        def is_news():
            return any(error[2] or data for _, parts in read_all() for error, _, data in parts)

        self._changed.wait_for(is_news, wait / 1000)
        return pack(("i", 0), read_all())

    def _offsets(self, broker, request):
        _, committed = request.take("ib")

        def find(topic, number):
            time = request.take("q")
            error, partition = self._find(broker, topic, number)
            offset = -1 if error else partition.stable() if committed else partition.end
            if time == -2 and not error:
                offset = partition.begin
            return (("ihqq", number, error, -1, offset),)

        return pack(("i", 0), self._for_partitions(request, find))

    def _coordinator(self, _broker, _request):
        if ("Describe", "transactional id") in self.denied:
            refusal = ("ih", 0, TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
            return pack(refusal, None, ("i", -1), "", ("i", -1))
        number = self._responsible(0)
        return pack(("ih", 0, 0), None, ("i", number), "127.0.0.1", ("i", self._ports[number]))

    def _producer(self, broker, request):
        if broker != self._responsible(0):
            return pack(("ihqh", 0, NOT_COORDINATOR, -1, -1))
        name = request.text()
        known = self.transactions.setdefault(name, Transactions(1000 + len(self.transactions)))
        return pack(("ihqh", 0, *known.begin_anew()))

    def _add_partitions(self, broker, request):
        transactions = self.transactions[request.text()]
        producer = request.take("qh")

        def add(topic, number):
            error, partition = self._find(self._responsible(number), topic, number)
            error = self._denial("Write", topic) or error
            if broker != self._responsible(0):
                error = NOT_COORDINATOR
            return (("ih", number, error or transactions.add(*producer, partition)),)

        return pack(("i", 0), self._for_partitions(request, add))

    def _end_transaction(self, broker, request):
        transactions = self.transactions[request.text()]
        error = transactions.end(*request.take("qhb")) if broker == self._responsible(0) else 16
        return pack(("ih", 0, error))

    def _create(self, _broker, request):
        def create():
            name, (count, replicas) = request.text(), request.take("ih")
            request.many(lambda: (request.take("i"), request.many(lambda: request.take("i"))))
            settings = dict(request.many(lambda: (request.text(), request.text())))
            if error := self._denial("Create", name) or (name in self.topics) * TOPIC_EXISTS:
                return name, ("h", error), None
            if reason := self.policy(replicas, settings):
                return name, ("h", POLICY_VIOLATION), reason
            self.create(name, count if count > 0 else 4, settings)
            self._hidden[name] = self.metadata_lag
            return name, ("h", 0), None

        return pack(("i", 0), request.many(create))

    def create(self, name, partitions, settings):
        self.settings[name] = {**DEFAULTS, **settings}
        self.topics[name] = [Partition(self.settings[name]) for _ in range(partitions)]

    def _describe(self, _broker, request):
        def describe():
            kind, name = request.take("b"), request.text()
            request.many(request.text)
            error = self._denial("DescribeConfigs", name)
            settings = [] if error else self.settings.get(name, {}).items()
            entries = [(key, value, ("bbb", 0, 1, 0), []) for key, value in settings]
            return ("h", error), None, ("b", kind), name, entries

        return pack(("i", 0), request.many(describe))


# By request type (API key): the versions that librdkafka expects to be offered, and the handler of
# the newest one, which librdkafka uses.
HANDLERS = {
    0: (0, 7, Kafka._produce),
    1: (0, 4, Kafka._fetch),
    2: (0, 2, Kafka._offsets),
    3: (0, 4, Kafka._metadata),
    10: (0, 2, Kafka._coordinator),
    18: (0, 0, Kafka._versions),
    19: (0, 4, Kafka._create),
    22: (0, 1, Kafka._producer),
    24: (0, 0, Kafka._add_partitions),
    26: (0, 1, Kafka._end_transaction),
    32: (0, 1, Kafka._describe),
}
