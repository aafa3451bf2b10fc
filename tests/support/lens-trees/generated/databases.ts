import type { Tree } from '../../lens-tree';
import { hbaseValue, proto } from '../proto';
import { held, merged, persistent, times, type Break, type Generated, type Picker } from './parts';

export function solr(pick: Picker): Generated {
  const nodes = times(2 + pick(3)).map((index) => `s${index}:8983_solr`);
  const index = pick(nodes.length);
  const other = (index + 1) % nodes.length;
  const replica = (at: number) => ({
    core: `books_n${at}`,
    node_name: nodes[at],
    base_url: `http://s${at}:8983/solr`,
  });
  const state = (marked: number, leaderState = 'active', shard = {}) => {
    const own = (at: number) => ({
      ...replica(at),
      state: at === index ? leaderState : 'active',
      leader: String(at === marked),
    });
    const replicas = Object.fromEntries(nodes.map((_, at) => [`core_node${at}`, own(at)]));
    const shard1 = { range: '80000000-7fffffff', state: 'active', replicas, ...shard };
    return {
      '/collections/books/state.json': { data: { books: { configName: 'conf', shards: { shard1 } } } },
    };
  };
  const leader = '/collections/books/leaders/shard1/leader';
  const tree: Tree = {
    ...merged(nodes.map((node) => ({ [`/live_nodes/${node}`]: held(null) }))),
    ...state(index),
    '/collections/books/leaders/shard1': null,
    [leader]: held({ ...replica(index), core_node_name: `core_node${index}` }),
    '/configs/conf': null,
    '/aliases.json': { data: { collection: { shop: 'books', all: 'shop' } } },
    '/overseer_elect/leader': held({ id: `1-${nodes[other]}-n_0000000001` }),
  };
  const leaderless = (change: Break['change'], ...names: string[]): Break => ({
    change,
    names: ['books has no leader for shard1', ...names],
    facts: { leaderless: '1' },
  });
  return {
    tree,
    breaks: {
      'marked leader to its znode': leaderless({ [leader]: undefined }),
      'leader to live node': leaderless({ [`/live_nodes/${nodes[index]}`]: undefined }, `books_n${index}`),
      'leader to active replica': leaderless(state(index, 'down'), `books_n${index}`, 'down'),
      'leader to marked replica': leaderless(state(other), `books_n${index}`, `books_n${other}`),
      'leader to session': leaderless(persistent(tree, leader), 'persistent'),
      'overseer to live node': {
        change: { '/overseer_elect/leader': held({ id: '1-old:8983_solr-n_0000000001' }) },
        names: ['no overseer', 'old:8983'],
        facts: { overseer: 'none' },
      },
      'node to session': {
        change: persistent(tree, `/live_nodes/${nodes[other]}`),
        names: [`s${other}:8983`, 'persistent'],
      },
      'alias to collection': {
        change: { '/aliases.json': { data: { collection: { shop: 'books,films' } } } },
        names: ['shop', 'films'],
      },
      'collection to state': {
        change: { '/collections/books/state.json': undefined },
        names: ['books has no state.json'],
      },
      'hash range to active shard': {
        change: state(index, 'active', { state: 'inactive' }),
        names: ['hash range of shard1'],
      },
    },
  };
}

export const patroniMember = (index: number, more: object = {}): Tree => ({
  [`/service/shop/members/db${index}`]: held(
    {
      conn_url: `postgres://db${index}:5432/postgres`,
      version: '3.3.0',
      state: 'running',
      role: 'replica',
      replication_state: 'streaming',
      timeline: 4,
      xlog_location: 90_000_000,
      ...more,
    },
    index,
  ),
});
export const patroniBase = (config: object = {}): Tree => ({
  '/service/shop/config': { data: { ttl: 30, loop_wait: 10, ...config } },
  '/service/shop/initialize': '7300000000000000001',
  '/service/shop/status': { data: { optime: 90_000_000 } },
});

