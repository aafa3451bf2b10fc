"""A minimal client that sends any bytes, including requests that libraries refuse to send."""

import select
import socket
import struct
import time
from collections import namedtuple

Reply = namedtuple('Reply', 'xid zxid error body')


def int32(value):
    return struct.pack('>i', value)


def buffer(value):
    if value is None:
        return int32(-1)
    data = value.encode() if isinstance(value, str) else value
    return int32(len(data)) + data


def acl(perms, scheme, name):
    return int32(1) + int32(perms) + buffer(scheme) + buffer(name)


def multi_header(op, is_done=False):
    return struct.pack('>i?i', op, is_done, -1)


OPEN = acl(31, 'world', 'anyone')
MULTI_END = multi_header(-1, True)
PING = struct.pack('>ii', -2, 11)


class RawClient:
    def __init__(self, port, timeout=10000):
        end = time.time() + 15
        while True:
            try:
                self.link = socket.create_connection(('127.0.0.1', port), 5)
                self.link.settimeout(10)
                self.received = b''
                self.frame(struct.pack('>iqiq', 0, 0, timeout, 0) + buffer(bytes(16)) + bytes(1))
                self.read()
                break
            except (OSError, EOFError):
                if time.time() > end:
                    raise
                time.sleep(0.2)
        self.xid, self.events, self.keepalives = 0, [], 0

    def frame(self, data):
        self.link.sendall(buffer(data))

    def read(self):
        while len(self.received) < 4 or len(self.received) < 4 + struct.unpack('>i', self.received[:4])[0]:
            part = self.link.recv(65536)
            if not part:
                raise EOFError('closed')
            self.received += part
        end = 4 + struct.unpack('>i', self.received[:4])[0]
        data, self.received = self.received[4:end], self.received[end:]
        return data

    def send(self, op, body=b''):
        self.xid += 1
        self.frame(struct.pack('>ii', self.xid, op) + body)

    def wait(self):
        """Pings during a silence, as libraries do. ZooKeeper 3.8.0 can hold a commit until its next request."""
        for _ in range(30):
            if self.received or select.select([self.link], [], [], 2)[0]:
                return
            self.frame(PING)
            self.keepalives += 1

    def reply(self):
        """The next reply. Watch events that come before it are kept for `poll`."""
        while True:
            self.wait()
            data = self.read()
            xid, zxid, error = struct.unpack('>iqi', data[:16])
            if xid == -2 and self.keepalives > 0:
                self.keepalives -= 1
                continue
            if xid != -1:
                return Reply(xid, zxid, error, data[16:])
            kind, _, length = struct.unpack('>iii', data[16:28])
            self.events.append((kind, data[28 : 28 + length].decode(), zxid))

    def request(self, op, body=b''):
        self.send(op, body)
        return self.reply()

    def create(self, path, data=b'', flags=0, entries=OPEN):
        return self.request(1, buffer(path) + buffer(data) + entries + int32(flags))

    def set(self, path, data):
        return self.request(5, buffer(path) + buffer(data) + int32(-1))

    def get(self, path, watch=False):
        return self.request(4, buffer(path) + bytes([watch]))

    def exists(self, path):
        return self.request(3, buffer(path) + bytes(1))

    def add_watch(self, path, mode):
        return self.request(106, buffer(path) + int32(mode))

    def auth(self, scheme, credentials):
        self.frame(struct.pack('>iii', -4, 100, 0) + buffer(scheme) + buffer(credentials))
        return self.reply()

    def poll(self):
        """The watch events that arrived before the reply to a ping."""
        self.frame(PING)
        self.reply()
        events, self.events = self.events, []
        return events
