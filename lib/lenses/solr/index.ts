import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, shell, namesBelow, type Preconditions } from '../command';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type SkippedCheck,
  type Warning,
} from '../lens';
import { countFacts, derivedFrom, readListing, type Listing } from '../listing';
import { ifRead, type Sources } from '../unread';
import { isName } from '../values';
import { bytes, counted, figure, shorten } from '../phrases';
import { firstFindings, loopbackFindings, persistentFindings, readHolders } from '../references';
import { goneUnless, namedSubject, withSubjectLimit } from '../subjects';
import { readCollections, type Collection, type Replica, type Shard } from './collections';
import { leaderlessFindings, leaderSources, readLeaders, type Leadership } from './leaders';
import { linkFindings } from './links';
import { curl, hostOf, sameZooKeeper } from './nodes';
import { overseerFindings, readOverseer, type Overseer } from './overseer';
import { collectionSubject } from './subjects';

/** Based on ZkStateReader.java and ShardTerms.java. As in Solr, a replica is up only if its node is in `live_nodes`. */

/** By default, ZooKeeper rejects values above about a megabyte. */
const stateBytesMax = 900_000;
/** For one collection. */
const replicaFindingsMax = 5;

function apiOf(shards: readonly Shard[]): string {
  for (const { replicas } of shards) {
    const replica = replicas.find(({ isLive, url }) => isLive && url !== '');
    if (replica !== undefined) return replica.url;
  }
  return 'http://HOST:8983/solr';
}

interface ShardReplica {
  readonly shard: Shard;
  readonly replica: Replica;
}

/** Returns the replicas that pass the test. */
const replicasWith = (shards: readonly Shard[], test: (replica: Replica) => boolean): ShardReplica[] =>
  shards.flatMap((shard) => shard.replicas.filter(test).map((replica) => ({ shard, replica })));

function nodeFindings(nodes: Listing, shards: readonly Shard[]): Finding[] {
  const down = replicasWith(shards, ({ isLive, node }) => !isLive && node !== '');
  return [...Map.groupBy(down, ({ replica }) => replica.node)].map(([node, own]): Finding => ({
    kind: `node ${node}`,
    subject: namedSubject('node', hostOf(node), joinPath(nodes.path, node)),
    isDown: true,
    affected: new Set(own.map(({ shard }) => shard)).size,
    tone: 'warn',
    is: say(
      `Solr node ${shorten(hostOf(node))} is down. It has ${counted(own.length, 'replica')}`,
      `Solr 实例 ${shorten(hostOf(node))} 已离线。该实例上有 ${figure(own.length).zh} 个副本`,
    ),
    next: say(
      `Check that Solr is running there and can reach ZooKeeper. ${sameZooKeeper.en}`,
      `请检查对应主机上的 Solr 是否在运行、能否连接 ZooKeeper。${sameZooKeeper.zh}`,
    ),
    since: null,
    command: null,
    // A role may cover a collection, but not the list of nodes.
    path: nodes.isAll ? nodes.path : own[0]!.shard.path,
    from: [nodes.path, ...new Set(own.flatMap(({ shard }) => shard.from))],
    isBrief: true,
  }));
}

/** `shards` belong to one collection. */
function replicaFindings(root: string, shards: readonly Shard[]): Finding[] {
  // Those that are recovering need no action, and must not displace one that does.
  const isNote = ({ replica }: ShardReplica): number => Number(replica.state === 'recovering');
  const unhealthy = replicasWith(shards, ({ isLive, state }) => isLive && state !== 'active').sort(
    (left, right) => isNote(left) - isNote(right),
  );
  const findings = unhealthy.slice(0, replicaFindingsMax + 1).map(({ shard, replica }): Finding => {
    const { state, core, url } = replica;
    const name = shorten(core);
    const isRecovering = state === 'recovering';
    return {
      kind: `replica ${shard.collection}/${replica.name}`,
      subject: collectionSubject(root, shard.collection),
      tone: isRecovering ? 'note' : 'warn',
      is: say(
        `The replica ${name} on ${shorten(hostOf(replica.node))} is in the state “${shorten(state)}”`,
        `${shorten(hostOf(replica.node))} 上的副本 ${name} 状态为“${shorten(state)}”`,
      ),
      next: isRecovering
        ? say(
            'If it does not become active, read the Solr log there.',
            '如果迟迟没有变为 active，请查看该实例的 Solr 日志。',
          )
        : say(
            'Read the Solr log there. To make it copy from the leader again:',
            '请查看该实例的 Solr 日志。让副本重新从 Leader 同步：',
          ),
      since: null,
      command: isRecovering
        ? null
        : destructive(
            curl(`${url}/admin/cores?action=REQUESTRECOVERY&core=${encodeURIComponent(core)}`),
            say(
              'The leader’s index can replace this one. Documents that only this replica has are lost.',
              'Leader 的索引可能覆盖此副本的索引，只存在于此副本的文档会丢失。',
            ),
            { 'its address is known': url !== '' },
          ),
      path: shard.path,
      from: leaderSources(root, shard),
      isBrief: true,
    };
  });
  return firstFindings(findings, replicaFindingsMax, unhealthy.length);
}

