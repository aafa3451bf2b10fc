"""Somebody deletes Kafka's tree by mistake. Its credentials stay hidden in the history and in point-in-time reads."""

import time

from history import Console, Ensemble, person, plant_kafka, timestamp, until, with_roles
from support import Wrong, main, zk

RITA = person('rita', 'readers')


def check():
    members = Ensemble()
    kafka = zk(members.address)
    path = plant_kafka(kafka, 'scram-credential')
    console = Console([members.cluster()], **with_roles({'name': 'readers', 'who': ['group:readers'], 'can': ['read']})).level()
    console.get('lenses')
    then = timestamp()
    kafka.delete('/kafka', recursive=True)
    console.has_recorded(kafka)
    row = console.changes(path=path)[-1]
    until('the console no longer finds Kafka', 100, lambda: not console.get('lenses')['lenses'], 1)
    end = time.time() + 35
    while time.time() < end:
        routes = {
            'the change': console.get(f'changes/{row["id"]}', who=RITA),
            'the point-in-time read': console.get('node', path=path, at=then, who=RITA),
        }
        if shown := [route for route, answer in routes.items() if answer.has('scram-credential')]:
            raise Wrong(f'{" and ".join(shown)} show the credential to a reader')
        time.sleep(1)
    return 'the secret stays hidden'


main(check, seconds=148)
