import { joinPath } from '@/lib/protocol/path';
import { joinSentences, figure, shorten } from '../phrases';
import { say, type Finding, type LensReader, type LocalizedText, type Znode } from '../lens';
import { derivedFrom } from '../listing';
import { holderOf, lockFindings } from '../references';
import { withSubject } from '../subjects';
import { fieldsIn, textOf } from '../values';
import { hostOf } from './nodes';

/** The elected node that applies all changes to collections, and its queues (Overseer.java). */

const queueMax = 1_000;

export interface Overseer {
  readonly znode: Znode | null;
  readonly node: string | null;
  readonly isActive: boolean;
}

/** Returns null if its znode or the live nodes are unread. */
export async function readOverseer(
  reader: LensReader,
  root: string,
  live: ReadonlySet<string> | null,
): Promise<Overseer | null> {
  const [znode] = await reader.someZnodes([joinPath(root, 'overseer_elect/leader')]);
  if (znode === undefined) return null;
  // The id of a leader begins with its session: `93064219964014594-10.0.0.1:8983_solr-n_0000000001`.
  const node = /^-?\d+-(.+)-n_\d+$/.exec(textOf((await fieldsIn(reader, znode))['id']) ?? '')?.[1] ?? null;
  const isHeld = znode !== null && znode.stat.ephemeralOwner !== 0n;
  if (!isHeld || node === null) return { znode, node, isActive: isHeld };
  return live && { znode, node, isActive: live.has(node) };
}

function electionFindings(reader: LensReader, root: string, { znode, node, isActive }: Overseer): Finding[] {
  const host = shorten(hostOf(node ?? '?'));
  const findings = lockFindings(reader, say('The overseer', 'Overseer'), znode && holderOf(host, znode));
  if (!isActive && findings.length === 0)
    findings.push({
      kind: 'overseer',
      isDown: true,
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
  return derivedFrom([joinPath(root, 'overseer_elect/leader'), joinPath(root, 'live_nodes')], findings);
}

function queueAdvice({ node, isActive }: Overseer): LocalizedText {
  if (!isActive) return say('They wait until there is an overseer.', '选出 Overseer 后才会处理。');
  const host = shorten(hostOf(node ?? '?'));
  return say(`Read the Solr log on ${host}.`, `请查看 ${host} 上的 Solr 日志。`);
}

async function queueFindings(
  reader: LensReader,
  root: string,
  overseer: Overseer | null,
): Promise<Finding[]> {
  const queues = ['queue', 'queue-work', 'collection-queue-work'].map((name) =>
    joinPath(root, `overseer/${name}`),
  );
  const stats = await reader.someStats(queues);
  const waiting = stats.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
  if (waiting <= queueMax) return [];
  return [
    {
      kind: 'queue',
      tone: 'danger',
      is: say(
        `${figure(waiting).en} messages are waiting for Solr’s overseer`,
        `${figure(waiting).zh} 条消息等待 Solr 的 Overseer 处理`,
      ),
      next: joinSentences(
        say(
          'Changes to replicas and collections are queued behind them.',
          '副本和 Collection 的变更都排在这些消息之后。',
        ),
        overseer && queueAdvice(overseer),
      ),
      since: null,
      command: null,
      path: queues[stats.findIndex((stat) => (stat?.numChildren ?? 0) > 0)]!,
      from: queues,
      isBrief: true,
    },
  ];
}

export async function overseerFindings(
  reader: LensReader,
  root: string,
  overseer: Overseer | null,
): Promise<Finding[]> {
  return withSubject({ name: 'overseer' }, [
    ...(overseer === null ? [] : electionFindings(reader, root, overseer)),
    ...(await queueFindings(reader, root, overseer)),
  ]);
}
