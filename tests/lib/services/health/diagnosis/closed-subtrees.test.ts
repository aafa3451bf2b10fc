import { expect, test } from 'vitest';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ancestorPaths } from '@/lib/protocol/path';
import { digestId } from '@/lib/services/core/acls/digest';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { DeniedReads } from '@/lib/services/core/clusters/denied-reads';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { closedFacts, type ClosedSubtree } from '@/lib/services/health/diagnosis/facts/closed-facts';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { closedSamplePath } from '@/lib/services/tree/edit/sample-tree';
import { cluster as settings } from '../../../../support/console-host';
import { factsWith } from '../../../../support/facts';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

let one: ClusterSettings;
const scene = serviceScene('closed', (port) => {
  one = settings('one', [port]);
  return [one];
});

test.each<[ClosedSubtree['readers'], string]>([
  [['digest:vault'], 'The console cannot read /vault: its ACL allows only digest:vault'],
  [[], 'The ACL of /vault allows nobody to read it'],
  [null, 'The console cannot read /vault: its ACL denies access'],
])('describes an unreadable subtree whose readers are %j', (readers, sentence) => {
  const [problem] = diagnose(
    factsWith({ now: 9, trails: [], closed: [{ path: '/vault', since: 1, readers }] }),
  );
  expect(problem).toMatchObject({ tone: 'note', since: 1, origin: { place: { path: '/vault' } } });
  expect(sentenceOf(problem!)).toBe(sentence);
  expect(nextStepOf(problem!)).toContain('a superuser');
});

test('lists only the topmost denied znode, and forgets it when it is no longer requested', () => {
  const refusals = new DeniedReads();
  for (const path of ['/a/b/c', '/a/b', '/a/b/d', '/a/bc', '/zookeeper/config']) refusals.note(path, 1_000);
  expect(refusals.list(2_000).map(({ path }) => path)).toEqual(['/a/b', '/a/bc']);
  expect(refusals.list(9_000_000)).toEqual([]);
});

test('reports a subtree after a denied read until its ACL allows the console access, but not the sample’s znode', async () => {
  const acl = [{ perms: permissions.ALL, scheme: 'digest', id: digestId('vault', 'secret') }];
  await scene.client.create('/vault', null, acl, 'persistent');
  let now = Date.now();
  const closed = () => closedFacts(one, (now += 20_000));
  expect(closed()).toEqual([]);
  const console = clusterSession(one).use();
  // The sample's znode is closed on purpose.
  for (const path of ancestorPaths(closedSamplePath).filter((path) => path !== '/'))
    await scene.client.create(path, null, openAcl, 'persistent');
  await scene.client.create(closedSamplePath, null, acl, 'persistent');
  await expect(console.getChildren(closedSamplePath)).rejects.toThrow();
  await expect(console.getChildren('/vault')).rejects.toThrow();
  expect(await until('it is reported', () => (closed().length > 0 ? closed() : undefined))).toMatchObject([
    { path: '/vault', readers: null },
  ]);
  scene.client.addAuthInfo('digest', Buffer.from('vault:secret'));
  await scene.client.setACL('/vault', openAcl, -1);
  await until('it is open', () => (closed().length === 0 ? true : undefined));
});
