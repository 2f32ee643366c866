# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka's protocol: fields of requests and answers, and the connections that they come by."""

import collections
import gzip
import io
import socketserver
import struct
import threading

# A batch of records, up to the records.
BATCH = struct.Struct(">qiibIhiqqqhii")
COMPRESSION, GZIP = 7, 1

Record = collections.namedtuple("Record", "timestamp key value headers pairs")


def records_of(batch):
    """Those of a batch that is plain or has gzip's compression."""
    *_, kind, _, first_time, _, _, _, _, count = BATCH.unpack_from(batch)
    data = batch[slice(BATCH.size, None)]
    stream = io.BytesIO(gzip.decompress(data) if kind & COMPRESSION == GZIP else data)

    def number():
        value = shift = 0
        while (byte := stream.read(1)[0]) & 0x80:
            value, shift = value | (byte & 0x7F) << shift, shift + 7
        value |= byte << shift
        return value >> 1 ^ -(value & 1)

    def field():
        return None if (size := number()) < 0 else stream.read(size)

    def record():
        _, _, time, _, key, value = number(), stream.read(1), number(), number(), field(), field()
        pairs = [(field().decode(), field()) for _ in range(number())]
        return Record(first_time + time, key, value, dict(pairs), pairs)

    return [record() for _ in range(count)]


class Request:
    """Reads fields of the protocol, one after the other."""

    def __init__(self, data):
        self._data = data
        self._at = 0

    def take(self, form):
        values = struct.unpack_from(">" + form, self._data, self._at)
        self._at += struct.calcsize(">" + form)
        return values if len(values) > 1 else values[0]

    def data(self, size):
        """None for what is not there."""
        if size < 0:
            return None
        self._at += size
        return self._data[slice(self._at - size, self._at)]

    def text(self):
        found = self.data(self.take("h"))
        return found and found.decode()

    def many(self, read):
        return [read() for _ in range(self.take("i"))]


def pack(*values):
    """Fields by type: text, bytes, lists of fields, None for no text, and (form, number...)."""
    parts = []
    for value in values:
        if value is None:
            parts.append(struct.pack(">h", -1))
        elif isinstance(value, str):
            parts.append(struct.pack(">h", len(value.encode())) + value.encode())
        elif isinstance(value, bytes):
            parts.append(struct.pack(">i", len(value)) + value)
        elif isinstance(value, list):
            parts.append(struct.pack(">i", len(value)) + b"".join(pack(*item) for item in value))
        else:
            parts.append(struct.pack(">" + value[0], *value[1:]))
    return b"".join(parts)


class Connection(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def setup(self):
        super().setup()
        self.server.connections.append(self.connection)

    def handle(self):
        while head := self.rfile.read(4):
            request = Request(self.rfile.read(*struct.unpack(">i", head)))
            key, version, correlation = request.take("hhi")
            request.text()
            self.server.kafka.answering.wait()
            answer = self.server.kafka.answer(self.server.number, key, version, request)
            self.wfile.write(pack(struct.pack(">i", correlation) + answer))
            self.wfile.flush()


class Broker(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    block_on_close = False

    def __init__(self, kafka, number, port):
        super().__init__(("127.0.0.1", port), Connection)
        self.kafka, self.number, self.connections = kafka, number, []
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def handle_error(self, request, client_address):
        pass  # a client went away
