"""A line of a plan file lacks the first slash of its path. The plan is refused, or stays below its root."""

import json

import support
from history import PERMISSIONS, Console, value
from support import Wrong, b64, main, zk


def check():
    address = support.member(28600)
    app = zk(address)
    app.create('/app')
    console = Console([{'id': 'main', 'connect': address}])
    lines = [
        {'format': 'zoodeck-plan', 'version': 1, 'root': '/app'},
        {'op': 'create', 'path': 'db', 'text': 'x', 'acl': [{'scheme': 'world', 'id': 'anyone', 'permissions': PERMISSIONS}]},
        {'end': True},
    ]
    file = b64('\n'.join(map(json.dumps, lines)).encode())
    console.run(console.plan({'kind': 'import', 'path': '/app', 'file': file, 'overwrite': True, 'prune': False}))
    if value(app, '/appdb') != 'absent':
        raise Wrong('a plan for /app creates /appdb')
    return 'nothing is created outside of the root'


main(check)
