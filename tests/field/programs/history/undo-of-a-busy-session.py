"""An application writes a znode often, and a colleague tightens its ACL meanwhile. The undo of the application's session keeps that ACL."""

from kazoo.security import make_acl

from history import Console, Ensemble, acl_of, force_thinning, session, stay_within_minute
from support import Wrong, main, zk

TIGHT = [make_acl('ip', '127.0.0.0/8', all=True)]


def check():
    members = Ensemble()
    app, colleague = zk(members.address), zk(members.address)
    colleague.create('/state', b'0')
    console = Console([members.cluster()]).level()
    stay_within_minute(5)
    for n in range(1, 21):
        app.set('/state', b'%d' % n)
        if n == 10:
            colleague.set_acls('/state', TIGHT)
    force_thinning(console, colleague)
    job = console.run(console.plan({'kind': 'undoChanges', 'path': '/state', 'session': session(app)}))
    colleague.sync('/')
    if acl_of(colleague.get_acls('/state')[0]) != acl_of(TIGHT):
        raise Wrong(
            f'the session changed no ACL, and its undo opens the znode to everybody again ({job["state"]}, {job["leftCount"]} left out)'
        )
    return "the colleague's ACL stays"


main(check)
