"""A znode is written 20 times within a minute. A point-in-time read between two writes is right, or marked as uncertain."""

from history import Console, Ensemble, data_of, force_thinning, stay_within_minute, timestamp, warns
from support import Wrong, main, zk


def check():
    members = Ensemble()
    app = zk(members.address)
    app.create('/calm', b'calm')
    app.create('/offset', b'0')
    console = Console([members.cluster()]).level()
    stay_within_minute(5)
    for n in range(1, 21):
        app.set('/offset', b'%d' % n)
        if n == 5:
            then = timestamp()
    force_thinning(console, app)
    answer = console.get('node', path='/offset', at=then)
    if data_of(answer) != b'5' and not warns(answer, console.get('node', path='/calm', at=then)):
        raise Wrong(f'the value was 5 at that time, and the console says {data_of(answer).decode()} without a warning')
    return 'the point-in-time read is right, or marked'


main(check)
