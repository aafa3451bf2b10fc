"""Creates a subtree with a znode that only its owner can read. Argument: HOST:PORT."""

import sys

from kazoo.client import KazooClient
from kazoo.security import make_digest_acl

zk = KazooClient(sys.argv[1], auth_data=[('digest', 'owner:pw')])
zk.start()
zk.ensure_path('/shop/app/open')
zk.create('/shop/app/key', b'k-7341', [make_digest_acl('owner', 'pw', all=True)])
zk.stop()
