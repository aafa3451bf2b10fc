"""A check in the configuration expects the value as it is written: `1.10` is not `1.1`. Refusing such a number at startup also
passes.
"""

from company import Console, checked, main, member
from support import Wrong, zk


def check():
    address = member()
    zk(address).create('/schema', b'1.1')
    console = Console(
        f'clusters:\n- id: main\n  connect: {address}\n  checks:\n  - {{ name: Schema, path: /schema, expect: {{ value: 1.10 }} }}\n'
    )
    if console.refusal is not None and 'value' in console.refusal:
        return 'the number is refused'
    state = checked(console.started())['Schema']
    if state != 'failing':
        raise Wrong(f'/schema is 1.1, the check expects 1.10, and it is {state}')
    return 'the check fails'


main(check)