export function patroni(pick: Picker): Generated {
  const count = 2 + pick(4);
  const leader = pick(count);
  const other = (leader + 1) % count;
  const tree: Tree = {
    ...patroniBase({ synchronous_mode: true }),
    ...merged(times(count).map((index) => patroniMember(index, index === leader ? { role: 'primary' } : {}))),
    '/service/shop/leader': held(`db${leader}`, leader),
    '/service/shop/sync': { data: { leader: `db${leader}`, sync_standby: `db${other}` } },
  };
  const without = (index: number) => ({ [`/service/shop/members/db${index}`]: undefined });
  return {
    tree,
    breaks: {
      'leader to member': {
        change: without(leader),
        names: ['no leader', `db${leader}`],
        facts: { leader: 'none' },
      },
      'leader to session': {
        change: persistent(tree, '/service/shop/leader'),
        names: [`db${leader}`, 'persistent'],
        facts: { leader: 'none' },
      },
      'standby to member': { change: without(other), names: ['no synchronous standby', `db${other}`] },
      'primary to leader': {
        change: patroniMember(other, { role: 'primary' }),
        names: [`db${other} runs as primary`],
      },
      'replica to leader': {
        change: patroniMember(other, { replication_state: undefined }),
        names: [`db${other}`, 'not streaming'],
      },
      'member to address': {
        change: patroniMember(other, { conn_url: `postgres://db${leader}:5432/postgres` }),
        names: [`db${other}`, 'same address'],
      },
    },
  };
}

export function hbase(pick: Picker): Generated {
  const start = 1_768_000_000_000 + pick(1_000);
  const servers = times(1 + pick(4)).map((index) => `rs${index},16020,${start}`);
  const index = pick(servers.length);
  const server = (code: number) => proto({ 1: `rs${index}`, 2: 16_020, 3: code });
  const meta = (code: number) => ({
    '/hbase/meta-region-server': hbaseValue({ 1: server(code), 2: 0, 3: 3 }),
  });
  const task = (code: number) => ({ '/hbase/splitWAL/wal.1': hbaseValue({ 1: 1, 2: server(code) }) });
  const tree: Tree = {
    '/hbase/running': hbaseValue({ 1: 'Thu Jan 15' }),
    '/hbase/master': held(hbaseValue({ 1: proto({ 1: 'm1', 2: 16_000, 3: start }), 2: 0, 3: 16_010 })),
    ...merged(servers.map((name) => ({ [`/hbase/rs/${name}`]: held(null) }))),
    ...meta(start),
    ...task(start),
    '/hbase/replication/peers/dr/peer-state': hbaseValue({ 1: 0 }),
    [`/hbase/replication/rs/${servers[index]}/dr/wal.2`]: null,
  };
  const restarted = [`rs${index}`, `start code ${start - 5}`];
  return {
    tree,
    breaks: {
      'meta to start code': {
        change: meta(start - 5),
        names: ['hbase:meta', ...restarted],
        facts: { meta: 'none' },
      },
      'master to meta': {
        change: { '/hbase/meta-region-server': undefined },
        names: ['location of hbase:meta'],
      },
      'split task to start code': { change: task(start - 5), names: ['wal.1', ...restarted] },
      'queue to start code': {
        change: { [`/hbase/replication/rs/rs${index},16020,${start - 5}/dr/wal.0`]: null },
        names: ['queue', ...restarted],
      },
      'queue to peer': {
        change: { [`/hbase/replication/rs/${servers[index]}/old/wal.2`]: null },
        names: ['does not exist: old'],
      },
      'master to session': {
        change: persistent(tree, '/hbase/master'),
        names: ['m1:16000', 'persistent'],
        facts: { master: 'none' },
      },
      'server to session': {
        change: persistent(tree, `/hbase/rs/${servers[index]}`),
        names: [`rs${index}`, 'persistent'],
      },
    },
  };
}

export function hadoop(pick: Picker): Generated {
  const id = `nn${pick(3)}`;
  const node = (host: string) => proto({ 1: 'prod', 2: id, 3: host, 4: 8020, 5: 8019 });
  const lock = '/hadoop-ha/prod/ActiveStandbyElectorLock';
  const crumb = '/hadoop-ha/prod/ActiveBreadCrumb';
  const tree = { [lock]: held(node('new')), [crumb]: node('new') };
  const facts = { active: 'none' };
  return {
    tree,
    breaks: {
      'lock to session': { change: persistent(tree, lock), names: [id, 'persistent'], facts },
      'breadcrumb to address': { change: { [crumb]: node('old') }, names: [id, 'old:8020'], facts },
    },
  };
}
