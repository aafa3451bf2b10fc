"""An ACL hides a value from the console, but the recorder has it. Neither the history nor a plan file shows it."""

from kazoo.security import make_digest_acl

from history import Console, Ensemble, person, with_roles
from support import Wrong, main, zk

ANN, RITA = person('ann', 'editors'), person('rita', 'readers')


def check():
    members = Ensemble()
    owner = zk(members.address, auth_data=[('digest', 'owner:pw')])
    owner.create('/app')
    owner.create('/app/key', b'closed-value', [make_digest_acl('owner', 'pw', all=True)])
    console = Console(
        [members.cluster()],
        **with_roles(
            {'name': 'editors', 'who': ['group:editors'], 'can': ['edit']},
            {'name': 'readers', 'who': ['group:readers'], 'can': ['read']},
        ),
    ).level()
    owner.delete('/app/key')
    console.has_recorded(owner)
    row = console.changes(path='/app/key')[-1]
    if console.get(f'changes/{row["id"]}').has('closed-value'):
        raise Wrong('the history shows the value')
    plan = console.plan({'kind': 'change', 'change': {'op': 'undo', 'path': '/app/key', 'id': row['id']}}, who=ANN)
    shown = [
        who['x-forwarded-user'] for who in (ANN, RITA) if console.get(f'jobs/{plan.get("id")}/plan', who=who).has('closed-value')
    ]
    if shown:
        raise Wrong(
            f'the history hides the value, and "Save plan" of its undo gives it to {" and ".join(shown)} (permissions: edit; read)'
        )
    return 'the plan has no hidden value'


main(check)
