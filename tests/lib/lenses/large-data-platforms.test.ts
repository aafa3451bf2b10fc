import { describe, expect, test } from 'vitest';
import {
  factsOf,
  findingOf,
  onlySeen,
  seenIn,
  sentences,
  TreeLook,
  type Seen,
  type Tree,
} from '../../support/lens-tree';
import * as databases from '../../support/lens-trees/generated/databases';
import { held, times } from '../../support/lens-trees/generated/parts';
import * as pipelines from '../../support/lens-trees/generated/pipelines';
import { hbaseValue, proto } from '../../support/lens-trees/proto';

/** HBase, Pulsar, BookKeeper, NiFi and Druid at a large size, and with unread znodes. Each problem is in the last item. */

const padded = (index: number): string => String(index).padStart(4, '0');
const treeOf = (count: number, make: (index: number) => Tree): Tree =>
  Object.fromEntries(times(count).flatMap((index) => Object.entries(make(index))));
const kindsOf = ({ findings }: Seen): string[] => findings.map(({ kind }) => kind);
const partialFacts = ({ facts }: Seen): string[] =>
  facts.filter(({ isPartial }) => isPartial).map(({ name }) => name);

describe('HBase', () => {
  const { tree } = databases.hbase(() => 0);
  const server = (index: number, code = 1): string => `s${padded(index)},16020,${code}`;
  const disabling = hbaseValue({ 1: 2 });
  const disabled = hbaseValue({ 1: 1 });

  test('checks all of 500 servers, and does not list their logs', async () => {
    const look = new TreeLook({
      ...tree,
      ...treeOf(500, (index) => ({
        [`/hbase/rs/${server(index)}`]: held(null),
        [`/hbase/replication/rs/${server(index)}/dr`]: { more: index === 499 ? 5_000 : 1 },
      })),
      [`/hbase/rs/${server(498, 2)}`]: held(null),
      [`/hbase/rs/${server(499)}`]: null,
      [`/hbase/replication/rs/${server(500)}/dr`]: { more: 3 },
    });
    expect(sentences(await onlySeen(look))).toEqual([
      'A region server is registered with a persistent znode: s0499,16020,1',
      'Region servers are registered with two start codes: s0498:16020',
      'No server took over the replication queue of s0500, which is down. 3 logs are pending',
      'Replication to the peer dr is lagging: 5,503 logs are pending',
    ]);
  });

  test('checks all of 2,000 tables, and watches them', async () => {
    const state = (index: number) => (index === 1_999 ? disabling : hbaseValue({ 1: 0 }));
    const look = new TreeLook({
      ...tree,
      ...treeOf(2_000, (index) => ({ [`/hbase/table/t${padded(index)}`]: state(index) })),
    });
    expect(sentences(await onlySeen(look))).toEqual(['HBase table t1999 is still in the state DISABLING']);
    expect(look.followed).toEqual(['/hbase/table']);
  });

  test('says that it did not check a long backlog of split tasks', async () => {
    const look = new TreeLook({
      ...tree,
      ...treeOf(1_001, (index) => ({ [`/hbase/splitWAL/w${index}`]: null })),
    });
    expect((await onlySeen(look)).findings).toMatchObject([
      { kind: 'unread limit', path: '/hbase/splitWAL' },
    ]);
    expect(look.valuesAsked).not.toContain('/hbase/splitWAL/w0');
  });

  test('keeps the other findings if one table is masked and one peer is hidden', async () => {
    const seen = await onlySeen({
      ...tree,
      '/hbase/table/a': { data: disabling, isMasked: true },
      '/hbase/table/b': disabling,
      '/hbase/replication/peers/dr/peer-state': { isHidden: true },
      '/hbase/replication/peers/eu/peer-state': disabled,
    });
    expect(kindsOf(seen).sort()).toEqual(['peer eu', 'table /hbase/table/b', 'unread acl', 'unread mask']);
    expect(factsOf(seen)['peers']).toBe('2');
    expect(partialFacts(seen)).toEqual([]);
  });

  test('counts neither peers nor logs that it cannot list', async () => {
    const noPeers = await onlySeen({ ...tree, '/hbase/replication/peers': { isHidden: true } });
    expect(factsOf(noPeers)).not.toHaveProperty('peers');
    expect(kindsOf(noPeers)).toEqual(['unread acl']);
    const noQueues = await onlySeen({
      ...tree,
      '/hbase/replication/peers/dr/peer-state': disabled,
      '/hbase/replication/rs': { isHidden: true },
    });
    expect(findingOf(noQueues, 'peer dr')?.is.en).toMatch(/the number of pending logs is unknown$/);
  });
});

