"""An undo creates a znode again. Its owner must be able to write to it as before.

A member hides the digests of an ACL from clients without the ADMIN permission. The console must not write the hidden form.
"""

from kazoo.security import make_acl, make_digest_acl

from backend import Console, brief
from support import SetupFailed, Wrong, main, member, note, zk

OWNER = ('digest', 'alice:secret')


def check():
    address = member(27400)
    owner, anyone = zk(address, auth_data=[OWNER]), zk(address)
    acl = [make_digest_acl('alice', 'secret', all=True), make_acl('world', 'anyone', read=True)]
    owner.create('/app')
    for name in ('job', 'single'):
        owner.create(f'/app/{name}', b'value', acl=acl)
    console = Console(27401, address)
    console.ready()

    # The Changes page undoes a whole job, or one znode of it.
    for name in ('job', 'single'):
        deleted = console.run(console.plan(kind='deleteTree', paths=[f'/app/{name}']), name)
        if deleted['state'] != 'done':
            raise SetupFailed(f'the console does not delete the znode: {brief(deleted)}')
        if name == 'job':
            note('undo of the job', brief(console.undo_job(deleted['id'])))
        else:
            change = console.history('/app/single')[0]
            note('undo of the znode', console.call('POST', f'changes/{change["id"]}/undo', {})[0])

    for path in ('/app/job', '/app/single'):
        # An undo may refuse. Then the znode is missing, and its owner can create it again.
        if not anyone.exists(path):
            continue
        if not may(lambda: owner.set(path, b'new')):
            raise Wrong(f'after the undo of a deletion the owner of {path} may not write to it any more')
        if not may(lambda: owner.set_acls(path, acl)):
            raise Wrong(f'after the undo of a deletion the owner of {path} may not change its ACL any more')
    return 'after an undo the owner of a znode writes to it as before, or the undo is refused'


def may(write):
    try:
        write()
        return True
    except Exception as error:
        note(repr(error))
        return False


main(check)