/** The state of a replica counts only while its node is live. */
function skippedReplicas(root: string, shards: readonly Shard[]): SkippedCheck[] {
  const why = say('the node of a replica is down', '副本所在的实例已离线');
  const down = replicasWith(shards, ({ isLive, state }) => !isLive && state !== 'active');
  return [...Map.groupBy(down, ({ shard }) => shard.collection)].map(([collection, own]) => ({
    subject: collectionSubject(root, collection).name,
    kinds: own.map(({ replica }) => `replica ${collection}/${replica.name}`),
    why,
  }));
}

async function collectionFindings(
  reader: LensReader,
  root: string,
  collections: readonly Collection[],
  toChange: Preconditions,
): Promise<Finding[]> {
  const configPath = (config: string): string => joinPath(root, `configs/${config}`);
  const used = [...new Set(collections.flatMap(({ config }) => config ?? []))].filter(isName);
  const sets = await reader.withoutRole().someStats(used.map(configPath));
  const missing = new Set(used.filter((_, index) => sets[index] === null));
  const orphans = collections.filter(({ config }) => config !== null && missing.has(config));
  return [
    ...orphans.map(({ name, config, path, from }): Finding => ({
      kind: `config ${name}`,
      subject: collectionSubject(root, name),
      tone: 'warn',
      is: say(
        `The config set ${shorten(config!)} of ${shorten(name)} is missing`,
        `${shorten(name)} 的配置集 ${shorten(config!)} 不存在`,
      ),
      next: say('Its cores cannot start again. Upload it:', '相关的 Core 将无法再次启动。请上传配置集：'),
      since: null,
      command: harmless(
        shell`bin/solr zk upconfig -n ${config!} -d FOLDER -z ${`HOST:PORT${root === '/' ? '' : root}`}`,
        always,
      ),
      path,
      from: [...from, configPath(config!)],
    })),
    ...collections
      .filter((one) => one.bytes > stateBytesMax)
      .map((one): Finding => ({
        kind: `size ${one.name}`,
        subject: collectionSubject(root, one.name),
        tone: 'warn',
        is: say(
          `The state of ${shorten(one.name)} is ${bytes(one.bytes)}`,
          `${shorten(one.name)} 的状态数据达 ${bytes(one.bytes)}`,
        ),
        next: say(
          'Above jute.maxbuffer, Solr cannot change the collection. Use fewer shards, or per-replica states. To switch to those:',
          '超过 jute.maxbuffer，Solr 就无法修改这个 Collection。请减少分片，或改用 per-replica states。切换到 per-replica states：',
        ),
        since: null,
        command: harmless(
          curl(
            `http://HOST:8983/solr/admin/collections?action=MODIFYCOLLECTION&collection=${encodeURIComponent(one.name)}&perReplicaState=true`,
          ),
          toChange,
        ),
        path: one.path,
        from: one.from,
      })),
  ];
}

function tablesOf(shards: readonly Leadership[], from: Sources): Report['tables'] {
  const sorted = [...shards].sort(
    (left, right) => Number(right.leader === null) - Number(left.leader === null),
  );
  return [
    {
      name: 'shards',
      label: say('Shards', '分片'),
      columns: [say('Shard', '分片'), say('Leader', 'Leader'), say('Replicas up', '在线副本')],
      total: shards.length,
      from,
      rows: sorted.slice(0, 200).map(({ shard, leader }): Cell[] => {
        const up = shard.replicas.filter(({ isLive, state }) => isLive && state === 'active').length;
        return [
          { text: `${shard.collection}/${shard.name}`, path: shard.path },
          leader === null ? { text: say('none', '无'), tone: 'danger' } : { text: hostOf(leader.node) },
          { text: `${up} / ${shard.replicas.length}`, tone: up < shard.replicas.length ? 'warn' : undefined },
        ];
      }),
    },
  ];
}

function warningsOf(root: string, api: string, toChange: Preconditions): Warning[] {
  const at = (path: string) => joinPath(root, path);
  const deleteCollection = (name: string) =>
    destructive(
      curl(`${api}/admin/collections?action=DELETE&name=${name}`),
      say('It deletes all documents of the collection.', '执行后会删除 Collection 的所有文档。'),
      toChange,
    );
  return [
    {
      at: at('live_nodes/*'),
      tone: 'danger',
      text: say(
        'Without this znode, Solr treats the node as dead and moves its leaders. The node does not register again until it restarts. To stop it, run on its host:',
        '一旦缺少此节点，Solr 会判定实例宕机，并切走上面的 Leader。实例要重启后才会重新注册。如需停止实例，请在所在主机上执行：',
      ),
      command: harmless('bin/solr stop -p PORT', always),
    },
    {
      at: at('collections/**'),
      tone: 'danger',
      text: say(
        'Solr keeps its collections here. Delete one with:',
        '这里保存着 Solr 的 Collection。如需删除 Collection，请执行：',
      ),
      command: deleteCollection('COLLECTION'),
      commandAt: (path) => deleteCollection(namesBelow(at('collections'), path)[0] ?? 'COLLECTION'),
    },
    {
      at: at('configs/**'),
      coversCreates: true,
      tone: 'warn',
      text: say(
        'Collections use this config set after they are reloaded. To reload one:',
        'Collection 重新加载后才会使用此配置集。重新加载 Collection：',
      ),
      command: harmless(curl(`${api}/admin/collections?action=RELOAD&name=COLLECTION`), toChange),
    },
    ...['overseer/**', 'overseer_elect/**', 'security.json', 'aliases.json', 'clusterprops.json'].map(
      (path): Warning => ({
        at: at(path),
        tone: 'danger',
        text: say('All Solr nodes use this znode.', '所有 Solr 实例都会使用此节点。'),
        command: null,
      }),
    ),
  ];
}

