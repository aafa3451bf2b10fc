"""Creates a subtree with more than 11 MiB of values. Argument: HOST:PORT."""

import sys

from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1], timeout=40)
zk.start()
zk.ensure_path('/big')
for i in range(24):
    zk.create('/big/schema%d' % i, b''.join(b'<field name="f%d" type="text_general" indexed="true"/>\n' % k for k in range(9000)))
