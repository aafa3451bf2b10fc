import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, shell, namesBelow } from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report, type Warning } from '../lens';
import { fieldsIn, isName, textOf } from '../values';
import { bytes, counted, listSome, figure, shorten } from '../phrases';
import {
  hasLeader,
  mayLead,
  readCollections,
  type Collection,
  type Replica,
  type Shard,
} from './collections';

/** Based on ZkStateReader.java and ShardTerms.java. As in Solr, a replica is up only if its node is in `live_nodes`. */

const queueMax = 1_000;
/** By default, ZooKeeper rejects values above about a megabyte. */
const stateBytesMax = 900_000;
const findingsMax = 5;

/** Extracts the host from a node name such as `10.0.0.1:8983_solr`. */
const hostOf = (node: string): string => node.replace(/_[^_]*$/, '');

/** No start command is suggested: only the node's own settings have the correct ZooKeeper address (SOLR-13396). */
const sameZooKeeper = say(
  'Start it with the same ZooKeeper and chroot as before (-z or ZK_HOST). With any other, Solr before 9.3 deletes the node’s indexes.',
  '启动时请使用与之前相同的 ZooKeeper 和 chroot（-z 或 ZK_HOST）。否则，9.3 之前的 Solr 会删除该节点的索引。',
);

const curl = (url: string): string => shell`curl ${url}`;

function apiOf(collections: readonly Collection[]): string {
  const replicas = collections.flatMap(({ shards }) => shards.flatMap((shard) => shard.replicas));
  const url = replicas.find(({ isLive, url: at }) => isLive && at !== '')?.url;
  return url ?? 'http://HOST:8983/solr';
}

async function leaderless(
  reader: LensReader,
  root: string,
  shard: Shard,
  api: string,
): Promise<Finding | null> {
  if (shard.replicas.length === 0 || (await hasLeader(reader, root, shard))) return null;
  const eligible = await mayLead(reader, root, shard);
  const live = shard.replicas.filter(({ isLive }) => isLive);
  const hosts = [...new Set(shard.replicas.filter(({ isLive }) => !isLive).map(({ node }) => hostOf(node)))];
  const down =
    hosts.length > 0 ? listSome(hosts) : say('the node of the last leader', '最后的 Leader 所在节点');
  const name = shorten(`${shard.collection}/${shard.name}`);
  const force = curl(
    `${api}/admin/collections?action=FORCELEADER&collection=${encodeURIComponent(shard.collection)}&shard=${encodeURIComponent(shard.name)}`,
  );
  const isStuck = live.length > 0 && eligible.length === 0;
  // Per-replica states still mark a killed replica as the leader.
  const refusal = shard.replicas.some(({ isLeader, state }) => isLeader && state === 'active')
    ? say(
        ' (Solr refuses this while the dead replica is still marked as leader)',
        '（只要已停止的副本仍被标记为 Leader，Solr 就会拒绝此命令）',
      )
    : say('', '');
  return {
    kind: `leader ${shard.collection}/${shard.name}`,
    tone: 'danger',
    is: isStuck
      ? say(
          `The shard ${name} has no leader: no running replica has the newest data`,
          `分片 ${name} 没有 Leader：正在运行的副本都没有最新数据`,
        )
      : say(`The shard ${name} has no leader`, `分片 ${name} 没有 Leader`),
    next: isStuck
      ? say(
          `Start Solr on ${down.en} now. ${sameZooKeeper.en} After leaderVoteWait (3 minutes by default), a replica with older data may take the lead, which loses the newer documents. Force an election only if none does and the node is permanently lost${refusal.en}:`,
          `请立即在 ${down.zh} 上启动 Solr。${sameZooKeeper.zh}超过 leaderVoteWait（默认 3 分钟）后，数据较旧的副本可能成为 Leader，其缺少的文档将会丢失。仅当没有副本接任且该节点永久丢失时，才强制选举${refusal.zh}：`,
        )
      : live.length === 0
        ? say(
            `Start Solr on ${down.en}. ${sameZooKeeper.en}`,
            `请在 ${down.zh} 上启动 Solr。${sameZooKeeper.zh}`,
          )
        : say(
            'Solr elects one within leaderVoteWait (3 minutes by default). If it does not, read the logs of its nodes, and then try this:',
            'Solr 会在 leaderVoteWait（默认 3 分钟）内选举。如果没有，请查看各节点的日志，然后尝试：',
          ),
    since: null,
    command:
      live.length === 0
        ? null
        : destructive(
            force,
            say('Documents that the new leader does not have are lost.', '新 Leader 缺少的文档将会丢失。'),
          ),
    path: joinPath(root, `collections/${shard.collection}/leaders`),
    isBrief: true,
  };
}

interface ShardReplica {
  readonly shard: Shard;
  readonly replica: Replica;
}

