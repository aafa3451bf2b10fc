import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, shell, namesBelow, type Preconditions } from '../command';
import {
  say,
  type Cell,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Warning,
  type Znode,
} from '../lens';
import { fieldsIn, isName, textOf } from '../values';
import { bytes, counted, figure, shorten } from '../phrases';
import {
  firstFindings,
  holderOf,
  lockFindings,
  loopbackFindings,
  persistentFindings,
  readHolders,
} from '../references';
import { readCollections, type Collection, type Replica, type Shard } from './collections';
import { leaderlessFinding, readLeaders, type Leadership } from './leaders';
import { linkFindings } from './links';
import { curl, hostOf, sameZooKeeper } from './nodes';

/** Based on ZkStateReader.java and ShardTerms.java. As in Solr, a replica is up only if its node is in `live_nodes`. */

const queueMax = 1_000;
/** By default, ZooKeeper rejects values above about a megabyte. */
const stateBytesMax = 900_000;
const findingsMax = 5;

function apiOf(collections: readonly Collection[]): string {
  const replicas = collections.flatMap(({ shards }) => shards.flatMap((shard) => shard.replicas));
  const url = replicas.find(({ isLive, url: at }) => isLive && at !== '')?.url;
  return url ?? 'http://HOST:8983/solr';
}

interface ShardReplica {
  readonly shard: Shard;
  readonly replica: Replica;
}

function nodeFindings(root: string, entries: readonly ShardReplica[]): Finding[] {
  const down = new Map<string, number>();
  for (const { replica } of entries)
    if (!replica.isLive && replica.node !== '') down.set(replica.node, (down.get(replica.node) ?? 0) + 1);
  return [...down].map(([node, replicas]): Finding => ({
    kind: `node ${node}`,
    tone: 'warn',
    is: say(
      `The node ${shorten(hostOf(node))} is not live. It has ${counted(replicas, 'replica')}`,
      `实例 ${shorten(hostOf(node))} 已离线。该实例上有 ${figure(replicas).zh} 个副本`,
    ),
    next: say(
      `Check that Solr is running there and can reach ZooKeeper. ${sameZooKeeper.en}`,
      `请检查对应主机上的 Solr 是否在运行、能否连接 ZooKeeper。${sameZooKeeper.zh}`,
    ),
    since: null,
    command: null,
    path: joinPath(root, 'live_nodes'),
    isBrief: true,
  }));
}

function replicaFindings(entries: readonly ShardReplica[]): Finding[] {
  const unhealthy = entries.filter(({ replica }) => replica.isLive && replica.state !== 'active');
  return unhealthy.map(({ shard, replica }): Finding => {
    const { state, core, url } = replica;
    const name = shorten(core);
    const isRecovering = state === 'recovering';
    return {
      kind: `replica ${shard.collection}/${replica.name}`,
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
      isBrief: true,
    };
  });
}

interface Overseer {
  readonly znode: Znode | null;
  readonly node: string | null;
  readonly isActive: boolean;
}

async function overseerOf(
  reader: LensReader,
  znode: Znode | null,
  nodes: readonly string[],
): Promise<Overseer> {
  // The id of a leader begins with its session: `93064219964014594-10.0.0.1:8983_solr-n_0000000001`.
  const node = /^-?\d+-(.+)-n_\d+$/.exec(textOf((await fieldsIn(reader, znode))['id']) ?? '')?.[1] ?? null;
  const isHeld = znode !== null && znode.stat.ephemeralOwner !== 0n;
  return { znode, node, isActive: isHeld && (node === null || nodes.includes(node)) };
}

async function overseerFindings(
  reader: LensReader,
  root: string,
  { znode, node, isActive }: Overseer,
): Promise<Finding[]> {
  const queues = ['queue', 'queue-work', 'collection-queue-work'].map((name) =>
    joinPath(root, `overseer/${name}`),
  );
  const stats = await reader.stats(queues);
  const waiting = stats.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
  const host = shorten(hostOf(node ?? '?'));
  const findings = lockFindings(reader, say('The overseer', 'Overseer'), znode && holderOf(host, znode));
  if (!isActive && findings.length === 0)
    findings.push({
      kind: 'overseer',
      tone: 'warn',
      is: say(
        'Solr has no overseer, so collections cannot be changed',
        'Solr 没有 Overseer，无法修改 Collection',
      ),
      next:
        znode !== null
          ? say(
              `The overseer’s znode names ${host}, which is not live. No other node can take over until its session ends. Check whether Solr is still running there.`,
              `记录 Overseer 的节点指向已离线的 ${host}。它的会话结束之前，其他实例无法接管。请检查对应主机上的 Solr 是否仍在运行。`,
            )
          : say(
              'Check that Solr is running, and read the logs of its nodes.',
              '请检查 Solr 是否在运行，并查看各实例的日志。',
            ),
      since: null,
      command: null,
      path: joinPath(root, 'overseer_elect'),
      isBrief: true,
    });
  if (waiting > queueMax)
    findings.push({
      kind: 'queue',
      tone: 'danger',
      is: say(
        `${figure(waiting).en} messages are waiting for Solr’s overseer`,
        `${figure(waiting).zh} 条消息等待 Solr 的 Overseer 处理`,
      ),
      next: say(
        `Changes to replicas and collections are queued behind them. ${isActive ? `Read the Solr log on ${host}.` : 'They wait until there is an overseer.'}`,
        `副本和 Collection 的变更都排在这些消息之后。${isActive ? `请查看 ${host} 上的 Solr 日志。` : '选出 Overseer 后才会处理。'}`,
      ),
      since: null,
      command: null,
      path: queues[stats.findIndex((stat) => (stat?.numChildren ?? 0) > 0)]!,
      isBrief: true,
    });
  return findings;
}

