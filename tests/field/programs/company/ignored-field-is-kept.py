"""With the rule `#$.db.host`, a sync never writes the left side's host. It keeps the field, or skips the znode."""

from company import Rows, Trees, main

VALUES = {
    'plain-properties': 'db.host=%s\ndb.pool=%d\n',
    'properties-with-a-list': 'db.host=%s\ndb.pool=%d\nbrokers[0]=k1\n',
    'yaml-with-dotted-keys': 'db.host: %s\ndb.pool: %d\n',
    'yaml-with-a-placeholder-of-maven': 'db:\n  host: %s\n  pool: %d\nversion: @project.version@\n',
    'json-with-a-comment': '{\n  // of the orders team\n  "db": {"host": "%s", "pool": %d}\n}\n',
}


def check():
    rows = Rows()
    trees = Trees({name: (text % ('staging-db', 20), text % ('prod-db', 10)) for name, text in VALUES.items()})
    trees.sync('--ignore', '#$.db.host')
    rows.control(
        'plain-properties', trees.right('plain-properties') == b'db.host=prod-db\ndb.pool=20\n', trees.right('plain-properties')
    )
    for name in list(VALUES)[1:]:
        is_kept = b'prod-db' in trees.right(name)
        rows.add(name, is_kept, 'kept' if is_kept else 'the right side now names staging-db')
    return rows.verdict('no plan overwrites an ignored field')


main(check)
