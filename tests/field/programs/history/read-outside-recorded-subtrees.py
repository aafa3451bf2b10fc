"""Only /app of a standalone member is recorded. A point-in-time read of another znode does not present the current value as
the earlier one.
"""

import time

import support
from history import Console, data_of, timestamp, until, warns
from support import Wrong, main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    for path in ('/app/config', '/other/config'):
        app.create(path, b'old', makepath=True)
    console = Console([{'id': 'main', 'connect': address, 'history': {'recorder': True, 'subtrees': ['/app']}}]).level()
    time.sleep(1)
    then = timestamp()
    for path in ('/other/config', '/app/config'):
        app.set(path, b'new')
    until('the change is recorded', 30, lambda: console.changes(path='/app/config'))
    answer = console.get('node', path='/other/config', at=then)
    if data_of(answer) != b'old' and not warns(answer, console.get('node', path='/app/config', at=then)):
        raise Wrong(
            f'the value was "old" at that time, and the console says "{data_of(answer).decode()}", with a Stat from {answer["stat"]["mtime"] - then} ms later'
        )
    return 'the console says that it does not know'


main(check)
