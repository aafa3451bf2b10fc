"""Runs the calls that arrive on standard input, one JSON array a line, and prints each result with the call's number."""

import json
import sys
import threading
import time

from kazoo.security import ACL, Id

from common import client

session = client(timeout=40.0, auth_data=[("digest", login) for login in sys.argv[2:]])
reads = []
reading = threading.Event()


def to_acl(entries):
    return [ACL(one["perms"], Id(one["scheme"], one["id"])) for one in entries]


def values(path):
    found = {path: (session.get(path)[0] or b"").decode()}
    for name in session.get_children(path):
        found.update(values(f"{path}/{name}"))
    return found


def read_steadily():
    while reading.wait():
        session.exists("/zookeeper")
        reads.append(time.time() * 1000)
        time.sleep(0.01)


class Calls:
    def session():
        return hex(session.client_id[0])

    def create(path, value):
        session.create(path, value.encode(), makepath=True)

    def set(path, value):
        session.set(path, value.encode())

    def delete(path):
        session.delete(path, recursive=True)

    def values(path):
        session.sync(path)
        return values(path) if session.exists(path) else {}

    def acl(path):
        session.sync(path)
        return [{"perms": one.perms, "scheme": one.id.scheme, "id": one.id.id} for one in session.get_acls(path)[0]]

    def setAcl(path, entries):
        session.set_acls(path, to_acl(entries))

    def lock(path):
        lock = session.Lock(path, "holder")
        lock.acquire()
        return lock.node

    def watch(path):
        session.get(path, watch=lambda event: None)

    def setReading(is_on):
        reading.set() if is_on else reading.clear()

    def readsBetween(start, end):
        return sum(start <= at < end for at in reads)


threading.Thread(target=read_steadily, daemon=True).start()
for line in sys.stdin:
    number, name, *args = json.loads(line)
    print(number, json.dumps(getattr(Calls, name)(*args)), flush=True)