async function collectionFindings(
  reader: LensReader,
  root: string,
  collections: readonly Collection[],
  toChange: Preconditions,
): Promise<Finding[]> {
  const named = collections.filter(({ config }) => config !== null && isName(config));
  const sets = await reader.stats(named.map(({ config }) => joinPath(root, `configs/${config}`)));
  const orphans = named.filter((_, index) => (sets[index] ?? null) === null);
  return [
    ...firstFindings(
      orphans.map(({ name, config, path }): Finding => ({
        kind: `config ${name}`,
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
      })),
      findingsMax,
    ),
    ...collections
      .filter((one) => one.bytes > stateBytesMax)
      .map((one): Finding => ({
        kind: `size ${one.name}`,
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
      })),
  ];
}

function tablesOf(shards: readonly Leadership[]): Report['tables'] {
  const sorted = [...shards].sort(
    (left, right) => Number(right.leader === null) - Number(left.leader === null),
  );
  return [
    {
      name: 'shards',
      label: say('Shards', '分片'),
      columns: [say('Shard', '分片'), say('Leader', 'Leader'), say('Replicas up', '在线副本')],
      total: shards.length,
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

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const nodes = await reader.children(joinPath(root, 'live_nodes'));
  const [elect = null, leader = null] = await reader.znodes([
    joinPath(root, 'overseer_elect'),
    joinPath(root, 'overseer_elect/leader'),
  ]);
  const [queue = null] = await reader.stats([joinPath(root, 'overseer/queue')]);
  const isBare = elect === null || (elect.stat.numChildren === 0 && queue === null);
  if (nodes === null || (isBare && !nodes.some((name) => name.includes('_')))) return null;
  const collections = await readCollections(reader, root, new Set(nodes));
  const api = apiOf(collections);
  const [all = null] = await reader.stats([joinPath(root, 'collections')]);
  const entries = collections.flatMap(({ shards }) =>
    shards.flatMap((shard) => shard.replicas.map((replica) => ({ shard, replica }))),
  );
  const shards = await readLeaders(
    reader,
    root,
    collections.flatMap((one) => one.shards),
  );
  const leaderless = shards.filter((one) => one.leader === null);
  const noLeader = new Set(leaderless.map(({ shard }) => shard));
  const explained = await Promise.all(
    leaderless.slice(0, findingsMax + 1).map((one) => leaderlessFinding(reader, root, one, api)),
  );
  const overseer = await overseerOf(reader, leader, nodes);
  const toChange = { 'a node is live': nodes.length > 0, 'an overseer is active': overseer.isActive };
  const holders = await readHolders(reader, joinPath(root, 'live_nodes'), nodes);
  const announced = holders.map(({ name, path }) => ({ name: hostOf(name), address: hostOf(name), path }));
  return {
    title: root,
    facts: [
      {
        name: 'nodes',
        label: say('Live nodes', '在线实例'),
        value: String(nodes.length),
        path: joinPath(root, 'live_nodes'),
      },
      {
        name: 'overseer',
        label: say('Overseer', 'Overseer'),
        value: overseer.isActive ? shorten(hostOf(overseer.node ?? '?')) : say('none', '无'),
        path: joinPath(root, 'overseer_elect'),
      },
      {
        name: 'collections',
        label: say('Collections', 'Collection'),
        value: figure(all?.numChildren ?? 0),
        path: joinPath(root, 'collections'),
      },
      {
        name: 'leaderless',
        label: say('Shards without a leader', '无 Leader 的分片'),
        value: String(noLeader.size),
      },
    ],
    findings: [
      ...firstFindings(explained, findingsMax, leaderless.length),
      ...firstFindings(nodeFindings(root, entries), findingsMax),
      // A replica cannot recover before its shard has a leader.
      ...firstFindings(replicaFindings(entries.filter(({ shard }) => !noLeader.has(shard))), findingsMax),
      ...(await overseerFindings(reader, root, overseer)),
      ...persistentFindings(say('A node', '有 Solr 实例'), holders),
      ...loopbackFindings(announced, 'SOLR_HOST'),
      ...(await collectionFindings(reader, root, collections, toChange)),
      ...(await linkFindings(reader, root, collections)),
    ],
    tables: tablesOf(shards),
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
  readsMax: 20_000,
  report,
};
