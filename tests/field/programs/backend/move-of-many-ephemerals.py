"""A user plans to move a subtree with many ephemeral znodes. The plan changes nothing. The console must answer others meanwhile."""

from backend import Console, Health, brief
from support import Wrong, fill, main, member, note, zk

EPHEMERALS = 15_000


def check():
    address = member(27410)
    fill(zk(address), '/services', EPHEMERALS, b'10.0.0.1:80', ephemeral=True)
    console = Console(27411, address)
    console.ready()
    with Health(console) as health:
        moving = {'cluster': 'main', 'paths': ['/services']}
        plan = console.plan(kind='moveTree', **{'from': moving}, to='/services-new', seconds=40)
        note(brief(plan), plan.get('leftCount'))
    health.judge(f'a user plans to move {EPHEMERALS} ephemerals')
    # The console may refuse such a move. It may not leave the user without an answer.
    if plan['state'] in ('planning', 'not answered', 'unknown'):
        raise Wrong(f'the plan to move {EPHEMERALS} ephemerals does not end within 40 s')
    return 'the console answers others while it plans to move many ephemerals'


main(check)
