"""Two values are listed as different if a program reads them differently, or can read only one. Whitespace and the order of
keys do not count.
"""

from company import Rows, Trees, main

DIFFERENT = {
    'broken-json': ('{"pool": 20}', '{"pool": 20,}'),
    'json-and-yaml': ('{"pool": 20}', 'pool: 20\n'),
    'tag-of-yaml': ('rules:\n- !SHARDING\n  tables: [orders]\n', 'rules:\n- !BROADCAST\n  tables: [orders]\n'),
    'zero-in-front': ('mode: 0755\n', 'mode: 755\n'),
    'order-of-rules-in-xml': (
        '<access><allow user="ann"/><deny user="*"/><allow user="bob"/></access>',
        '<access><allow user="ann"/><allow user="bob"/><deny user="*"/></access>',
    ),
}
SAME = {
    'keys': ('{"a":1,"b":2}', '{ "b": 2,\n  "a": 1 }'),
    'comment': ('a: 1\nb: 2\n', '# ours\nb: 2\na: 1\n'),
    'attributes': ('<a x="1" y="2"><b/></a>', '<a y="2" x="1">\n  <b/>\n</a>'),
}


def check():
    rows = Rows()
    listed = Trees(DIFFERENT | SAME).compare()[0]
    for name in DIFFERENT | SAME:
        rows.add(name, (name in listed) == (name in DIFFERENT), 'listed' if name in listed else 'counted as equal')
    return rows.verdict('values that programs read differently are listed')


main(check)
