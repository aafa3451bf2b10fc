"""A znode is deleted and created again while the console is stopped. An earlier point in time still has it, and its newest
change is not a deletion.
"""

from history import Console, Ensemble, data_of, force_snapshot_sync, timestamp
from support import Wrong, main, zk


def check():
    members = Ensemble()
    app = zk(members.address)
    app.create('/app/config', b'old', makepath=True)
    console = Console([members.cluster()]).level()
    console.has_recorded(app)
    then = timestamp()
    console.has_recorded(app)
    console.stop()
    app.delete('/app/config')
    app.create('/app/config', b'new')
    force_snapshot_sync(app)
    console.start()
    console.level().has_recorded(app)
    answer, faults = console.get('node', path='/app/config', at=then), []
    if answer.code == 'NO_NODE' or (answer.status == 200 and data_of(answer) != b'old'):
        faults.append(f'before the gap it had the value "old", and the console answers {answer.code or data_of(answer)}')
    kinds = [row['kind'] for row in console.changes(path='/app/config') if row['kind'] != 'gap']
    if kinds[-1:] == ['delete']:
        faults.append(f'the znode exists, and its history is: {", then ".join(kinds)}')
    if faults:
        raise Wrong('; '.join(faults))
    return 'the history has the old znode, its deletion and the new one'


main(check, seconds=140)
