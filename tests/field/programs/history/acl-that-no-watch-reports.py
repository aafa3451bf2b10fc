"""A watch records a standalone member. A znode gets a strict ACL and is deleted later. The undo restores that ACL, or warns
that it is unknown.
"""

import time

from kazoo.security import make_acl

import support
from history import Console, acl_of, until, value
from support import Wrong, main, zk

TIGHT = [make_acl('ip', '127.0.0.0/8', all=True)]


def check():
    address = support.member(28600)
    app = zk(address)
    app.create('/keys', b'x')
    console = Console([{'id': 'main', 'connect': address, 'history': {'recorder': True}}]).level()
    app.set_acls('/keys', TIGHT)
    time.sleep(20)
    app.delete('/keys')
    row = until(
        'the deletion is recorded', 30, lambda: [row for row in console.changes(path='/keys') if row['kind'] == 'delete']
    )[0]
    if set(console.get(f'changes/{row["id"]}')['undo']['loses']) <= {'czxid', 'versions', 'sequence', 'kind'}:
        console.post(f'changes/{row["id"]}/undo')
        if value(app, '/keys') != 'absent' and acl_of(app.get_acls('/keys')[0]) != acl_of(TIGHT):
            raise Wrong('the history lacks the change of the ACL, and the undo restores the znode open to everybody')
    return 'the ACL is restored, or the undo warns'


main(check)
