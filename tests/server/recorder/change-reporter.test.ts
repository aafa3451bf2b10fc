import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import type { FromRecorder } from '@/lib/data/history/recorder-messages';
import { packStat, ChangeReporter } from '@/server/recorder/change-reporter';
import { until } from '../../support/wait';

/** The live change reports that a recorder sends for watched znodes. */

const image = (zxid: bigint, isOpen = true): ZnodeImage => ({
  data: null,
  acl: isOpen ? openAcl : [{ perms: 31, scheme: 'digest', id: 'bob:x' }],
  stat: {
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: 0n,
    mtime: 0n,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0n,
    dataLength: 0,
    numChildren: 0,
  },
});
const change = (kind: ChangeDraft['kind'], path: string, zxid: bigint, isOpen = true): ChangeDraft => {
  const isGone = kind === 'delete';
  const now = image(zxid, isOpen);
  return { kind, path, zxid, atMs: 0, session: 1n, sinceMs: null, before: now, after: isGone ? null : now };
};

async function reportsOf(changes: readonly ChangeDraft[], nodes: string[], subtrees: string[]) {
  const heard: FromRecorder[] = [];
  const reported = new ChangeReporter(
    () => image(99n),
    (message) => void heard.push(message),
  );
  reported.watch({ type: 'watch', id: 1, nodes, subtrees, ended: { nodes: [], subtrees: [] } }, 7n, true);
  expect(heard).toMatchObject([{ type: 'watched', id: 1, zxid: '0x7' }]);
  for (const one of changes) reported.add(one);
  return until('changes are reported', () => {
    const last = heard.at(-1)!;
    return last.type === 'changed' ? last : undefined;
  });
}

test('reports znode, child and subtree changes once per kind, with all zxids and the last Stat', async () => {
  const { changes } = await reportsOf(
    [
      change('set', '/a', 1n),
      change('set', '/other', 2n),
      change('set', '/a', 3n),
      change('create', '/a/b', 4n),
      change('delete', '/tree/x/y', 5n),
    ],
    ['/a'],
    ['/tree'],
  );
  expect(changes).toEqual([
    { path: '/a', kind: 'dataChanged', zxids: ['0x1', '0x3'], stat: packStat(image(3n).stat), acl: null },
    { path: '/a', kind: 'childrenChanged', zxids: ['0x4'], stat: packStat(image(99n).stat), acl: null },
    { path: '/tree/x/y', kind: 'deleted', zxids: ['0x5'], stat: null, acl: null },
  ]);
});

test('includes the ACL if the znode is not world-readable', async () => {
  const { changes } = await reportsOf([change('set', '/a', 1n, false)], [], ['/']);
  expect(changes[0]!.acl).toEqual([{ perms: 31, scheme: 'digest', id: 'bob:x' }]);
});

test('reports changes as missed if there are too many to list', async () => {
  const many = Array.from({ length: 3_000 }, (_, index) => change('create', `/n${index}`, BigInt(index)));
  expect(await reportsOf(many, [], ['/'])).toEqual({ type: 'changed', changes: [], isMissed: true });
});
