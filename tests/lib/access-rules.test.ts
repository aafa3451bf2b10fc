import { expect, test } from 'vitest';
import { accessChanges, openedPermissions, withParentAcl } from '@/lib/api/access-rules';
import { accessRowsMax, AccessTally } from '@/lib/api/access-tally';
import { permissionLetters } from '@/lib/api/acl-rules';
import { aclView } from '@/lib/protocol/acl';
import { parseAcl } from '@/lib/shell/text';

const acl = (text: string) => aclView(parseAcl(text));
const letters = (names: Parameters<typeof permissionLetters>[0]) =>
  permissionLetters(names).replaceAll('-', '');

test.each([
  ['world:anyone:cdrwa', 'world:anyone:cdrwa', '', ''],
  ['sasl:app:rw,world:anyone:r', 'world:anyone:r,sasl:app:r,sasl:app:w', '', ''],
  ['world:anyone:cdrwa,sasl:app:r', 'world:anyone:cdrwa,sasl:other:w', '', ''],
  ['world:anyone:r', 'ip:0.0.0.0/0:r', '', ''],
  ['world:anyone:rw', 'world:anyone:cdrwa', 'anyone gains cda', ''],
  ['world:anyone:a', 'world:anyone:cdrwa', 'anyone gains cdrw', ''],
  ['digest:app:x:r', 'digest:app:hash:r', '', ''],
  ['world:anyone:c', 'world:anyone:cr', 'anyone gains r', 'r'],
  ['sasl:app:cdrwa', 'world:anyone:cdrwa', 'anyone gains cdrwa', 'cdrwa'],
  ['sasl:app:cdrwa', 'sasl:app:cdrwa,ip:0.0.0.0/0:d', 'anyone gains d', 'd'],
  ['sasl:app:rw', 'world:anyone:r', 'anyone gains r, app loses w', 'r'],
  ['world:anyone:r', 'sasl:app:rw', 'anyone loses r, app gains w, app keeps r', ''],
])('%s to %s', (before, after, changes, opened) => {
  const found = accessChanges(acl(before), acl(after));
  expect(found.map(({ id, verb, permissions }) => `${id} ${verb} ${letters(permissions)}`).join(', ')).toBe(
    changes,
  );
  expect(letters(openedPermissions(acl(before), acl(after)))).toBe(opened);
});

test('the ACL of the parent replaces only the entries for everyone', () => {
  expect(
    withParentAcl(acl('world:anyone:r,ip:0.0.0.0/0:w,sasl:app:rw,sasl:ops:w'), acl('sasl:ops:ra')),
  ).toEqual(acl('sasl:ops:rwa,sasl:app:rw'));
});

test('a statement numbers the passwords of a user, and has none of their hashes', () => {
  const tally = new AccessTally();
  tally.add('/a', acl('digest:app:OLDHASH:r'), acl('digest:app:NEWHASH:r'));
  expect(tally.statement()!.rows).toMatchObject([
    { id: 'app', verb: 'gains', password: 2 },
    { id: 'app', verb: 'loses', password: 1 },
  ]);
  expect(JSON.stringify(tally.statement())).not.toMatch(/OLD|NEW/);
});

test('a statement stays small, and still has an opened znode that comes last', () => {
  const tally = new AccessTally();
  for (let at = 0; at < 5_000; at += 1)
    tally.add(`/n${at}`, acl(`sasl:u${at}:r,sasl:ops:a`), acl('sasl:ops:a'));
  tally.add('/last', null, acl('world:anyone:r'));
  const { rows, ...counts } = tally.statement()!;
  expect([rows.length, rows[0]!.paths]).toEqual([accessRowsMax + 1, ['/last']]);
  expect(counts).toEqual({
    count: 5_001,
    unlisted: 5_000 - accessRowsMax,
    unknown: 1,
    opened: { count: 1, paths: ['/last'], permissions: ['READ'] },
  });
});