describe('Pulsar', () => {
  const base: Tree = {
    '/loadbalance/brokers/b0:8080': held({ pulsarServiceUrl: 'pulsar://b0:6650' }),
    '/loadbalance/leader': held({ serviceUrl: 'http://b0:8080' }),
    '/managed-ledgers': null,
  };
  const range = '0x00000000_0xffffffff';
  const ownedBy = (host: string) => held({ nativeUrl: `pulsar://${host}:6650` });
  const topicWith = (id: number): Uint8Array =>
    proto({ 1: proto({ 1: id, 2: 1, 3: 10, 4: 1_768_000_000_000 }) });
  const namespace = (index: number): string => `t${padded(Math.floor(index / 4))}/n${padded(index)}`;

  test('checks all of 3,000 bundles', async () => {
    const bundles = treeOf(3_000, (index) => ({
      [`/namespace/${namespace(index)}/${range}`]: ownedBy(index === 2_999 ? 'gone' : 'b0'),
    }));
    expect(sentences(await onlySeen({ ...base, ...bundles }))).toEqual([
      `Pulsar broker gone:6650 is not registered, but still owns bundles: t0749/n2999/${range}`,
    ]);
  });

  test('counts 600 namespaces and 1,200 topics, and checks their ledgers with one list', async () => {
    const look = new TreeLook({
      ...base,
      ...treeOf(1_200, (index) => ({
        [`/managed-ledgers/${namespace(Math.floor(index / 2))}/persistent/o${padded(index)}`]:
          topicWith(index),
      })),
      ...treeOf(1_199, (index) => ({ [`/ledgers/00/0000/L${padded(index)}`]: null })),
    });
    const seen = await onlySeen(look);
    expect(sentences(seen)).toEqual([
      'Pulsar topic t0149/n0599/persistent/o1199 refers to the missing ledger 1199',
    ]);
    expect(factsOf(seen)).toMatchObject({ namespaces: '600', topics: '1,200' });
    expect(seen.tables[0]!.rows[0]!.slice(1)).toMatchObject([{ text: '20 B' }, { text: { en: '2 of 2' } }]);
    expect(look.asked).not.toContain('/ledgers/00/0000/L1198');
  });

  test('checks ledgers with long ids', async () => {
    const seen = await onlySeen({
      ...base,
      '/managed-ledgers/shop/eu/persistent/a': topicWith(5_000_000_001),
      '/managed-ledgers/shop/eu/persistent/b': topicWith(5_000_000_002),
      '/ledgers/000/0000/0050/0000/L0001': null,
    });
    expect(sentences(seen)).toEqual([
      'Pulsar topic shop/eu/persistent/b refers to the missing ledger 5000000002',
    ]);
  });

  test('keeps the other findings if a broker, a bundle and a topic are masked', async () => {
    const seen = await onlySeen({
      ...base,
      '/loadbalance/brokers/b1:8080': { ...held({ pulsarServiceUrl: 'pulsar://b1:6650' }), isMasked: true },
      [`/namespace/shop/a/${range}`]: { ...ownedBy('gone'), isMasked: true },
      [`/namespace/shop/b/${range}`]: ownedBy('b1'),
      [`/namespace/shop/c/${range}`]: ownedBy('gone'),
      '/managed-ledgers/shop/a/persistent/orders': { data: topicWith(1), isMasked: true },
    });
    expect(kindsOf(seen)).toEqual(['owner gone:6650', 'unread mask']);
    expect(sentences(seen)[0]).toMatch(`bundles: shop/c/${range}`);
    expect(factsOf(seen)).toEqual({ brokers: '2', leader: 'http://b0:8080', namespaces: '1', topics: '1' });
    expect(partialFacts(seen)).toEqual([]);
  });
});

