"""Two consoles record one ensemble. As in two containers, each has its own data folder at the same path. Both must record."""

import os
import time

import support
from history import Console, Ensemble
from support import Wrong, main


def check():
    members = Ensemble()
    same, begin, consoles = os.path.join(support.folder, 'data'), support.begin, []
    os.makedirs(same)
    for port in (28690, 28691):
        own = os.path.join(support.folder, f'volume-{port}')
        os.makedirs(own)
        inside = ['unshare', '-rmu', 'sh', '-c', f'hostname console-{port} && mount --bind "{own}" "{same}" && exec "$@"', 'sh']
        support.begin = lambda command, env=None: begin([*inside, *command], env)
        consoles.append(Console([members.cluster()], port=port, data=same))
        consoles[0].level()
    end = time.time() + 40
    while time.time() < end:
        views = [console.get('recorder') for console in consoles]
        if all(view['state'] == 'level' for view in views):
            return 'both consoles record'
        time.sleep(1)
    raise Wrong(
        f'the recorders are {" and ".join(view["state"] for view in views)}, with the ids {" and ".join(str(view["serverId"]) for view in views)}'
    )


main(check, seconds=140)
