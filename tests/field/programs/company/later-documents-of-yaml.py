"""A YAML value has several documents, like Spring's profiles. A difference in any document is listed, and a sync loses none of
them. A plan may also skip the znode.
"""

from company import Rows, Trees, main

PROFILES = 'db:\n  host: %s\n  pool: %d\n---\nspring.config.activate.on-profile: batch\nretries: %d\n'


def check():
    rows = Rows()
    trees = Trees(
        {
            'second': (PROFILES % ('db1', 10, 1), PROFILES % ('db1', 10, 9)),
            'both': (PROFILES % ('staging-db', 20, 3), PROFILES % ('prod-db', 10, 3)),
        }
    )
    listed = trees.compare()[0]
    rows.control('the first documents differ', 'both' in listed, listed)
    rows.add('only the second documents differ', 'second' in listed, 'listed' if 'second' in listed else 'counted as equal')
    trees.sync('--ignore', '/both#$.db.host')
    after = trees.right('both')
    rows.add('synced with an ignored field', b'retries' in after and b'prod-db' in after, f'the right side is now {after}')
    return rows.verdict('each document counts, and none is lost')


main(check)
