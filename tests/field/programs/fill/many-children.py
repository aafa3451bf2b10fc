"""Creates 101,000 children of one znode. Argument: HOST:PORT."""

import sys

from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1], timeout=40)
zk.start()
zk.ensure_path('/flat')
for s in range(101):
    t = zk.transaction()
    for i in range(1000):
        t.create('/flat/qn-%010d' % (s * 1000 + i), b'x')
    t.commit()
