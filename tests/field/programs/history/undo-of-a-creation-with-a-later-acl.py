"""A client creates a znode, and a colleague sets its ACL. The undo of the creation is refused or warns, as it does after a new value."""

from kazoo.security import make_acl

from history import Console, Ensemble, value
from support import Wrong, main, zk


def check():
    members = Ensemble()
    app, colleague = zk(members.address), zk(members.address)
    console = Console([members.cluster()]).level()
    for path in ('/calm', '/grant'):
        app.create(path, b'x')
    colleague.set_acls('/grant', [make_acl('ip', '127.0.0.0/8', all=True)])
    console.has_recorded(app)
    calm, made = (console.changes(path=path)[0]['id'] for path in ('/calm', '/grant'))
    if console.get(f'changes/{made}')['undo'] == console.get(f'changes/{calm}')['undo']:
        console.post(f'changes/{made}/undo')
        if value(app, '/grant') == 'absent':
            raise Wrong('the undo deletes a znode that a colleague changed later, without a warning')
    return "the undo does not silently remove the colleague's change"


main(check)
