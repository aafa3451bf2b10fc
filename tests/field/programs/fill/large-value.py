"""Creates a value of 2.4 MiB, which needs a raised jute.maxbuffer. Argument: HOST:PORT."""

import json
import sys

from kazoo.client import KazooClient

zk = KazooClient(sys.argv[1])
zk.start()
zk.ensure_path('/shop')
zk.create('/shop/catalogue', json.dumps([{'id': i, 'host': 'h%d.example' % i} for i in range(60000)], indent=0).encode())
zk.stop()
