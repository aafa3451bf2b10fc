import { expect, test } from 'vitest';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { solr } from '@/lib/lenses/solr';
import { affects } from '@/lib/lenses/unread';
import { isWithin, joinPath } from '@/lib/protocol/path';
import { changed, held, merged, times } from '../../support/lens-trees/generated/parts';
import { factsOf, findingOf, onlySeen, sentences, TreeLook, type Tree } from '../../support/lens-tree';

function collectionOf(name: string, shardCount: number, host = 's1'): Tree {
  const at = `/solr/collections/${name}`;
  const ids = times(shardCount).map((index) => `shard${index}`);
  const replica = { core: name, node_name: `${host}:8983_solr`, state: 'active', leader: 'true' };
  const shards = Object.fromEntries(ids.map((id) => [id, { replicas: { r1: replica } }]));
  return {
    [`${at}/state.json`]: { data: { [name]: { configName: 'conf', shards } } },
    ...merged(
      ids.map((id) => ({ [`${at}/leaders/${id}`]: null, [`${at}/leaders/${id}/leader`]: held(replica) })),
    ),
  };
}

const solrOf = (collections: readonly Tree[]): Tree => ({
  '/solr/live_nodes/s1:8983_solr': held(null),
  '/solr/overseer_elect/leader': held({ id: '1-s1:8983_solr-n_0000000001' }),
  '/solr/configs/conf': null,
  ...merged(collections),
});

test('finds a lost leader and a dead node at the end of 2,000 collections with 8,000 shards', async () => {
  const healthy = times(1_998).map((index) => collectionOf(`c${index}`, 4));
  const tree = solrOf([...healthy, collectionOf('y', 4), collectionOf('z', 4, 's2')]);
  const look = new TreeLook(changed(tree, { '/solr/collections/y/leaders/shard3/leader': undefined }));
  const seen = await onlySeen(look);
  expect(sentences(seen)).toEqual(
    expect.arrayContaining([
      'Collection y has no leader for shard3',
      'Solr node s2:8983 is down. It has 4 replicas',
    ]),
  );
  expect(factsOf(seen)).toMatchObject({ collections: '2,000', leaderless: '5' });
  expect(seen.tables[0]).toMatchObject({ total: 8_000, isPartial: false });
  expect(seen.unread).toEqual([]);
  expect(look.followed).toEqual(['/solr/collections']);
});

test('a masked state leaves the findings of other collections, and the warnings', async () => {
  const state = '/solr/collections/a/state.json';
  const tree = solrOf([collectionOf('a', 1), collectionOf('b', 1, 's2')]);
  const seen = await onlySeen({ ...tree, [state]: { isMasked: true } });
  expect(seen.findings.map(({ kind }) => kind)).toEqual([
    'leader b/shard0',
    'node s2:8983_solr',
    'unread mask',
  ]);
  expect(affects(findingOf(seen, 'leader b/shard0')!.from)(state)).toBe(false);
  expect(seen.facts.filter(({ isPartial }) => isPartial).map(({ name }) => name)).toEqual(['leaderless']);
  expect(seen.warnings).toHaveLength((await onlySeen(tree)).warnings.length);
});

test('does not take hidden live nodes for dead ones', async () => {
  const seen = await onlySeen({ ...solrOf([collectionOf('a', 1)]), '/solr/live_nodes': { isHidden: true } });
  expect(seen.findings.map(({ kind }) => kind)).toEqual(['unread acl']);
  expect(factsOf(seen)).toEqual({ collections: '1' });
});

test('a role for one collection gets its shards and findings', async () => {
  const reading = new Reading(new TreeLook(solrOf([collectionOf('a', 1, 's2'), collectionOf('b', 1, 's2')])));
  await readReport(solr, reading, '/solr');
  const own = '/solr/collections/b';
  const report = await readReport(solr, new Reading(reading.replay()), '/solr', {
    wasSeen: true,
    role: {
      sees: (path) => isWithin(path, own),
      visibleChildren: (path, names) =>
        names.filter((name) => isWithin(joinPath(path, name), own) || isWithin(own, joinPath(path, name))),
    },
  });
  expect(report!.findings.map(({ kind }) => kind)).toEqual([
    'leader b/shard0',
    'node s2:8983_solr',
    'unread role',
  ]);
  expect(report!.tables[0]!.rows.map(([cell]) => cell!.text)).toEqual(['b/shard0']);
});
