import { createFlags, watchModes } from '@/lib/protocol/proto';
import type { Stage } from '../../support/stage';
import { foreign, node, scenario } from './scenario';

/**
 * Tests every change against every kind of watch, on the znode itself, above it and below it. Also tests removing
 * watches.
 */

const any = -1;
const set = (path: string, text = 'x') => ({ path, data: Buffer.from(text), version: any });
const remove = (path: string) => ({ path, version: any });

const ways = {
  data: (s: Stage, who: string, path: string) => s.call(who, 'getData', { path, watch: true }),
  exists: (s: Stage, who: string, path: string) => s.call(who, 'exists', { path, watch: true }),
  children: (s: Stage, who: string, path: string) => s.call(who, 'getChildren', { path, watch: true }),
  persistent: (s: Stage, who: string, path: string) =>
    s.call(who, 'addWatch', { path, mode: watchModes.persistent }),
  recursive: (s: Stage, who: string, path: string) =>
    s.call(who, 'addWatch', { path, mode: watchModes.persistentRecursive }),
} as const;
type Transport = keyof typeof ways;
const allMethods = Object.keys(ways) as Transport[];

/** The changes to `/…/mid`, which has a child `low` and an ephemeral `eph` of session "owner", but no child `new`. */
const changes: Readonly<Record<string, (s: Stage, mid: string) => Promise<unknown>>> = {
  'a child is made': (s, mid) => s.call('w', 'create', node(`${mid}/new`)),
  'an ephemeral child is made': (s, mid) => s.call('w', 'create2', node(`${mid}/new`, '', createFlags.ephemeral)), // prettier-ignore
  'a container is made': (s, mid) => s.call('w', 'createContainer', node(`${mid}/new`, '', createFlags.container)), // prettier-ignore
  'a child is made in sequence': (s, mid) => s.call('w', 'create', node(`${mid}/new`, '', createFlags.persistentSequential)), // prettier-ignore
  'a grandchild is made': (s, mid) => s.call('w', 'create', node(`${mid}/low/new`)),
  'a child is deleted': (s, mid) => s.call('w', 'delete', remove(`${mid}/low`)),
  'an ephemeral is deleted with its session': async (s) => {
    await s.call('owner', 'closeSession', null);
    await s.expectClosed('owner');
  },
  'it is set': (s, mid) => s.call('w', 'setData', set(mid)),
  'a child is set': (s, mid) => s.call('w', 'setData', set(`${mid}/low`)),
  'its ACL is set': (s, mid) => s.call('w', 'setACL', { path: mid, acl: node('').acl, version: any }),
  'the znode is deleted with its subtree': async (s, mid) => {
    for (const path of [`${mid}/low`, `${mid}/eph`, mid]) await s.call('w', 'delete', remove(path));
  },
  'the subtree is deleted in one transaction': (s, mid) =>
    s.call('w', 'multi', foreign([`${mid}/low`, `${mid}/eph`, mid].map((path) => ['delete', remove(path)]))),
  'a child is created, set and deleted in one transaction': (s, mid) =>
    s.call('w', 'multi', foreign([['create', node(`${mid}/new`)], ['setData', set(`${mid}/new`)], ['setData', set(mid)], ['delete', remove(`${mid}/new`)]])), // prettier-ignore
  'a child is deleted and recreated in one transaction': (s, mid) =>
    s.call('w', 'multi', foreign([['delete', remove(`${mid}/low`)], ['create', node(`${mid}/low`)], ['setData', set(`${mid}/low`)]])), // prettier-ignore
  'a transaction fails': (s, mid) =>
    s.call('w', 'multi', foreign([['setData', set(mid)], ['delete', remove(`${mid}/low`)], ['check', { path: mid, version: 9 }]])), // prettier-ignore
  'an ephemeral is deleted': (s, mid) => s.call('w', 'delete', remove(`${mid}/eph`)),
};

