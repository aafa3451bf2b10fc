"""A JSON value lists 3,000 nodes, and the rule `#$.nodes[*].port` ignores their ports. The console stays responsive while it
plans to sync the value.
"""

import json

import support
from history import Console
from pulse import Pulse
from support import main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    for side, port in (('left', 1), ('right', 2)):
        nodes = [{'host': f'node-{n}.example.org', 'port': port} for n in range(3000)]
        app.create(f'/{side}/state', json.dumps({'release': side, 'nodes': nodes}).encode(), makepath=True)
    console = Console([{'id': 'main', 'connect': address}])
    with Pulse(console) as pulse:
        view = console.compare('/left', '/right', {'ignore': ['#$.nodes[*].port']})
        console.plan({'kind': 'bringOver', 'path': '/right', 'comparison': view['id'], 'lists': ['different']}, seconds=40)
    pulse.judge('one value of 150 KB is planned')
    return 'the console answers meanwhile'


main(check, seconds=145)
