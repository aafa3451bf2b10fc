import { expect, test } from 'vitest';
import { archiveName, archivesAmong, surplusOf } from '@/lib/archive/series';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';
import { Secret } from '@/lib/config/secret';
import { archiveDueAt } from '@/lib/services/bulk/archive/due';
import { shortageOf } from '@/lib/services/bulk/archive/space';
import { Random } from '../../sim/random';

const key = `AGE-SECRET-KEY-1${'Q'.repeat(58)}`;

test('retention keeps the last good archives that were saved, whatever the clock said', () => {
  for (let seed = 1; seed <= 30; seed += 1) {
    const random = new Random(seed);
    const keep = random.int(1, 4);
    const sizes = new Map([['notes.txt', 1]]);
    const good: string[] = [];
    const unusable: string[] = [];
    const pinned: string[] = [];
    for (let sequence = 1; sequence <= 15; sequence += 1) {
      const name = archiveName(sequence, random.int(0, 2_000_000) * 2_000_000, '0000abcd', new Secret(key));
      sizes.set(name, 1);
      (random.chance(0.25) ? unusable : good).push(name);
      if (random.chance(0.1)) pinned.push(name);
      for (const one of surplusOf(archivesAmong(sizes), keep, { unusable, pinned })) sizes.delete(one.name);
      expect(archivesAmong(sizes)[0]!.name).toBe(name);
      const wanted = good.filter((one) => good.slice(-keep).includes(one) || pinned.includes(one));
      expect(good.filter((one) => sizes.has(one))).toEqual(wanted);
    }
    expect(sizes.has('notes.txt')).toBe(true);
  }
});

test('a burst of removals costs only two scheduled archives, and a late archive of an earlier generation is not the newest', () => {
  const sizes = new Map<string, number>();
  const extras: string[] = [];
  const nameOf = (sequence: number, generation: number) =>
    archiveName(sequence, 0, '0000abcd', new Secret(key), generation);
  for (let sequence = 1; sequence <= 30; sequence += 1) {
    const name = nameOf(sequence, 10);
    sizes.set(name, 1);
    if (sequence > 5) extras.push(name);
    for (const one of surplusOf(archivesAmong(sizes), 5, { unusable: [], pinned: [], extras }))
      sizes.delete(one.name);
  }
  expect(archivesAmong(sizes.set(nameOf(31, 9), 1)).map(({ sequence }) => sequence)).toEqual([
    30, 29, 5, 4, 3, 31,
  ]);
});

test.each([
  ['many small backups', { totalBytes: 700, largestBytes: 20, copyBytes: 10 }, undefined],
  [
    'a database that is nearly as large as the free space',
    { totalBytes: 700, largestBytes: 250, copyBytes: 250 },
    'save',
  ],
  ['backups on another disk', { totalBytes: 2_000, largestBytes: 20, copyBytes: 10 }, 'restore'],
])(
  'a volume of 1,000 GiB with 300 GiB free is judged for %s',
  (_, { totalBytes, largestBytes, copyBytes }, step) => {
    const unit = 2 ** 30;
    const content = {
      totalBytes: totalBytes * unit,
      largestBytes: largestBytes * unit,
      copyBytes: copyBytes * unit,
    };
    expect(shortageOf(100 * unit, content, { totalBytes: 1_000 * unit, freeBytes: 300 * unit })?.step).toBe(
      step,
    );
  },
);

const minute = 60_000;
const now = 600 * minute;
const hourly = { after: (at: number) => (Math.floor(at / (60 * minute)) + 1) * 60 * minute };
const same = { location: 'a', keyId: 'k', accounts: 'none' as const };
const last = {
  ...same,
  name: '',
  sequence: 1,
  at: now,
  bytes: 1,
  marks: { changes: 0, audit: 0, clustersKey: null },
};
const failure = (at: number, count: number) => ({ failure: { since: 0, at, count, message: '' } });

test.each([
  ['nothing changed', {}, {}, 60],
  ['a user or a token was added', {}, { accounts: 'added' as const }, 5],
  ['a user or a token was removed', {}, { accounts: 'removed' as const }, 0],
  ['many attempts to archive a removal failed', {}, { ...failure(now, 9), accounts: 'removed' as const }, 1],
  ['the key changed', {}, { keyId: 'l' }, 0],
  ['the location changed', {}, { location: 'b' }, 0],
  ['the clock was ahead at the last archive', { at: now * 2 }, {}, 0],
  ['the second attempt failed', {}, failure(now, 2), 2],
  ['many attempts failed', {}, failure(now, 2_000), 30],
  ['the clock was ahead at the last failure', {}, failure(now * 2, 1), 0],
])('the next archive is planned if %s', (_, earlier, seen, minutes) => {
  const dueAt = archiveDueAt(hourly, { ...last, ...earlier }, { ...same, now, failure: null, ...seen });
  expect(dueAt).toBe(now + minutes * minute);
});

function archiveWith(text: string, env: Record<string, string>) {
  const file = { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', `data: /data\n${text}`) };
  return resolveConfig({ options: {}, env, file, readText: () => '', absolutePath: (name) => name }).settings
    .archive;
}

test('the environment alone turns on archives, with a key file of age-keygen', () => {
  const env = {
    ZOODECK_ARCHIVE_FOLDER: '/mnt',
    ZOODECK_ARCHIVE_KEY: `# created: today\r\n${key}\r\n\r\n${key}`,
  };
  const archive = archiveWith('', env)!;
  expect(archive).toMatchObject({ target: '/mnt', name: 'zoodeck', keep: 24, restore: true });
  expect(archive.keys.map((one) => one.reveal())).toEqual([key, key]);
});

test.each([
  ['{ folder: /mnt }', 'archives are always encrypted'],
  ['{ folder: /mnt, key: { secretEnv: PHRASE } }', 'must have one key per line'],
  ['{ key: { secretEnv: KEY } }', 'must be set, or else destination'],
  ['{ destination: typo, key: { secretEnv: KEY } }', '"typo" is not in backupDestinations'],
  ['{ folder: /data/backups, key: { secretEnv: KEY } }', 'is inside the data folder'],
  ['{ folder: /mnt, when: often, key: { secretEnv: KEY } }', 'archive.when'],
])('archive: %s is refused', (entry, message) => {
  const resolve = () => archiveWith(`archive: ${entry}`, { KEY: key, PHRASE: 'hunter2' });
  expect(resolve).toThrow(message);
  expect(resolve).not.toThrow('hunter2');
});
