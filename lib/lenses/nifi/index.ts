import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import {
  say,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type SkippedCheck,
  type Znode,
} from '../lens';
import { countFacts, derivedFrom, exactly, readListing } from '../listing';
import { ifRead } from '../unread';
import { utf8Text } from '../values';
import { shorten } from '../phrases';
import { addressFindings, holderOf, lockFindings, persistentFindings, readElection } from '../references';
import { withSubject } from '../subjects';
import { componentTable, readComponents, sizeFindings } from './components';

/** NiFi's leaders (CuratorLeaderElectionManager.java). */

const roles = ['Cluster Coordinator', 'Primary Node'] as const;

interface Election {
  readonly role: string;
  readonly path: string;
  /** Null if the election does not exist, and undefined if it was not read. */
  readonly stat: Stat | null | undefined;
  /** The participants that were read, the leader first. Undefined if the leader is unknown. */
  readonly znodes: readonly Znode[] | undefined;
}

async function electionOf(reader: LensReader, root: string, role: string): Promise<Election> {
  const path = joinPath(root, `leaders/${role}`);
  const [stat] = await reader.someStats([path]);
  if (!stat) return { role, path, stat, znodes: stat === null ? [] : undefined };
  return { role, path, stat, znodes: await ifRead(() => readElection(reader, path), undefined) };
}

/** Returns null if that is unknown. */
function hasRunningNode(elections: readonly Election[]): boolean | null {
  if (elections.some(({ znodes }) => znodes?.some(({ stat }) => stat.ephemeralOwner !== 0n))) return true;
  return elections.every(({ stat, znodes }) => znodes?.length === (stat?.numChildren ?? 0)) ? false : null;
}

function participantFindings(reader: LensReader, elections: readonly Election[]): Finding[] {
  const holders = elections.map(({ znodes = [] }) => znodes.map((znode) => holderOf(utf8Text(znode), znode)));
  // Each node takes part in the coordinator's election once, with its address as the value.
  const nodes = holders[0]!
    .filter(({ session }) => session !== 0n)
    .map((one) => ({ ...one, address: one.name }));
  return [
    ...roles.flatMap((role, index) =>
      withSubject({ name: role }, lockFindings(reader, say(`The ${role}`, role), holders[index]![0] ?? null)),
    ),
    ...persistentFindings(
      say('A node', '有 NiFi 实例'),
      holders.flatMap((own) => own.slice(1)),
    ),
    ...addressFindings(nodes, 'nifi.cluster.node.address'),
  ];
}

function electionFindings(root: string, elections: readonly Election[]): Finding[] {
  const isRunning = hasRunningNode(elections);
  const leaderless = elections.flatMap(({ role, path, stat, znodes }): Finding[] =>
    znodes?.length === 0 && (stat !== null || isRunning)
      ? [
          {
            kind: role,
            subject: { name: role },
            isDown: true,
            tone: 'danger',
            is: say(`NiFi has no ${role}`, `NiFi 没有 ${role}`),
            next: isRunning
              ? say(
                  'NiFi is running, but no node is taking part in this election. Check in nifi-app.log whether the nodes have joined the cluster.',
                  'NiFi 正在运行，但没有实例参与这项选举。请查看 nifi-app.log，确认各实例是否已加入集群。',
                )
              : say(
                  'No node is taking part in the election. Start NiFi on its nodes:',
                  '没有实例参与选举。请启动各 NiFi 实例：',
                ),
            since: null,
            command: harmless('bin/nifi.sh start', { 'no node is running': isRunning === false }),
            path,
            isBrief: true,
          },
        ]
      : [],
  );
  // ZooKeeper deletes empty elections (containers). NiFi can also elect elsewhere and store only its state here.
  if (elections.some(({ stat }) => stat !== null)) return leaderless;
  return roles.map((role) => ({
    kind: role,
    subject: { name: role },
    tone: 'warn',
    is: say(
      `No NiFi node is taking part in the election of the ${role} here`,
      `没有 NiFi 实例在这里参与 ${role} 的选举`,
    ),
    next: say(
      'Unless NiFi elects its leaders elsewhere, all nodes are down. Start NiFi on them:',
      '除非 NiFi 在别处选举 Leader，否则说明所有实例都已离线。请启动各 NiFi 实例：',
    ),
    since: null,
    command: harmless('bin/nifi.sh start', always),
    path: root,
    isBrief: true,
  }));
}

