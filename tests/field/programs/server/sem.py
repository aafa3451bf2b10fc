"""Prints the replies to requests whose semantics differ between releases of ZooKeeper. Argument: PORT."""

import struct
import sys

from raw_client import MULTI_END, OPEN, RawClient, acl, buffer, int32, multi_header

EVENTS = {1: 'Created', 2: 'Deleted', 3: 'DataChanged', 4: 'ChildrenChanged'}
writer, watcher = RawClient(int(sys.argv[1])), RawClient(int(sys.argv[1]))


def events():
    return [(EVENTS[kind], path, zxid) for kind, path, zxid in watcher.poll()]


writer.create('/w')
print('addWatch persistent', watcher.add_watch('/w', 0).error)
print('getData with a one-time watch', watcher.get('/w', True).error)
for number in range(3):
    writer.set('/w', b'%d' % number)
    print(' set', number, 'events', events())

print('--- recursive + getData watch on the same path')
writer.create('/r')
watcher.add_watch('/r', 1)
watcher.get('/r', True)
for number in range(2):
    writer.set('/r', b'x')
    print(' set', number, 'events', events())
writer.create('/r/kid')
print(' child created: events', events())

print('--- exists without READ')
writer.auth('digest', 'u:p')
print('create', writer.create('/secret', b'x', 0, acl(31, 'auth', '')).error)
reply = watcher.exists('/secret')
print('exists by a stranger: err', reply.error, 'stat bytes', len(reply.body))
print('getData by a stranger: err', watcher.get('/secret').error)

print('--- create2 in multi')
reply = writer.request(14, multi_header(15) + buffer('/m2') + buffer(b'') + OPEN + int32(0) + MULTI_END)
kind = struct.unpack('>i', reply.body[:4])[0]
print('err', reply.error, 'result type', kind, 'bytes', len(reply.body), '(3.8.2+: type 15 with a Stat)')

print('--- removeWatches of types 4, 5 (3.9)')
for kind in (4, 5):
    print(kind, watcher.request(18, buffer('/w') + int32(kind)).error)

print('--- IPv6 in an ACL')
print(
    writer.create('/v6', b'', 0, acl(31, 'ip', '::1')).error, writer.create('/v6b', b'', 0, acl(31, 'ip', '2001:db8::/32')).error
)
