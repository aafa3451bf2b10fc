"""A change waits for approval. Somebody who may only read cannot withdraw it."""

import support
from history import Console, person, with_roles
from support import SetupFailed, Wrong, b64, main, zk

ANN, RITA = person('ann', 'orders'), person('rita', 'readers')


def check():
    address = support.member(28600)
    zk(address).create('/live/limit', b'1', makepath=True)
    console = Console(
        [{'id': 'main', 'connect': address}],
        **with_roles(
            {'name': 'orders', 'who': ['group:orders'], 'can': ['edit']},
            {'name': 'readers', 'who': ['group:readers'], 'can': ['read']},
            approval=[{'paths': ['/live/**']}],
        ),
    )
    plan = console.run(
        console.plan(
            {'kind': 'change', 'change': {'op': 'set', 'path': '/live/limit', 'data': b64(b'2'), 'version': 0}}, who=ANN
        ),
        'ask',
        who=ANN,
    )
    if plan.get('state') != 'waiting':
        raise SetupFailed(plan)
    console.ask('DELETE', f'jobs/{plan["id"]}', who=RITA)
    if (state := console.get(f'jobs/{plan["id"]}')['state']) != 'waiting':
        raise Wrong(f"a reader makes a colleague's plan {state}")
    return 'the plan still waits'


main(check)
