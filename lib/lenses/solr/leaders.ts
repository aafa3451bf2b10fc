import { joinPath } from '@/lib/protocol/path';
import { destructive } from '../command';
import { say, type Finding, type LensReader, type LocalizedText, type Znode } from '../lens';
import { joinSentences, listSome, shorten } from '../phrases';
import { readEach } from '../lists';
import { firstFindings } from '../references';
import { ifRead } from '../unread';
import { fieldsIn, textOf } from '../values';
import { mayLead, type Collection, type Replica, type Shard } from './collections';
import { curl, hostOf, sameZooKeeper } from './nodes';
import { collectionSubject } from './subjects';

/**
 * A shard's leader is recorded twice: it holds an ephemeral znode, and the collection's state marks it. Solr needs both
 * to name the same live, active replica (ZkController.getLeader, ZkStateReader.getLeader).
 */

/** For one collection. */
const shardFindingsMax = 5;
/** The election of a shard costs further reads. */
const electionsReadMax = 20;

export interface Leadership {
  readonly shard: Shard;
  readonly leader: Replica | null;
  /** Why the replica that holds the leader's znode does not count. Null if it does, or if nobody holds it. */
  readonly conflict: LocalizedText | null;
  readonly znode: Znode | null;
}

const isUp = ({ isLive, state }: Replica): boolean => isLive && state === 'active';

function conflictOf(
  name: string,
  znode: Znode,
  holder: Replica | undefined,
  marked: Replica | undefined,
): LocalizedText | null {
  const holds = (en: string, zh: string) =>
    say(`${name} holds the leader’s znode, but ${en}`, `${name} 持有记录 Leader 的节点，但${zh}`);
  if (znode.stat.ephemeralOwner === 0n)
    return say(`the leader’s znode of ${name} is persistent`, `${name} 的 Leader 记录是持久节点`);
  if (holder === undefined) return holds('is not a replica of the shard', '不是此分片的副本');
  if (!holder.isLive) return holds('its node is not live', '所在实例已离线');
  if (!isUp(holder))
    return holds(`is in the state “${shorten(holder.state)}”`, `状态为“${shorten(holder.state)}”`);
  if (holder.isLeader) return null;
  return marked === undefined
    ? holds('state.json marks no leader', ' state.json 未标记 Leader')
    : holds(`state.json marks ${shorten(marked.core)}`, ` state.json 标记的是 ${shorten(marked.core)}`);
}

async function leadershipOf(
  reader: LensReader,
  path: string,
  shard: Shard,
  own: Znode | null,
): Promise<Leadership> {
  // Before Solr 5.5, the shard's folder itself is the leader's znode.
  const [folder = null] = own === null ? await reader.stats([path]) : [];
  const [znode = null] = (folder?.ephemeralOwner ?? 0n) === 0n ? [own] : await reader.znodes([path]);
  const marked = shard.replicas.find(({ isLeader }) => isLeader);
  const fields = await fieldsIn(reader, znode);
  const [id, core, node] = ['core_node_name', 'core', 'node_name'].map((name) => textOf(fields[name]));
  const named = core ?? id ?? node ?? null;
  if (znode === null || named === null) {
    const isUnknown = znode !== null || folder === null;
    return {
      shard,
      znode,
      conflict: null,
      leader: isUnknown && marked !== undefined && isUp(marked) ? marked : null,
    };
  }
  const holder = shard.replicas.find((one) =>
    id ? one.name === id : core ? one.core === core : one.node === node,
  );
  const conflict = conflictOf(shorten(named), znode, holder, marked);
  return { shard, znode, conflict, leader: conflict === null ? holder! : null };
}

const leaderFolder = (root: string, { collection, name }: Shard): string =>
  joinPath(root, `collections/${collection}/leaders/${name}`);

/** Leaves out the shards whose leader's znode is unread. */
export async function readLeaders(
  reader: LensReader,
  root: string,
  shards: readonly Shard[],
): Promise<Leadership[]> {
  const znodes = await reader.someZnodes(
    shards.map((shard) => joinPath(leaderFolder(root, shard), 'leader')),
  );
  return readEach(reader, [...shards.entries()], async ([index, shard]) => {
    const own = znodes[index];
    return own === undefined ? null : leadershipOf(reader, leaderFolder(root, shard), shard, own);
  });
}

/** Returns the znodes that decide whether a shard has a leader. */
export const leaderSources = (root: string, shard: Shard): string[] => [
  ...shard.from,
  leaderFolder(root, shard),
  joinPath(root, 'live_nodes'),
];

type Advice = Pick<Finding, 'next' | 'command'> & { readonly reason: LocalizedText | null };
const plain = (next: LocalizedText, reason: LocalizedText | null = null): Advice => ({
  next,
  reason,
  command: null,
});

