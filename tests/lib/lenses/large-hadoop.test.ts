import { expect, test } from 'vitest';
import { merged, times } from '../../support/lens-trees/generated/parts';
import { proto } from '../../support/lens-trees/proto';
import { factsOf, onlySeen, sentences, type Tree } from '../../support/lens-tree';

const applications = '/rmstore/ZKRMStateRoot/RMAppRoot';
const storeOf = (more: Tree): Tree => ({ '/rmstore/ZKRMStateRoot/RMVersionNode': null, ...more });
const lock = '/hadoop-ha/prod/ActiveStandbyElectorLock';
const crumb = {
  '/hadoop-ha/prod/ActiveBreadCrumb': proto({ 1: 'prod', 2: 'nn1', 3: 'a', 4: 8020, 5: 8019 }),
};

test('counts the applications in 1,500 folders', async () => {
  const folders = times(1_500).map((index) => ({
    [`${applications}/HIERARCHIES/1/a${index}`]: { more: 10 },
  }));
  const seen = await onlySeen(storeOf(merged(folders)));
  expect(sentences(seen)).toEqual(['YARN keeps 15,000 applications in ZooKeeper']);
});

test('reports too many applications without listing a huge number of folders', async () => {
  const seen = await onlySeen(storeOf({ [`${applications}/HIERARCHIES/1`]: { more: 50_000 } }));
  expect(seen.findings.map(({ kind }) => kind)).toEqual(['applications', 'unread limit']);
});

test('shows no count for a secured store', async () => {
  const seen = await onlySeen(storeOf({ [applications]: { isHidden: true } }));
  expect(factsOf(seen)).toEqual({ service: 'YARN ResourceManager' });
});

test('does not take a hidden lock for a missing one', async () => {
  const seen = await onlySeen({ ...crumb, [lock]: { owner: 1n, isHidden: true } });
  expect(seen.findings.map(({ kind }) => kind)).toEqual(['unread acl']);
  expect(factsOf(seen)).toEqual({ service: 'HDFS' });
  expect(seen.warnings.map(({ command }) => command)).toEqual([null, null]);
});

test('reports a persistent lock whose value is masked', async () => {
  const seen = await onlySeen({ ...crumb, [lock]: { isMasked: true } });
  expect(sentences(seen)[0]).toContain('persistent znode');
});
