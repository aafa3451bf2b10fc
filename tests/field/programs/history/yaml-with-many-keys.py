"""Two YAML values of 120 KB with 13,000 keys differ in one line. The console answers others while it compares them."""

import support
from history import Console
from pulse import Pulse
from support import main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    for side in ('left', 'right'):
        app.create(
            f'/{side}/flags', (f'release: {side}\n' + ''.join(f'k{n}: 1\n' for n in range(13_000))).encode(), makepath=True
        )
    console = Console([{'id': 'main', 'connect': address}])
    with Pulse(console) as pulse:
        console.compare('/left', '/right', seconds=25)
    pulse.judge('one pair of values is compared')
    return 'the console answers meanwhile'


main(check)
