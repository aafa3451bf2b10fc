"""A session deletes znodes before, during and after a gap. Its list and its undo have them all, or say that the history has a gap."""

from history import Console, Ensemble, force_snapshot_sync, session, timestamp, warns
from support import Wrong, main, zk


def check():
    members = Ensemble()
    keeper, script = zk(members.address), zk(members.address)
    for n in range(9):
        keeper.create(f'/data/n{n}', b'x', makepath=True)
    console = Console([members.cluster()]).level()
    for n in range(9):
        if n == 3:
            console.has_recorded(keeper)
            console.stop()
        if n == 6:
            force_snapshot_sync(keeper)
            console.start()
            console.level()
        script.delete(f'/data/n{n}')
    later = zk(members.address)
    keeper.create('/calm')
    later.delete('/calm')
    console.has_recorded(keeper)
    lists = [console.get('changes', by='all', session=session(one)) for one in (script, later)]
    plans = [
        console.plan({'kind': 'undoChanges', 'path': '/data', 'session': session(script)}),
        console.plan({'kind': 'undoChanges', 'path': '/calm', 'session': session(later), 'from': lists[1]['changes'][0]['at']}),
    ]
    faults = []
    if len(lists[0]['changes']) == 6 and not warns(lists[0], console.get('changes', by='all', **{'from': timestamp()})):
        faults.append('its list has 6 of 9 deletions and no sign of the gap')
    if not warns(*plans) and plans[0]['items'] < 9:
        faults.append(f'its undo restores {plans[0]["items"]} of 9 znodes and names nothing as left out')
    if faults:
        raise Wrong('; '.join(faults))
    return 'list and plan say that something may be missing'


main(check, seconds=140)
