import { expect, test } from 'vitest';
import { patroniBase, patroniMember } from '../../support/lens-trees/generated/databases';
import { held } from '../../support/lens-trees/generated/parts';
import { factsOf, onlySeen, sentences, type Tree } from '../../support/lens-tree';

const root = '/service/shop';
const masked = { owner: 1n, isMasked: true };
const cluster = (more: Tree): Tree => ({
  ...patroniBase(),
  ...patroniMember(0, { role: 'primary' }),
  ...patroniMember(1, { pending_restart: true }),
  [`${root}/leader`]: held('db0'),
  [`${root}/failsafe`]: { data: { db0: '', db1: '' } },
  ...more,
});

test.each(['members/db0', 'leader', 'config'])(
  'a mask on %s leaves the finding about a replica',
  async (name) => {
    const seen = await onlySeen(cluster({ [`${root}/${name}`]: masked }));
    expect(seen.findings.map(({ kind }) => kind)).toEqual(['restart db1', 'unread mask']);
    expect(factsOf(seen)['members']).toBe('2');
    expect(factsOf(seen)['leader']).toBe(name === 'leader' ? undefined : 'db0');
  },
);

test('offers no destructive command while the members are masked', async () => {
  const seen = await onlySeen({ ...patroniBase(), [`${root}/members/db0`]: masked });
  expect(sentences(seen)).toEqual(['shop has no leader', `A mask hides ${root}/members/db0`]);
  expect([...seen.findings, ...seen.warnings].flatMap(({ command }) => command?.dataLoss ?? [])).toEqual([]);
});
