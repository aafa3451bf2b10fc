"""A request to undo changes has a very long list of invalid `kinds`. A console with a heap of 384 MiB refuses it and keeps
running.
"""

import time

import support
from history import SMALL, Console, person, with_roles
from pulse import Pulse
from support import Wrong, main


def check():
    console = Console(
        [{'id': 'main', 'connect': support.member(28600)}],
        env=SMALL,
        **with_roles({'name': 'readers', 'who': ['*'], 'can': ['read']}),
    )
    with Pulse(console) as pulse:
        answer = console.post('jobs', {'kind': 'undoChanges', 'path': '/', 'kinds': ['x'] * 2_000_000}, who=person('rita'))
        time.sleep(2)
    pulse.judge('a reader sends a request of 8 MB')
    if not 400 <= answer.status < 500 or len(answer.raw) > 100_000:
        raise Wrong(f'the answer is {answer.status} with {len(answer.raw)} bytes')
    return 'the request gets a short refusal'


main(check)