async function furnish(s: Stage, top: string): Promise<void> {
  await s.open('w');
  await s.open('owner');
  for (const path of [top, `${top}/mid`, `${top}/mid/low`]) await s.call('w', 'create', node(path));
  await s.call('owner', 'create', node(`${top}/mid/eph`, '', createFlags.ephemeral));
}

export const watchChangeScenarios = [
  ...Object.entries(changes).map(([what, change], number) =>
    scenario(`${what}, with every kind of watch`, async (s) => {
      const top = `/wx${number}`;
      await furnish(s, top);
      const places = ['', '/mid', '/mid/low', '/mid/eph', '/mid/new'].map((below) => `${top}${below}`);
      const watchers: string[] = [];
      for (const way of allMethods)
        for (const place of places) {
          const who = `${way}-${place}`;
          await s.open(who);
          await ways[way](s, who, place);
          watchers.push(who);
        }
      await change(s, `${top}/mid`);
      for (const who of watchers) await s.settle(who);
      // Change it again, to distinguish one-time watches from persistent ones.
      await s.call('w', 'create', node(`${top}/mid`));
      await s.call('w', 'setData', set(`${top}/mid`));
      await s.call('w', 'create', node(`${top}/mid/new`));
      for (const who of watchers) await s.settle(who);
    }),
  ),
  ...allMethods.map((first) =>
    scenario(`removing one type from two watches, ${first} and another`, async (s) => {
      const top = `/wt-${first}`;
      await furnish(s, top);
      for (const second of allMethods)
        for (const type of [1, 2, 3]) {
          const path = `${top}/mid`;
          const who = `${second}-${type}`;
          await s.open(who);
          await ways[first](s, who, path);
          await ways[second](s, who, path);
          await s.call(who, 'removeWatches', { path, type });
          await s.call('w', 'setData', set(path));
          await s.call('w', 'create', node(`${path}/new`));
          await s.call('w', 'setData', set(`${path}/new`));
          await s.call('w', 'delete', remove(`${path}/new`));
          await s.settle(who);
          await s.call(who, 'removeWatches', { path, type: 3 });
          await s.call(who, 'removeWatches', { path: `${path}/low`, type: 3 });
          await s.call(who, 'removeWatches', { path: top, type: 3 });
        }
    }),
  ),
  ...(
    [
      'dataWatches',
      'existWatches',
      'childWatches',
      'persistentWatches',
      'persistentRecursiveWatches',
    ] as const
  ).map((list) =>
    // prettier-ignore
    scenario(`setWatches2 with ${list} and a missing, old, current or future zxid`, async (s) => {
      const top = `/ws-${list}`;
      await furnish(s, top);
      const zxidOf = async (path: string) => (await s.call('w', 'exists', { path, watch: false }))!.readBigInt64BE(4); // prettier-ignore
      await s.call('w', 'setData', set(`${top}/mid`));
      const last = await zxidOf(`${top}/mid`);
      const none = { dataWatches: [], existWatches: [], childWatches: [], persistentWatches: [], persistentRecursiveWatches: [] }; // prettier-ignore
      for (const [index, relativeZxid] of [any, 0, Number(last) - 1, Number(last), 2 ** 50].entries()) {
        const who = `w${index}`;
        await s.open(who);
        const paths = [`${top}/mid`, `${top}/none`, `${top}/mid/low`, '', '/', 'relative', `${top}/mid`];
        await s.call(who, 'setWatches2', { relativeZxid: BigInt(relativeZxid), ...none, [list]: paths }, -8); // prettier-ignore
        await s.call('w', 'setData', set(`${top}/mid`));
        await s.call('w', 'create', node(`${top}/none`));
        await s.call('w', 'create', node(`${top}/mid/low/new`));
        await s.call('w', 'delete', remove(`${top}/mid/low/new`));
        await s.call('w', 'delete', remove(`${top}/none`));
        await s.settle(who);
      }
    }),
  ),
];
