"""Creates names that differ only in their encoding or Unicode normalization. Argument: HOST:PORT."""

import sys

from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1])
zk.start()
for name in ('price list', 'price%20list', 'caf\u00e9', 'cafe\u0301'):
    zk.ensure_path('/menu/' + name)
zk.stop()
