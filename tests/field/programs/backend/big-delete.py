"""A user deletes a subtree with 200 MB of values. The history must keep what others did, and the user must be able to undo the deletion.

The console may also warn before the deletion, in its plan or by a refusal.
"""

import os

from backend import Console, brief
from support import SetupFailed, Wrong, b64, fill, main, member, note, zk

ZNODES, SIZE = 800, 260_000
# Every plan has these fields. Another field that differs between a small and a big plan is a warning.
USUAL = set(
    'id kind path roots state plannedAt by resumable read ops items unchanged bytes ephemeralCount ephemerals leftCount left '
    'refusedCount refused quotas lockout sample done faultCount faults error'.split()
)


def check():
    address = member(27420)
    client = zk(address)
    for path in ('/other', '/small'):
        client.create(path, b'1')
    fill(client, '/big', ZNODES, os.urandom(SIZE))
    console = Console(27421, address)
    console.ready()

    status, _ = console.call('PUT', 'data', {'path': '/other', 'data': b64(b'2'), 'version': 0})
    if status != 200 or not console.history('/other'):
        raise SetupFailed('the console does not record the change of a colleague')
    small = console.plan(kind='deleteTree', paths=['/small'])
    plan = console.plan(kind='deleteTree', paths=['/big'])
    warned = plan['leftCount'] > 0 if plan['state'] == 'planned' else True
    warned |= any(plan[name] != small.get(name) for name in plan if name not in USUAL)
    deleted = console.run(plan, 'big')
    note('deleted', brief(deleted), 'warned', warned)
    if deleted['state'] == 'refused' and len(client.get_children('/big')) == ZNODES:
        return 'the console refuses a deletion that it could not undo'

    if not console.history('/other'):
        raise Wrong('a big deletion removes the changes of others from the history')
    if not any(change['job'] == deleted['id'] for change in console.history()):
        raise Wrong('the history does not show the big deletion')
    undone = console.undo_job(deleted['id'])
    back = len(client.get_children('/big')) if client.exists('/big') else 0
    if back < ZNODES and not warned:
        raise Wrong(f'the plan gives no warning, and the undo ({brief(undone)}) restores {back} of {ZNODES} znodes')
    return 'the history keeps the changes of others, and a big deletion can be undone or the plan gives a warning'


main(check)
