"""A subtree is restored to a point in time within a minute of many writes. It gets the value of that time, or the plan warns."""

from history import Console, Ensemble, force_thinning, stay_within_minute, timestamp, value, warns
from support import Wrong, main, zk


def check():
    members = Ensemble()
    app = zk(members.address)
    for path in ('/calm/limit', '/shop/limit'):
        app.create(path, b'0', makepath=True)
    console = Console([members.cluster()]).level()
    stay_within_minute(5)
    for n in range(1, 31):
        app.set('/shop/limit', b'%d' % n)
        if n == 3:
            then = timestamp()
    app.set('/calm/limit', b'1')
    force_thinning(console, app)
    exact = console.plan({'kind': 'undoChanges', 'path': '/calm', 'from': then})
    job = console.run(plan := console.plan({'kind': 'undoChanges', 'path': '/shop', 'from': then}))
    if value(app, '/shop/limit') != b'3' and not warns(plan, exact):
        raise Wrong(
            f'the value was 3 at that time, and the job writes {value(app, "/shop/limit").decode()} and is "{job["state"]}"'
        )
    return 'the earlier value was restored, or the plan warned'


main(check)
