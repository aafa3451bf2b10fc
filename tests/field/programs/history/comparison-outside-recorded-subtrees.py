"""Only /app of a standalone member is recorded. A comparison of the whole tree with an earlier point in time does not report
changed znodes as equal.
"""

import time

import support
from history import Console, timestamp, until, warns
from support import Wrong, main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    for path in ('/app/config', '/other/config', '/other/gone'):
        app.create(path, b'old', makepath=True)
    console = Console([{'id': 'main', 'connect': address, 'history': {'recorder': True, 'subtrees': ['/app']}}]).level()
    time.sleep(1)
    then = timestamp()
    app.set('/other/config', b'new')
    app.delete('/other/gone')
    app.set('/app/config', b'new')
    until('the change is recorded', 30, lambda: console.changes(path='/app/config'))
    view = console.compare(('/', then), '/')
    if (
        not warns(view, console.compare(('/app', then), '/app'))
        and not view['counts']['unread']
        and view['counts']['different'] < 2
    ):
        raise Wrong(f'three znodes changed since, and the comparison says {view["counts"]}')
    return 'what is not recorded is not compared'


main(check)
