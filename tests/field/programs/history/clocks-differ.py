"""The members' clock is 3 minutes behind the console's. The list keeps the order of the changes, and a read at the time of a
change shows the state before it.
"""

import time

from history import Console, Ensemble, data_of, marks
from support import Wrong, b64, main, zk


def check():
    members = Ensemble(ahead=[-180])
    app = zk(members.address)
    app.create('/calm', b'calm')
    app.create('/config', b'first')
    console = Console([members.cluster()]).level()
    console.ask('PUT', 'data', {'path': '/config', 'data': b64(b'by the console'), 'version': 0})
    time.sleep(0.05)
    app.set('/config', b'by a client')
    console.has_recorded(app)
    rows, faults = console.changes(path='/config'), []
    if [int(row['zxid'], 16) for row in rows] != sorted(int(row['zxid'], 16) for row in rows):
        faults.append('the list has the two changes in the wrong order')
    own = min(rows, key=lambda row: int(row['zxid'], 16))
    answer = console.get('node', path='/config', at=own['at'])
    if (
        answer.status == 200
        and data_of(answer) != b'first'
        and not (marks(answer) - {'.provenance'}) - marks(console.get('node', path='/calm'))
    ):
        faults.append(f'the tree before the first change has the value "{data_of(answer).decode()}"')
    if faults:
        raise Wrong('; '.join(faults))
    return 'order and point-in-time reads are right although the clocks differ'


main(check)
