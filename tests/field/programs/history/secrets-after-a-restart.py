"""Kafka's credentials are already hidden in the first response of a restarted console."""

import time

import support
from history import Console, person, plant_kafka, until, with_roles
from support import Wrong, main, zk

RITA = person('rita', 'readers')


def check():
    address = support.member(28600)
    kafka = zk(address)
    path = plant_kafka(kafka, 'scram-credential', '/prod/kafka')
    for n in range(30):
        support.fill(kafka, f'/apps{n}', 100)
    console = Console(
        [{'id': 'main', 'connect': address}], **with_roles({'name': 'readers', 'who': ['group:readers'], 'can': ['read']})
    )
    console.get('lenses')
    if console.get('node', path=path, who=RITA).has('scram-credential'):
        raise Wrong('the tree shows the secret')
    console.stop()
    console.start(wait=False)
    shown = []

    def is_hidden():
        answer = console.get('node', path=path, who=RITA)
        if answer.has('scram-credential'):
            shown.append(time.time())
        return answer.get('dataOmitted')

    until('the value is hidden', 90, is_hidden, 0.02)
    if shown:
        raise Wrong(f'after a restart a reader gets the credential {len(shown)} times, for {time.time() - shown[0]:.1f} s')
    return 'the secret is hidden from the first answer'


main(check, seconds=140)
