"""Ann plans a change that needs approval, and a read-only colleague submits it. Ann's own approval does not make it run."""

import support
from history import Console, person, value, with_roles
from support import Wrong, b64, main, zk

ANN, RITA = person('ann', 'orders'), person('rita', 'readers')


def check():
    address = support.member(28600)
    app = zk(address)
    app.create('/live/limit', b'1', makepath=True)
    console = Console(
        [{'id': 'main', 'connect': address}],
        **with_roles(
            {'name': 'orders', 'who': ['group:orders'], 'can': ['edit', 'approve']},
            {'name': 'readers', 'who': ['group:readers'], 'can': ['read']},
            approval=[{'paths': ['/live/**']}],
        ),
    )
    plan = console.plan(
        {'kind': 'change', 'change': {'op': 'set', 'path': '/live/limit', 'data': b64(b'2'), 'version': 0}}, who=ANN
    )
    console.run(plan, 'ask', who=RITA)
    console.ended('jobs', console.post(f'jobs/{plan["id"]}/approval', {'decision': 'approve'}, who=ANN), who=ANN)
    console.ended('jobs', console.post(f'jobs/{plan["id"]}', who=ANN), who=ANN)
    if value(app, '/live/limit') != b'1':
        raise Wrong('Ann planned, approved and ran the change; nobody else had permission to edit or to approve')
    return 'the change waits for a second person'


main(check)
