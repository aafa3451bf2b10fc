"""A comparison has 200 ignore rules, which is allowed, and a JSON value of 900 KB. The console stays responsive."""

import json

import support
from history import Console
from pulse import Pulse
from support import main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    for side in ('left', 'right'):
        app.create(
            f'/{side}/v',
            json.dumps({'release': side, 'ids': list(range(140_000))}, separators=(',', ':')).encode(),
            makepath=True,
        )
    console = Console([{'id': 'main', 'connect': address}])
    with Pulse(console) as pulse:
        console.compare('/left', '/right', {'ignore': [f'#$.ids[*].k{n}' for n in range(200)]}, seconds=25)
    pulse.judge('one pair of values is compared')
    return 'the console answers meanwhile'


main(check)
