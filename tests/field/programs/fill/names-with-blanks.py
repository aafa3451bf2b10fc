"""Creates names that differ only in their whitespace. Argument: HOST:PORT."""

import sys

from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1])
zk.start()
for name in ('orders ', ' orders', 'orders\u00a0'):
    zk.ensure_path('/blanks/%s/a' % name)
zk.stop()
