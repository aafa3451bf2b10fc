import { gzipSync } from 'node:zlib';
import { fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { all } from '../../support/dom/read-page';
import {
  contentOf,
  contentsOf,
  expectExactly,
  fill,
  find,
  partsOf,
  press,
} from '../../support/dom/screen-text';
import { treeScene, valueLines, writtenAt } from './tree-scene';

const { client, show, create, write, statOf } = treeScene('znode');

const hex = (id: bigint): string => `0x${id.toString(16)}`;
const statFields = () =>
  Object.fromEntries(all('dl > div').map((line) => [contentOf(line.firstChild), partsOf(line.lastChild)[0]]));
const panel = () => partsOf(document.querySelector('[role=tabpanel]'));

test('the Stat tab shows every field as the member has it, also after a change', async () => {
  await writtenAt('2020-01-02T03:04:05.678Z', () => create({ '/s': '' }));
  await writtenAt('2021-11-12T13:14:15.016Z', async () => {
    for (const value of ['a', 'b', 'größer']) await write('/s', value);
  });
  await client().setACL('/s', openAcl, 0);
  await create({ '/s/a': '', '/s/b': '', '/s/c': '', '/s/d': '' });
  await client().delete('/s/d', 0);
  await client().create('/s/e', null, openAcl, 'ephemeral');
  const { czxid, mzxid, pzxid } = await statOf('/s');
  const user = show('/s', 'tab=stat');
  const fields = {
    Kind: 'Persistent, container or TTL',
    czxid: hex(czxid),
    mzxid: hex(mzxid),
    pzxid: hex(pzxid),
    ctime: '2020-01-02 03:04:05.678',
    mtime: '2021-11-12 13:14:15.016',
    version: '3',
    cversion: '6',
    aversion: '1',
    ephemeralOwner: '0x0',
    dataLength: '8',
    numChildren: '4',
  };
  await expectExactly(statFields, fields);
  expect(contentsOf('[role=tab]')).toEqual(['Value', 'Stat', 'ACL', 'Children4', 'History']);
  await expectExactly(() => contentsOf('section time:not(dl *) > :first-child'), ['2021-11-12 13:14:15']);
  await user.click(await find('button', 'Copy Stat'));
  expect(await navigator.clipboard.readText()).toContain('\nversion = 3\ncversion = 6\naversion = 1\n');

  await client().delete('/s/c', 0);
  const fewer = { ...fields, pzxid: hex((await statOf('/s')).pzxid), cversion: '7', numChildren: '3' };
  await expectExactly(statFields, fewer);
  await writtenAt('2022-02-02T02:02:02.002Z', () => write('/s', 'shorter'));
  const written = { mzxid: hex((await statOf('/s')).mzxid), mtime: '2022-02-02 02:02:02.002' };
  await expectExactly(statFields, { ...fewer, ...written, version: '4', dataLength: '7' });

  await press('Edit path as text');
  fireEvent.submit((await fill('Edit path as text', '/s/e/')).closest('form')!);
  const owner = (await statOf('/s/e')).ephemeralOwner;
  await expectExactly(() => statFields()['Kind'], 'Ephemeral');
  expect(partsOf(all('dl > div')[9]).slice(0, 3)).toEqual(['ephemeralOwner', hex(owner), String(owner)]);
  expect(contentsOf('header button')).not.toContain('Create child');
});

test('the Value tab shows each kind of value with its stored size, and follows the member', async () => {
  await create({ '/v': '{"größe":12345678901234567890,"on":[true]}' });
  const user = show('/v');
  const facts = () => panel().filter((part) => / stored/.test(part));
  await expectExactly(valueLines, ['{', '"größe": 12345678901234567890,', '"on": [', 'true', ']', '}']);
  expect(facts()).toEqual(['44 B stored']);
  await user.click(await find('[role=tabpanel] button', 'Copy'));
  expect(await navigator.clipboard.readText()).toBe('{"größe":12345678901234567890,"on":[true]}');

  const store = (value: Buffer | null) => client().setData('/v', value, -1);
  const packed = gzipSync('packed text');
  await store(packed);
  await expectExactly(
    () => [valueLines(), facts()],
    [['packed text'], [`${packed.length} B stored, 11 B uncompressed`]],
  );
  await store(null);
  await expectExactly(() => panel()[0], 'This znode has no value (null)');
  await write('/v', '');
  await expectExactly(() => panel()[0], 'This value is empty (0 bytes)');
  await write('/v', 'x'.repeat(300 * 1_024));
  await expectExactly(() => panel()[0], 'This value is large (300 KiB)');
  await write('/v', 'last');
  await expectExactly(valueLines, ['last']);

  await client().delete('/v', -1);
  await find('[role=alert] *', 'This znode no longer exists');
  expect(valueLines()).toEqual(['last']);
  await create({ '/v': 'back again' });
  await expectExactly(() => [valueLines(), contentsOf('main [role=alert]')], [['back again'], []]);
  await press('Stat');
  await expectExactly(() => statFields()['version'], '0');
});
