"""A rule replaces a frequent letter with a long text. A console with a heap of 384 MiB refuses or skips the value, and keeps
running.
"""

import time

import support
from history import SMALL, Console, person, with_roles
from pulse import Pulse
from support import main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    app.create('/left/v', b'a' * 50_000, makepath=True)
    app.create('/right/v', b'b', makepath=True)
    console = Console(
        [{'id': 'main', 'connect': address}], env=SMALL, **with_roles({'name': 'readers', 'who': ['*'], 'can': ['read']})
    )
    with Pulse(console) as pulse:
        view = console.compare('/left', '/right', {'substitute': ['a=' + 'b' * 9990]}, who=person('rita'))
        console.get(f'comparisons/{view.get("id")}/difference', node='/v', who=person('rita'))
        time.sleep(2)
    pulse.judge('a reader compares one value of 50 KB')
    return 'the console keeps running'


main(check)