/** An election that ZooKeeper has deleted counts only while a node is running, or once the other one is deleted too. */
function skippedElections(elections: readonly Election[]): SkippedCheck[] {
  const deleted = elections.filter(({ stat }) => stat === null);
  if (deleted.length === elections.length || hasRunningNode(elections) !== false) return [];
  const why = say('no NiFi node is taking part in an election', '没有 NiFi 实例参与选举');
  return deleted.map(({ role }) => ({ subject: role, why }));
}

function leaderFacts(name: string, { role, path, znodes }: Election, link?: string): Fact[] {
  if (znodes === undefined) return [];
  const [first] = znodes;
  const hasLeader = first !== undefined && first.stat.ephemeralOwner !== 0n;
  const value = hasLeader ? shorten(utf8Text(first)) : say('none', '无');
  return [{ name, label: say(role, role), value, path: link, from: exactly(path) }];
}

function nodeFacts({ path, stat }: Election): Fact[] {
  if (stat === undefined) return [];
  const label = say('Nodes in the election', '参与选举的实例');
  return [{ name: 'nodes', label, value: String(stat?.numChildren ?? 0), from: exactly(path) }];
}

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const leaders = joinPath(root, 'leaders');
  const elections = await Promise.all(roles.map((role) => electionOf(reader, root, role)));
  const listing = await readListing(reader, joinPath(root, 'components'));
  const components = await readComponents(reader, listing);
  if (!wasSeen && elections.every(({ stat }) => stat === null)) {
    const first = components.find(({ znode }) => znode !== null)?.znode;
    if (first?.data[0] !== 1 || (await reader.text(first)) === null) return null;
  }
  return {
    title: root,
    facts: [
      ...leaderFacts('coordinator', elections[0]!, leaders),
      ...leaderFacts('primary', elections[1]!),
      ...nodeFacts(elections[0]!),
      ...countFacts('components', say('Components with state', '有状态的组件'), listing),
    ],
    findings: [
      ...derivedFrom([leaders], electionFindings(root, elections)),
      ...sizeFindings(components),
      ...derivedFrom([leaders], participantFindings(reader, elections)),
    ],
    skipped: skippedElections(elections),
    tables: [await componentTable(reader, listing, components)],
    warnings: [
      {
        at: joinPath(root, 'components/**'),
        tone: 'danger',
        text: say(
          'This is a processor’s position, such as the last file or offset. Without it, the processor starts over and may read everything twice. Stop it before you change this.',
          '这里记录着 Processor 的进度，例如最后处理的文件或偏移量。一旦缺少此节点，Processor 会从头开始，可能重复读取所有数据。修改前请先停止 Processor。',
        ),
        command: null,
      },
      {
        at: joinPath(root, 'leaders/**'),
        tone: 'warn',
        text: say(
          'Without this znode, NiFi elects another leader.',
          '一旦缺少此节点，NiFi 会重新选举 Leader。',
        ),
        command: null,
      },
    ],
  };
}

export const nifi: Lens = {
  system: 'nifi',
  name: 'NiFi',
  rootAt: (path, names) =>
    path !== '/' &&
    names.filter((name) => name === 'leaders' || name === 'components').length >= (names.length > 1 ? 2 : 1)
      ? path
      : null,
  usualNames: ['nifi'],
  owns: ['components'],
  // Many applications have a folder named `components`.
  sharesNames: true,
  report,
};