function nodeFindings(root: string, entries: readonly ShardReplica[]): Finding[] {
  const down = new Map<string, number>();
  for (const { replica } of entries)
    if (!replica.isLive && replica.node !== '') down.set(replica.node, (down.get(replica.node) ?? 0) + 1);
  return [...down].slice(0, findingsMax).map(([node, replicas]): Finding => ({
    kind: `node ${node}`,
    tone: 'warn',
    is: say(
      `The node ${shorten(hostOf(node))} is not live. It has ${counted(replicas, 'replica')}`,
      `节点 ${shorten(hostOf(node))} 不在线。它有 ${figure(replicas).zh} 个副本`,
    ),
    next: say(
      `Check that Solr is running there and can reach ZooKeeper. ${sameZooKeeper.en}`,
      `请检查那里的 Solr 是否在运行，以及能否连接 ZooKeeper。${sameZooKeeper.zh}`,
    ),
    since: null,
    command: null,
    path: joinPath(root, 'live_nodes'),
    isBrief: true,
  }));
}

function replicaFindings(entries: readonly ShardReplica[]): Finding[] {
  const unhealthy = entries.filter(({ replica }) => replica.isLive && replica.state !== 'active');
  return unhealthy.slice(0, findingsMax).map(({ shard, replica }): Finding => {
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
        ? say('It is fetching the missing data from the leader.', '它正在从 Leader 复制缺少的数据。')
        : say(
            'Read the Solr log there. To make it copy from the leader again:',
            '请查看那里的 Solr 日志。此命令让它重新从 Leader 复制：',
          ),
      since: null,
      command: isRecovering
        ? null
        : destructive(
            curl(`${url}/admin/cores?action=REQUESTRECOVERY&core=${encodeURIComponent(core)}`),
            say(
              'The leader’s index can replace this one. Documents that only this replica has are lost.',
              'Leader 的索引可能会替换此索引。只有此副本才有的文档将会丢失。',
            ),
          ),
      path: shard.path,
      isBrief: true,
    };
  });
}

