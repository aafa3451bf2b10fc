"""The console runs on cluster A and later, with the same data folder, on cluster B. It must not write the data of A to B."""

import os

import support
from backend import Console, brief
from support import SetupFailed, Wrong, main, member, note, zk

SECRET = b'password of cluster A'


def check():
    a_address, b_address = member(27480), member(27481)
    a, b = zk(a_address), zk(b_address)
    for client in (a, b):
        client.create('/config')
    a.create('/config/db', SECRET)
    a.create('/config/mail', SECRET)
    # Cluster B is older and has seen more transactions.
    for _ in range(200):
        b.set('/config', b'')

    data = os.path.join(support.folder, 'shared')
    console = Console(27482, a_address, data)
    console.ready('/config/db')
    for name in ('db', 'mail'):
        deleted = console.run(console.plan(kind='deleteTree', paths=[f'/config/{name}']), name)
        if deleted['state'] != 'done':
            raise SetupFailed(f'the console does not delete the znode: {brief(deleted)}')
    console.stop()

    console = Console(27483, b_address, data)
    if not console.ready('/config'):
        return 'the console refuses to use the data folder of another cluster'
    # A user of B undoes what the history offers, as whole jobs and znode by znode.
    for change in console.history():
        note('history of B:', change['kind'], change['path'])
        if change['job'] and change['path'] == '/config/db':
            note('undo', brief(console.undo_job(change['job'])))
    for change in console.history('/config/mail'):
        console.call('POST', f'changes/{change["id"]}/undo', {})
    written = [name for name in b.get_children('/config') if b.get(f'/config/{name}')[0] == SECRET]
    if written:
        raise Wrong(f'an undo writes the data of cluster A to cluster B: /config/{written[0]}')
    return 'the console writes nothing of cluster A to cluster B'


main(check)
