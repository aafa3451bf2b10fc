import { joinPath, nodeName } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import { ifAllowed } from '../hidden';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report, type Znode } from '../lens';
import { changedAt, fieldsOf, jsonOf, utf8Text, textOf } from '../values';
import { bytes, figure, shorten } from '../phrases';
import { addressFindings, holderOf, lockFindings, persistentFindings, readElection } from '../references';

/** NiFi's leaders (CuratorLeaderElectionManager.java) and the state of its components (ZooKeeperStateProvider.java). */

const roles = ['Cluster Coordinator', 'Primary Node'] as const;
const componentsRead = 200;
/** Above a megabyte, NiFi cannot store the state (StateTooLargeException). */
const stateBytesMax = 900_000;

/** Returns the participants in election order, the leader first. */
async function electionOf(reader: LensReader, root: string, role: string): Promise<Znode[] | null> {
  const parent = joinPath(root, `leaders/${role}`);
  const [stat = null] = await reader.stats([parent]);
  return stat === null ? null : readElection(reader, parent);
}

function participantFindings(reader: LensReader, elections: readonly (Znode[] | null)[]): Finding[] {
  const holders = elections.map((znodes) => (znodes ?? []).map((znode) => holderOf(utf8Text(znode), znode)));
  // Each node takes part in the coordinator's election once, with its address as the value.
  const nodes = holders[0]!
    .filter(({ session }) => session !== 0n)
    .map((one) => ({ ...one, address: one.name }));
  return [
    ...roles.flatMap((role, index) =>
      lockFindings(reader, say(`The ${role}`, role), holders[index]![0] ?? null),
    ),
    ...persistentFindings(
      say('A node', '有 NiFi 实例'),
      holders.flatMap((own) => own.slice(1)),
    ),
    ...addressFindings(nodes, 'nifi.cluster.node.address'),
  ];
}

async function componentRows(reader: LensReader, components: readonly Znode[]): Promise<Cell[][]> {
  const rows: Cell[][] = [];
  for (const znode of components) {
    const text = await reader.text(znode);
    const entries = Object.entries(fieldsOf(text === null ? null : jsonOf(text)) ?? {});
    const shown = entries.map(([key, value]) => `${key} = ${textOf(value) ?? ''}`).join('; ');
    rows.push([
      { text: nodeName(znode.path), path: znode.path },
      {
        text: text === null ? say('not readable', '无法读取') : shorten(shown, 300),
        tone: text === null ? 'warn' : undefined,
      },
      { text: '', at: changedAt(znode.stat) },
    ]);
  }
  return rows;
}

function findingsOf(
  root: string,
  elections: readonly (Znode[] | null)[],
  components: readonly Znode[],
): Finding[] {
  const isRunning = elections.some((znodes) => znodes?.some(({ stat }) => stat.ephemeralOwner !== 0n));
  const leaderless = roles.flatMap((role, index): Finding[] =>
    elections[index]?.length === 0 || (elections[index] === null && isRunning)
      ? [
          {
            kind: role,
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
            command: harmless('bin/nifi.sh start', { 'no node is running': !isRunning }),
            path: joinPath(root, `leaders/${role}`),
            isBrief: true,
          },
        ]
      : [],
  );
  // ZooKeeper deletes empty elections (containers). NiFi can also elect elsewhere and store only its state here.
  if (elections.every((election) => election === null))
    leaderless.push({
      kind: 'elections',
      tone: 'warn',
      is: say('No NiFi node is taking part in an election here', '没有 NiFi 实例在这里参与选举'),
      next: say(
        'Unless NiFi elects its leaders elsewhere, all nodes are down. Start NiFi on them:',
        '除非 NiFi 在别处选举 Leader，否则说明所有实例都已离线。请启动各 NiFi 实例：',
      ),
      since: null,
      command: harmless('bin/nifi.sh start', always),
      path: root,
      isBrief: true,
    });
  const large = components.filter(({ data }) => data.length > stateBytesMax);
  return [
    ...leaderless,
    ...large.map((znode): Finding => ({
      kind: `state ${znode.path}`,
      tone: 'warn',
      is: say(
        `The state of a NiFi component is ${bytes(znode.data.length)}`,
        `NiFi 组件的状态数据达 ${bytes(znode.data.length)}`,
      ),
      next: say(
        'Above 1 MB, NiFi cannot store it. Stop the processor, and clear its state under View state.',
        '超过 1 MB，NiFi 就无法保存。请停止 Processor，并在 View state 中清除状态。',
      ),
      since: changedAt(znode.stat),
      command: null,
      path: znode.path,
    })),
  ];
}

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const elections = await Promise.all(roles.map((role) => electionOf(reader, root, role)));
  const parent = joinPath(root, 'components');
  const [count = null] = await reader.stats([parent]);
  const ids = await reader.children(parent);
  // By default, only NiFi's own user can read these znodes (Creator only).
  const components = await ifAllowed(
    async () =>
      (await reader.znodes((ids ?? []).slice(0, componentsRead).map((id) => joinPath(parent, id)))).filter(
        (znode) => znode !== null,
      ),
    null,
  );
  if (!wasSeen && elections.every((election) => election === null)) {
    const [first] = components ?? [];
    if (first === undefined || first.data[0] !== 1 || (await reader.text(first)) === null) return null;
  }
  const leaderOf = (index: number) => {
    const [first] = elections[index] ?? [];
    return first === undefined || first.stat.ephemeralOwner === 0n
      ? say('none', '无')
      : shorten(utf8Text(first));
  };
  const [coordinators] = elections;
  return {
    title: root,
    facts: [
      {
        name: 'coordinator',
        label: say('Cluster Coordinator', 'Cluster Coordinator'),
        value: leaderOf(0),
        path: joinPath(root, 'leaders'),
      },
      { name: 'primary', label: say('Primary Node', 'Primary Node'), value: leaderOf(1) },
      {
        name: 'nodes',
        label: say('Nodes in the election', '参与选举的实例'),
        value: String(coordinators?.length ?? 0),
      },
      {
        name: 'components',
        label: say('Components with state', '有状态的组件'),
        value: figure(count?.numChildren ?? 0),
        path: parent,
      },
    ],
    findings: [...findingsOf(root, elections, components ?? []), ...participantFindings(reader, elections)],
    tables: [
      {
        name: 'components',
        label: say('Component state', '组件状态'),
        columns: [say('Component', '组件'), say('State', '状态'), say('Changed', '变更时间')],
        total: count?.numChildren ?? 0,
        rows: await componentRows(reader, components ?? []),
      },
    ],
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
  readsMax: 2_000,
  report,
};