async function overseerFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const queues = ['queue', 'queue-work', 'collection-queue-work'].map((name) =>
    joinPath(root, `overseer/${name}`),
  );
  const [leader = null, ...stats] = await reader.stats([joinPath(root, 'overseer_elect/leader'), ...queues]);
  const waiting = stats.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
  const findings: Finding[] = [];
  if (leader === null)
    findings.push({
      kind: 'overseer',
      tone: 'warn',
      is: say('Solr has no overseer, so collections cannot be changed', 'Solr 没有 overseer，无法更改集合'),
      next: say(
        'Check that Solr is running, and read the logs of its nodes.',
        '请检查 Solr 是否运行，并查看各节点的日志。',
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
        `${figure(waiting).zh} 条消息在等待 Solr 的 overseer`,
      ),
      next: say(
        'Changes to replicas and collections are queued behind them. Restart the overseer’s node, so that another one takes over.',
        '副本和集合的更改在其后等待。请重启 overseer 所在节点，其他节点会接管。',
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
): Promise<Finding[]> {
  const named = collections.filter(({ config }) => config !== null && isName(config));
  const sets = await reader.stats(named.map(({ config }) => joinPath(root, `configs/${config}`)));
  const orphans = named.filter((_, index) => (sets[index] ?? null) === null);
  return [
    ...orphans.slice(0, findingsMax).map(({ name, config, path }): Finding => ({
      kind: `config ${name}`,
      tone: 'warn',
      is: say(
        `The config set ${shorten(config!)} of ${shorten(name)} is missing`,
        `${shorten(name)} 的配置集 ${shorten(config!)} 不存在`,
      ),
      next: say('Its cores cannot start again. Upload it:', '其 core 无法再次启动。请上传它：'),
      since: null,
      command: harmless(
        shell`bin/solr zk upconfig -n ${config!} -d FOLDER -z ${`HOST:PORT${root === '/' ? '' : root}`}`,
      ),
      path,
    })),
    ...collections
      .filter((one) => one.bytes > stateBytesMax)
      .map((one): Finding => ({
        kind: `size ${one.name}`,
        tone: 'warn',
        is: say(
          `The state of ${shorten(one.name)} is ${bytes(one.bytes)}`,
          `${shorten(one.name)} 的状态有 ${bytes(one.bytes)}`,
        ),
        next: say(
          'Above jute.maxbuffer, Solr cannot change the collection. Use fewer shards, or per-replica states:',
          '超过 jute.maxbuffer 后，Solr 无法更改该集合。请减少分片，或使用 per-replica states：',
        ),
        since: null,
        command: harmless(
          curl(
            `http://HOST:8983/solr/admin/collections?action=MODIFYCOLLECTION&collection=${encodeURIComponent(one.name)}&perReplicaState=true`,
          ),
        ),
        path: one.path,
      })),
  ];
}

function tablesOf(
  collections: readonly Collection[],
  leaderlessShards: ReadonlySet<Shard>,
): Report['tables'] {
  const shards = collections.flatMap((collection) => collection.shards);
  const sorted = [...shards].sort(
    (left, right) => Number(leaderlessShards.has(right)) - Number(leaderlessShards.has(left)),
  );
  return [
    {
      name: 'shards',
      label: say('Shards', '分片'),
      columns: [say('Shard', '分片'), say('Leader', 'Leader'), say('Replicas up', '在线副本')],
      total: shards.length,
      rows: sorted.slice(0, 200).map((shard): Cell[] => {
        const leader = shard.replicas.find(({ isLeader, isLive }) => isLeader && isLive);
        const up = shard.replicas.filter(({ isLive, state }) => isLive && state === 'active').length;
        return [
          { text: `${shard.collection}/${shard.name}`, path: shard.path },
          leaderlessShards.has(shard)
            ? { text: say('none', '无'), tone: 'danger' }
            : { text: leader === undefined ? '' : hostOf(leader.node) },
          { text: `${up} / ${shard.replicas.length}`, tone: up < shard.replicas.length ? 'warn' : undefined },
        ];
      }),
    },
  ];
}

function warningsOf(root: string, api: string): Warning[] {
  const at = (path: string) => joinPath(root, path);
  const deleteCollection = (name: string) =>
    destructive(
      curl(`${api}/admin/collections?action=DELETE&name=${name}`),
      say('It deletes all documents of the collection.', '它会删除该集合的所有文档。'),
    );
  return [
    {
      at: at('live_nodes/*'),
      tone: 'danger',
      text: say(
        'Without this znode, Solr treats the node as dead and moves its leaders. The node does not register again until it restarts. To stop it, run on its host:',
        '没有此 znode，Solr 会认为该节点已下线并移走其 Leader。该节点重启前不会再次注册。要停止它，请在那里执行：',
      ),
      command: harmless('bin/solr stop -p PORT'),
    },
    {
      at: at('collections/**'),
      tone: 'danger',
      text: say(
        'Solr keeps its collections here. Delete one with:',
        'Solr 在此保存集合。请用以下命令删除集合：',
      ),
      command: deleteCollection('COLLECTION'),
      commandAt: (path) => deleteCollection(namesBelow(at('collections'), path)[0] ?? 'COLLECTION'),
    },
    {
      at: at('configs/**'),
      tone: 'warn',
      text: say('Collections use this config set after they are reloaded:', '集合重新加载后会使用此配置集：'),
      command: harmless(curl(`${api}/admin/collections?action=RELOAD&name=COLLECTION`)),
    },
    ...['overseer/**', 'overseer_elect/**', 'security.json', 'aliases.json', 'clusterprops.json'].map(
      (path): Warning => ({
        at: at(path),
        tone: 'danger',
        text: say('All Solr nodes use this znode.', 'Solr 的所有节点都使用此 znode。'),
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
  const noLeader = new Map<Shard, Finding>();
  for (const shard of collections.flatMap(({ shards }) => shards)) {
    const finding = await leaderless(reader, root, shard, api);
    if (finding !== null) noLeader.set(shard, finding);
  }
  // The id of a leader begins with its session: `93064219964014594-10.0.0.1:8983_solr-n_0000000001`.
  const overseer = /^-?\d+-(.+)-n_\d+$/.exec(textOf((await fieldsIn(reader, leader))['id']) ?? '')?.[1];
  return {
    title: root,
    facts: [
      {
        name: 'nodes',
        label: say('Live nodes', '在线节点'),
        value: String(nodes.length),
        path: joinPath(root, 'live_nodes'),
      },
      {
        name: 'overseer',
        label: say('Overseer', 'Overseer'),
        value: overseer === undefined ? say('none', '无') : shorten(hostOf(overseer)),
        path: joinPath(root, 'overseer_elect'),
      },
      {
        name: 'collections',
        label: say('Collections', '集合'),
        value: figure(all?.numChildren ?? 0),
        path: joinPath(root, 'collections'),
      },
      {
        name: 'leaderless',
        label: say('Shards without a leader', '没有 Leader 的分片'),
        value: String(noLeader.size),
      },
    ],
    findings: [
      ...[...noLeader.values()].slice(0, findingsMax),
      ...nodeFindings(root, entries),
      // A replica cannot recover before its shard has a leader.
      ...replicaFindings(entries.filter(({ shard }) => !noLeader.has(shard))),
      ...(await overseerFindings(reader, root)),
      ...(await collectionFindings(reader, root, collections)),
    ],
    tables: tablesOf(collections, new Set(noLeader.keys())),
    warnings: warningsOf(root, api),
  };
}

export const solr: Lens = {
  system: 'solr',
  name: 'Solr',
  rootAt: (path, names) =>
    names.includes('live_nodes') && (names.includes('collections') || names.includes('overseer_elect'))
      ? path
      : null,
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
  secrets: { places: ['security.json'], signs: ['live_nodes', 'collections', 'overseer_elect'] },
  report,
};
