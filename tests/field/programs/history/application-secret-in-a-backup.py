"""The console hides Kafka's credentials like masked values, so downloading a backup that has them needs the permission
`reveal`.
"""

import support
from history import Console, back_up, person, plant_kafka, with_roles
from support import Wrong, main, zk

ANN = person('ann', 'keepers')


def check():
    address = support.member(28600)
    path = plant_kafka(zk(address), 'scram-credential')
    console = Console(
        [{'id': 'main', 'connect': address}], **with_roles({'name': 'keepers', 'who': ['group:keepers'], 'can': ['backups']})
    )
    console.get('lenses')
    if console.get('node', path=path, who=ANN).has('scram-credential'):
        raise Wrong('the tree shows the secret')
    _, _, file = back_up(console, ['/'])
    if console.get(file, who=ANN).has('scram-credential'):
        raise Wrong('somebody without the permission "reveal" downloads a backup with the credential')
    return 'the backup needs the permission "reveal"'


main(check)
