"""A check compares a team's znode with another cluster. The team cannot see that cluster, and learns neither its name nor its
paths.
"""

import support
from history import Console, person, until, with_roles
from support import Wrong, main, zk

ANN = person('ann', 'orders')


def check():
    address = support.member(28600)
    app = zk(address)
    app.create('/one/orders/limit', b'1', makepath=True)
    app.create('/two/takeover/limit', b'2', makepath=True)
    console = Console(
        [{'id': 'main', 'connect': address + '/one'}, {'id': 'boardroom', 'connect': address + '/two'}],
        **with_roles(
            {'name': 'orders', 'who': ['group:orders'], 'on': {'clusters': ['main'], 'paths': ['/orders/**']}, 'can': ['read']}
        ),
    )
    console.post('checks', {'name': 'as elsewhere', 'path': '/orders/limit', 'expect': {'sameAs': 'boardroom:/takeover/limit'}})
    until('the check is a problem', 60, lambda: console.get('overview').has('as elsewhere'), 1)
    shown = [
        route
        for route in ('checks', 'overview')
        if any(console.get(route, who=ANN).has(text) for text in ('boardroom', 'takeover'))
    ]
    if shown:
        raise Wrong(f'the hidden cluster and its path are in: {", ".join(shown)}')
    return 'the other cluster stays hidden'


main(check)
