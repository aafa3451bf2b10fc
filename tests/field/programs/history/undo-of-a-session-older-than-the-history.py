"""The history has dropped a session's first changes to stay within its size. The undo of all its changes warns that it cannot
reach these.
"""

import random

from history import Console, Ensemble, session, timestamp, until, value, warns
from support import Wrong, main, zk


def check():
    members = Ensemble()
    keeper, script = zk(members.address), zk(members.address)
    for path in ('/conf/a', '/conf/b', '/calm/a'):
        keeper.create(path, b'good', makepath=True)
    console = Console([members.cluster(bytes=16 << 20)]).level()
    for path in ('/conf/a', '/conf/b'):
        script.set(path, b'bad 1')
    console.has_recorded(keeper)

    def is_dropped():
        for _ in range(8):
            keeper.create('/large', random.randbytes(600_000))
            keeper.delete('/large')
        return not console.changes(path='/conf/b')

    until('the history drops its oldest part', 100, is_dropped, 2)
    then = timestamp()
    script.set('/conf/a', b'bad 2')
    keeper.set('/calm/a', b'other')
    console.has_recorded(keeper)
    exact = console.plan({'kind': 'undoChanges', 'path': '/calm', 'session': session(keeper), 'from': then})
    job = console.run(plan := console.plan({'kind': 'undoChanges', 'path': '/conf', 'session': session(script)}))
    if not warns(plan, exact):
        raise Wrong(
            f'the undo is "{job["state"]}" without a warning, and the values are {value(keeper, "/conf/a")} and {value(keeper, "/conf/b")}'
        )
    return 'the plan says that the history does not reach back far enough'


main(check, seconds=145)