/** FORCELEADER only raises the terms of live replicas, which lets one that waits in the election win (ForceLeader.java). */
function outdatedAdvice(shard: Shard, start: LocalizedText, hasCandidate: boolean, api: string): Advice {
  const isMarked = shard.replicas.some(({ isLeader, state }) => isLeader && state === 'active');
  const query = `collection=${encodeURIComponent(shard.collection)}&shard=${encodeURIComponent(shard.name)}`;
  return {
    reason: say('no running replica has the newest data', '运行中的副本都没有最新数据'),
    next: joinSentences(
      start,
      say(
        'After leaderVoteWait (3 minutes by default), a replica with older data may take the lead, which loses the newer documents. Force an election only if none does and the newest data is permanently lost:',
        '超过 leaderVoteWait（默认 3 分钟）后，数据较旧的副本可能成为 Leader，较新的文档随之丢失。只有始终无副本接任，且确定最新数据无法找回，才强制选举：',
      ),
    ),
    command: destructive(
      curl(`${api}/admin/collections?action=FORCELEADER&${query}`),
      say('Documents that the new leader does not have are lost.', '新 Leader 上没有的文档会丢失。'),
      { 'no active replica is marked as leader': !isMarked, 'a replica waits in the election': hasCandidate },
    ),
  };
}

async function adviceFor(
  reader: LensReader,
  root: string,
  { shard, conflict, znode }: Leadership,
  api: string,
  readsElection: boolean,
): Promise<Advice> {
  const { replicas } = shard;
  const readLogs = say('Read the Solr logs of the shard’s nodes.', '请查看此分片所在各实例的 Solr 日志。');
  if (conflict !== null) {
    const remove = say(
      'No replica can replace that znode. Delete it, so that they can elect a leader.',
      '副本都无法替换该节点。请删除节点，以便重新选举 Leader。',
    );
    return plain(znode?.stat.ephemeralOwner === 0n ? remove : readLogs, conflict);
  }
  if (!replicas.some((one) => one.mayLead))
    return plain(
      say(
        'Add an NRT or TLOG replica, or restore the shard from a backup.',
        '请添加 NRT 或 TLOG 副本，或从备份恢复分片。',
      ),
      replicas.length === 0
        ? say('it has no replica', '分片没有副本')
        : say('it has only PULL replicas', '分片只有 PULL 副本'),
    );
  const hosts = [...new Set(replicas.filter(({ isLive }) => !isLive).map(({ node }) => hostOf(node)))];
  const down = listSome(hosts);
  const start =
    hosts.length === 0
      ? readLogs
      : joinSentences(say(`Start Solr on ${down.en}.`, `请在 ${down.zh} 上启动 Solr。`), sameZooKeeper);
  if (!readsElection || !replicas.some((one) => one.isLive && one.mayLead)) return plain(start);
  return ifRead(() => electionAdvice(reader, root, shard, start, api), plain(start));
}

async function electionAdvice(
  reader: LensReader,
  root: string,
  shard: Shard,
  start: LocalizedText,
  api: string,
): Promise<Advice> {
  const { collection, name } = shard;
  const [election = null] = await reader.stats([
    joinPath(root, `collections/${collection}/leader_elect/${name}/election`),
  ]);
  const hasCandidate = (election?.numChildren ?? 0) > 0;
  if ((await mayLead(reader, root, shard)).length === 0)
    return outdatedAdvice(shard, start, hasCandidate, api);
  const state = hasCandidate
    ? say(
        'An election is under way, and can take leaderVoteWait (3 minutes by default).',
        '正在选举，耗时可能达到 leaderVoteWait（默认 3 分钟）。',
      )
    : say('No replica is taking part in its election.', '没有副本参与此分片的选举。');
  return plain(joinSentences(state, start));
}

function leaderlessFinding(
  root: string,
  { shard, znode }: Leadership,
  { reason, next, command }: Advice,
): Finding {
  const collection = shorten(shard.collection);
  const name = shorten(shard.name);
  return {
    kind: `leader ${shard.collection}/${shard.name}`,
    subject: collectionSubject(root, shard.collection),
    tone: 'danger',
    is: say(
      `Collection ${collection} has no leader for ${name}${reason === null ? '' : `: ${reason.en}`}`,
      `Collection ${collection} 的分片 ${name} 没有 Leader${reason === null ? '' : `：${reason.zh}`}`,
    ),
    next,
    since: null,
    command,
    path: znode?.path ?? shard.path,
    from: leaderSources(root, shard),
    isBrief: true,
  };
}

export async function leaderlessFindings(
  reader: LensReader,
  root: string,
  collections: readonly Collection[],
  leaderless: readonly Leadership[],
  api: string,
): Promise<Finding[]> {
  const byCollection = Map.groupBy(leaderless, ({ shard }) => shard.collection);
  const shown = [...byCollection.values()].flatMap((own) => own.slice(0, shardFindingsMax + 1));
  const explained = new Set(shown.slice(0, electionsReadMax));
  const lists = await readEach(reader, collections, async ({ name, shards }) => {
    const own = byCollection.get(name) ?? [];
    // A replica that is up still answers queries.
    const isDown = own.length === shards.length && !shards.some(({ replicas }) => replicas.some(isUp));
    const findings = await Promise.all(
      own.slice(0, shardFindingsMax + 1).map(async (one) => ({
        ...leaderlessFinding(root, one, await adviceFor(reader, root, one, api, explained.has(one))),
        isDown,
        affected: own.length,
      })),
    );
    return firstFindings(findings, shardFindingsMax, own.length);
  });
  return lists.flat();
}