function overseerFacts(root: string, overseer: Overseer | null): Fact[] {
  if (overseer === null) return [];
  const value = overseer.isActive ? shorten(hostOf(overseer.node ?? '?')) : say('none', '无');
  const path = joinPath(root, 'overseer_elect');
  return [{ name: 'overseer', label: say('Overseer', 'Overseer'), value, path, from: [] }];
}

async function registrationFindings(reader: LensReader, { path, names }: Listing): Promise<Finding[]> {
  const holders = await readHolders(reader, path, names);
  const announced = holders.map((one) => ({
    name: hostOf(one.name),
    address: hostOf(one.name),
    path: one.path,
  }));
  return derivedFrom(
    [path],
    [
      ...persistentFindings(say('A node', '有 Solr 实例'), holders),
      ...loopbackFindings(announced, 'SOLR_HOST'),
    ],
  );
}

async function isSolr(reader: LensReader, root: string, nodes: readonly string[]): Promise<boolean> {
  const [elect, queue] = await reader.someStats([
    joinPath(root, 'overseer_elect'),
    joinPath(root, 'overseer/queue'),
  ]);
  const isBare = elect === null || (elect?.numChildren === 0 && queue === null);
  return !isBare || nodes.some((name) => name.includes('_'));
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const nodes = await readListing(reader, joinPath(root, 'live_nodes'));
  const liveNames = await ifRead(() => reader.withoutRole().children(nodes.path), null);
  if (!(await isSolr(reader.withoutRole(), root, liveNames ?? []))) return null;
  const live = liveNames && new Set(liveNames);
  const read = await readCollections(reader, root, live);
  const shards = read.collections.flatMap((one) => one.shards);
  const api = apiOf(shards);
  const leaders = await readLeaders(reader, root, shards);
  const leaderless = leaders.filter(({ leader }) => leader === null);
  const explained = await leaderlessFindings(reader, root, read.collections, leaderless, api);
  const overseer = await readOverseer(reader, root, live);
  const toChange = {
    'a node is live': live && live.size > 0,
    'an overseer is active': overseer && overseer.isActive,
  };
  const hasAllLeaders = read.hasAllShards && leaders.length === shards.length;
  const from = hasAllLeaders ? [] : [read.listing.path, nodes.path, joinPath(root, 'clusterstate.json')];
  const facts = [
    ...countFacts('nodes', say('Live nodes', '在线实例'), nodes),
    ...overseerFacts(root, overseer),
    ...countFacts('collections', say('Collections', 'Collection'), read.listing),
  ];
  if (leaderless.length > 0 || hasAllLeaders)
    facts.push({
      name: 'leaderless',
      label: say('Shards without a leader', '无 Leader 的分片'),
      value: String(leaderless.length),
      from,
    });
  // A replica cannot recover before its shard has a leader.
  const withLeader = leaders.filter(({ leader }) => leader !== null).map(({ shard }) => shard);
  return {
    title: root,
    facts,
    findings: [
      ...withSubjectLimit(reader, 'collections', [
        ...explained,
        ...[...Map.groupBy(withLeader, ({ collection }) => collection).values()].flatMap((own) =>
          replicaFindings(root, own),
        ),
        ...(await collectionFindings(reader, root, read.collections, toChange)),
        ...(await linkFindings(reader, root, read)),
      ]),
      ...nodeFindings(nodes, shards),
      ...(await overseerFindings(reader, root, overseer)),
      ...(await registrationFindings(reader, nodes)),
    ],
    skipped: skippedReplicas(root, shards),
    isGone: nodes.isAll ? goneUnless('node', nodes.names.map(hostOf)) : undefined,
    tables: tablesOf(leaders, from),
    warnings: warningsOf(root, api, toChange),
  };
}

export const solr: Lens = {
  system: 'solr',
  name: 'Solr',
  rootAt: (path, names) =>
    names.includes('live_nodes') && (names.includes('collections') || names.includes('overseer_elect'))
      ? path
      : null,
  usualNames: ['solr', 'live_nodes', 'collections', 'overseer_elect'],
  owns: [
    'aliases.json',
    'autoscaling',
    'autoscaling.json',
    'clusterprops.json',
    'clusterstate.json',
    'collections',
    'configs',
    'live_nodes',
    'node_roles',
    'overseer',
    'overseer_elect',
    'packages.json',
    'security.json',
  ],
  report,
};
