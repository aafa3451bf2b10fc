"""The connection ends after a write, and the reply is lost. The history must record the real outcome, and the undo must match
it.
"""

import time

from backend import Console
from link import Link
from support import SetupFailed, Wrong, b64, main, member, note, zk


def check():
    address = member(27440)
    client = zk(address)
    client.create('/value', b'old')
    link = Link(27442, address)
    console = Console(27441, link.address)
    console.ready('/value')
    faults = []

    # Nobody else writes. The new value is there, so the user can undo the change.
    change = write(console, link, 'PUT', 'data', {'path': '/value', 'data': b64(b'new'), 'version': 0})
    if client.get('/value')[0] != b'new':
        raise SetupFailed('the write did not reach the member')
    if change['outcome'] == 'failed':
        faults.append('the history calls a change failed that was made')
    console.call('POST', f'changes/{change["id"]}/undo', {})
    if client.get('/value')[0] != b'old':
        faults.append('a changed value cannot be undone')

    # A colleague created the znode first. The console did not create it and must not remove it.
    client.create('/theirs', b'theirs')
    change = write(console, link, 'POST', 'node', creation('/theirs', b'mine'))
    if change['outcome'] == 'done':
        faults.append('the history says that the console created the znode of a colleague')
    console.call('POST', f'changes/{change["id"]}/undo', {})
    if not client.exists('/theirs'):
        faults.append('the undo removes the znode of a colleague')

    # The console creates a znode with its parents. The user can undo that.
    change = write(console, link, 'POST', 'node', creation('/made/a/b', None, parents=True))
    if not client.exists('/made/a/b'):
        raise SetupFailed('the creation did not reach the member')
    if change['outcome'] == 'failed':
        faults.append('the history calls a creation failed that was made')
    if change['job']:
        console.undo_job(change['job'])
    else:
        console.call('POST', f'changes/{change["id"]}/undo', {})
    if client.exists('/made'):
        faults.append('a znode created with its parents cannot be undone')

    if faults:
        raise Wrong('after a lost answer ' + '; '.join(faults))
    return 'after a lost answer the history says what happened, and the undo fits it'


def creation(path, data, **more):
    return {'path': path, 'data': data and b64(data), 'acl': None, 'mode': 'persistent', 'ttlMs': None, **more}


def write(console, link, method, route, body):
    """Sends one change whose answer is lost, and returns its entry in the history."""
    before = {change['id'] for change in console.history()}
    link.lose.set()
    console.call(method, route, body)
    if link.lose.is_set():
        raise SetupFailed('the console sent no write')
    console.ready()
    time.sleep(1)
    new = [change for change in console.history() if change['id'] not in before]
    if not new:
        raise Wrong(f'a change of {body["path"]} is missing in the history')
    note(new[0])
    return new[0]


main(check)