describe('BookKeeper', () => {
  const { tree } = pipelines.bookkeeper(() => 0);
  const cookie = (id: string): string => `5\ninstanceId: "${id}"\n`;

  test('checks all of 500 bookies', async () => {
    const bookies = treeOf(500, (index) => ({
      [`/ledgers/cookies/x${padded(index)}:3181`]: cookie(index === 499 ? 'second' : 'first'),
      [`/ledgers/available/x${padded(index)}:3181`]: index === 499 ? null : held(null),
    }));
    expect(sentences(await onlySeen({ ...tree, ...bookies }))).toEqual([
      'The cookie of x0499:3181 has another instance id than INSTANCEID',
      'A bookie is registered with a persistent znode: x0499:3181',
    ]);
  });

  test.each([
    [900, ['underReplicated', 'unread limit']],
    [5_000, ['underReplicated']],
  ])('needs few reads for %i ledgers with too few copies', async (count, kinds) => {
    const ledgers = treeOf(count, (index) => ({
      [`/ledgers/underreplication/ledgers/0000/0000/0000/${padded(index)}/urL${index}`]:
        'replica: "bk0:3181"\n',
    }));
    const look = new TreeLook({ ...tree, ...ledgers });
    const seen = await onlySeen(look);
    expect(kindsOf(seen)).toEqual(kinds);
    expect(sentences(seen)[0]).toMatch(/^At least /);
    expect(look.asked.size).toBeLessThan(450);
  });

  test('keeps the finding of one cookie if another is masked', async () => {
    const seen = await onlySeen({
      ...tree,
      '/ledgers/cookies/bk0:3181': { isMasked: true },
      '/ledgers/cookies/bk1:3181': cookie('second'),
    });
    expect(kindsOf(seen)).toEqual(['instanceId', 'unread mask']);
    expect(partialFacts(seen)).toEqual([]);
  });

  test.each(['available', 'available/readonly'])(
    'does not offer to decommission a bookie if %s is hidden',
    async (name) => {
      const seen = await onlySeen({
        ...tree,
        '/ledgers/cookies/bk9:3181': null,
        [`/ledgers/${name}`]: { isHidden: true },
      });
      expect(kindsOf(seen)).toEqual(['unread acl']);
      expect(factsOf(seen)).not.toHaveProperty('bookies');
    },
  );
});

describe('NiFi', () => {
  const { tree } = pipelines.nifi(() => 0);
  const large = new Uint8Array(950_000);

  test('checks the size of all of 1,000 components, and reads only the values that it shows', async () => {
    const components = treeOf(1_000, (index) => ({
      [`/nifi/components/c${padded(index)}`]: index === 999 ? large : null,
    }));
    const look = new TreeLook({ ...tree, ...components });
    expect(kindsOf(await onlySeen(look))).toEqual(['state /nifi/components/c0999']);
    expect(look.valuesAsked).not.toContain('/nifi/components/c0999');
  });

  test('keeps the rest if one leader is masked', async () => {
    const seen = await onlySeen({
      '/nifi/leaders/Cluster Coordinator/lock-0000000000': { ...held('n0:11443'), isMasked: true },
      '/nifi/leaders/Primary Node': null,
    });
    expect(seen.findings).toMatchObject([{ kind: 'Primary Node', command: null }, { kind: 'unread mask' }]);
    expect(factsOf(seen)).toEqual({ primary: 'none', nodes: '1', components: '0' });
  });

  test('is not detected from hidden values in a folder named components', async () => {
    expect(await seenIn({ '/shop/components/cart': { isHidden: true } })).toEqual([]);
  });
});

describe('Druid', () => {
  const { tree } = pipelines.druid(() => 0);

  test('checks all of 500 servers', async () => {
    const servers = treeOf(500, (index) => ({
      [`/druid/internal-discovery/HISTORICAL/h${padded(index)}:8083`]: index === 499 ? null : held(null),
    }));
    expect(sentences(await onlySeen({ ...tree, ...servers }))).toEqual([
      'A server is registered with a persistent znode: h0499:8083',
    ]);
  });

  test('reports an empty role, but not a hidden one', async () => {
    const seen = await onlySeen({
      ...tree,
      '/druid/internal-discovery/BROKER': { isHidden: true },
      '/druid/internal-discovery/COORDINATOR': { isHidden: true },
      '/druid/internal-discovery/ROUTER': null,
    });
    expect(kindsOf(seen)).toEqual(['role ROUTER', 'unread acl']);
    expect(sentences(seen)[0]).toBe('Druid role ROUTER has no server');
    expect(factsOf(seen)).not.toHaveProperty('servers');
  });
});
