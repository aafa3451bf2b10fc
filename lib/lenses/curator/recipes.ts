import { nextSequence } from '@/lib/base/sequence-numbers';
import { joinPath } from '@/lib/protocol/path';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { backlogListMax, backlogNames } from '../lists';
import { createdAt, utf8Text } from '../values';
import { counted, figure, shorten } from '../phrases';
import { holderOf, lockFindings, persistentFindings, readElection } from '../references';

/** A LeaderLatch and a DistributedQueue. Locks have a page of their own. */

const latchName = /^(?:_c_[0-9a-f-]{32,36}-)?latch-(\d{10})$/i;
const queueName = /^queue-(?:.*-)?\d{10}$/;
export const isLatch = (names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => latchName.test(name));
export const isQueue = (names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => queueName.test(name));

/** An item that waits this long has no consumer, or its consumer failed. */
const stuckMs = 3_600_000;

export async function latchReport(
  reader: LensReader,
  root: string,
  names: readonly string[],
): Promise<Report | null> {
  const znodes = await readElection(reader, root);
  const [leader] = znodes;
  if (leader === undefined) return null;
  const holders = znodes.map((znode) => holderOf(utf8Text(znode), znode));
  const isHeld = leader.stat.ephemeralOwner !== 0n;
  const findings: Finding[] = isHeld
    ? [
        ...lockFindings(reader, say('The leader', 'Leader'), holders[0]!),
        ...persistentFindings(say('A participant', '有参与者'), holders),
      ]
    : [
        {
          kind: 'ownerless',
          tone: 'warn',
          is: say(
            `No leader can be elected at ${root}: the first participant has no session`,
            `${root} 无法选出 Leader：排在首位的参与者没有会话`,
          ),
          next: say(
            'It was created by hand or restored. Delete it.',
            '这个节点是手动创建或恢复出来的，请删除。',
          ),
          since: createdAt(leader.stat),
          command: null,
          path: leader.path,
        },
      ];
  return {
    title: root,
    facts: [
      {
        name: 'leader',
        label: say('Leader', 'Leader'),
        value: isHeld ? shorten(utf8Text(leader)) || '?' : say('none', '无'),
        path: leader.path,
        from: [],
      },
      {
        name: 'participants',
        label: say('Participants', '参与者'),
        value: figure(names.length),
        path: root,
        from: [],
      },
    ],
    findings,
    tables: [
      {
        name: 'participants',
        label: say('Participants', '参与者'),
        columns: [say('Participant', '参与者'), say('State', '状态'), say('Since', '加入时间')],
        total: names.length,
        rows: znodes
          .slice(0, 200)
          .map((znode, index): Cell[] => [
            { text: shorten(utf8Text(znode)) || '?', path: znode.path, session: znode.stat.ephemeralOwner },
            index === 0 && isHeld
              ? { text: say('leads', 'Leader'), tone: 'good' }
              : { text: say('waits', '等待中') },
            { text: '', at: createdAt(znode.stat) },
          ]),
      },
    ],
    warnings: [
      {
        at: leader.path,
        tone: 'danger',
        text: say(
          'This participant is the leader. Without its znode, another one takes over while this one may still be working.',
          '此参与者是 Leader。一旦缺少此节点，其他参与者会接任，而原 Leader 可能仍在工作。',
        ),
        command: null,
      },
    ],
  };
}

const itemPath = (root: string, number: number): string =>
  joinPath(root, `queue-${String(number).padStart(10, '0')}`);

export async function isLongQueue(reader: LensReader, root: string): Promise<boolean> {
  const [stat] = await reader.someStats([root]);
  if (!stat || stat.numChildren <= backlogListMax) return false;
  const [newest] = await reader.someStats([itemPath(root, nextSequence(stat) - 1)]);
  return Boolean(newest);
}

export async function queueReport(reader: LensReader, root: string): Promise<Report | null> {
  const names = await backlogNames(reader, root);
  const [stat = null] = await reader.stats([root]);
  if (stat === null) return null;
  // Consumers take items in order, so the count identifies the first item of a list that is too long to read.
  const first =
    names?.[0] === undefined
      ? itemPath(root, nextSequence(stat) - stat.numChildren)
      : joinPath(root, names[0]);
  const [oldest = null] = await reader.someStats([first]);
  const since = oldest === null ? null : createdAt(oldest);
  const isLate = since !== null && reader.now - since >= stuckMs;
  return {
    title: root,
    facts: [
      { name: 'items', label: say('Items', '元素'), value: figure(stat.numChildren), path: root, from: [] },
    ],
    findings: isLate
      ? [
          {
            kind: 'queue',
            tone: 'note',
            is: say(
              `${counted(stat.numChildren, 'item is waiting', 'items are waiting')} in the queue ${root}`,
              `队列 ${root} 积压了 ${figure(stat.numChildren).zh} 个元素`,
            ),
            next: say('Check that its consumers are running.', '请检查队列的消费者是否在运行。'),
            since,
            command: null,
            path: root,
          },
        ]
      : [],
    tables: [],
    warnings: [
      {
        at: `${root}/**`,
        tone: 'warn',
        text: say(
          'These items have not been processed yet. Deleting them loses them.',
          '这些元素还没有处理，删除后就会丢失。',
        ),
        command: null,
      },
    ],
  };
}
