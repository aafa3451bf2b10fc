import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LensReader, type LocalizedText, type Znode } from './lens';
import { figure, listSome, shorten } from './phrases';

/** Checks that all systems share: whether a znode proves that a process runs, and whether its address can be right. */

/** A znode that stands for a running process. */
export interface Holder {
  readonly name: string;
  readonly path: string;
  /** Zero for a persistent znode. */
  readonly session: bigint;
}

export const holderOf = (name: string, { path, stat }: Znode): Holder => ({
  name,
  path,
  session: stat.ephemeralOwner,
});

/** Leaves out the znodes that are unread. */
export async function readHolders(
  reader: LensReader,
  parent: string,
  names: readonly string[],
): Promise<Holder[]> {
  const paths = names.map((name) => joinPath(parent, name));
  const stats = await reader.someStats(paths);
  return stats.flatMap((stat, index) =>
    stat ? [{ name: names[index]!, path: paths[index]!, session: stat.ephemeralOwner }] : [],
  );
}

const sequenceOf = (name: string): number => Number(/(\d{10})$/.exec(name)?.[1] ?? 0);

/** Returns the participants of a Curator election in their order. The leader is first, and must be readable. */
export async function readElection(reader: LensReader, parent: string): Promise<Znode[]> {
  const paths = (await reader.children(parent))
    .toSorted((left, right) => sequenceOf(left) - sequenceOf(right))
    .map((name) => joinPath(parent, name));
  const znodes = await reader.someZnodes(paths);
  const first = znodes.findIndex((znode) => znode !== null);
  if (first >= 0) await reader.znodes([paths[first]!]);
  return znodes.flatMap((znode) => znode ?? []);
}

/** Chinese has a space after Latin text. */
const spaced = (text: string): string => (/\w$/.test(text) ? `${text} ` : text);
const namesOf = (holders: readonly Holder[]): LocalizedText =>
  listSome(holders.map(({ name, path }) => name || nodeName(path)));

/** For znodes that the system always creates as ephemeral. `role` is the subject of a sentence, such as "A broker". */
export function persistentFindings(role: LocalizedText, holders: readonly Holder[]): Finding[] {
  const found = holders.filter(({ session }) => session === 0n);
  if (found.length === 0) return [];
  const names = namesOf(found);
  return [
    {
      kind: `persistent ${role.en}`,
      tone: 'warn',
      is: say(
        `${role.en} is registered with a persistent znode: ${names.en}`,
        `${spaced(role.zh)}注册成了持久节点：${names.zh}`,
      ),
      next: say(
        'The znode should be ephemeral. It stays when the process stops, so it does not show that the process is running. Check that, and delete the znode while the process is stopped.',
        '这里本应是临时节点。持久节点在进程停止后仍会保留，不能说明进程在运行。请确认进程状态，并在进程停止时删除此节点。',
      ),
      since: null,
      command: null,
      path: found[0]!.path,
    },
  ];
}

/** For a znode that only one process can hold, such as a leader's. */
export function lockFindings(reader: LensReader, role: LocalizedText, holder: Holder | null): Finding[] {
  if (holder === null) return [];
  const name = namesOf([holder]);
  const common = { kind: `lock ${role.en}`, since: null, command: null, path: holder.path };
  if (holder.session === 0n)
    return [
      {
        ...common,
        tone: 'danger',
        is: say(
          `${role.en} is registered with a persistent znode, which no session holds: ${name.en}`,
          `${spaced(role.zh)}注册成了持久节点，不属于任何会话：${name.zh}`,
        ),
        next: say(
          'The znode should be ephemeral. No other process can take over while it exists. Make sure that the process it names has stopped, and then delete the znode.',
          '这里本应是临时节点。只要节点还在，其他进程就无法接管。请确认节点指向的进程已停止，再删除节点。',
        ),
      },
    ];
  if (reader.isConnected(holder.session) !== false) return [];
  return [
    {
      ...common,
      tone: 'warn',
      is: say(
        `${role.en} is registered by a session that has no connection: ${name.en}`,
        `${spaced(role.zh)}注册所用的会话已断开连接：${name.zh}`,
      ),
      next: say(
        'The process stopped or lost its network. No other one can take over until the session expires. The Clients page shows when that is.',
        '进程已停止或网络中断。会话过期之前，其他进程无法接管。过期时间见“客户端”页面。',
      ),
      isBrief: true,
    },
  ];
}

/** A process and the `host:port` that it announces to the others. */
interface Announcement {
  readonly name: string;
  readonly address: string;
  readonly path: string;
}

export const isLoopback = (address: string): boolean =>
  /^(?:localhost(?:\.localdomain)?|127(?:\.\d+){3}|\[?::1\]?)(?::\d+)?$/i.test(address);

/** Processes that all use loopback addresses run on one host, as in tests. `setting` is the system's name for the address. */
export function loopbackFindings(all: readonly Announcement[], setting: string): Finding[] {
  const known = all.filter(({ address }) => address !== '');
  const local = known.filter(({ address }) => isLoopback(address));
  if (local.length === 0 || local.length === known.length) return [];
  const names = listSome([
    ...new Set(local.map(({ name, address }) => (name === address ? name : `${name} (${address})`))),
  ]);
  return [
    {
      kind: 'loopback',
      tone: 'warn',
      is: say(
        `Other hosts cannot reach the loopback address of ${names.en}`,
        `${names.zh} 注册的是回环地址，其他主机无法访问`,
      ),
      next: say(
        `Set ${setting} to an address that the other hosts can reach.`,
        `请将 ${setting} 设为其他主机可以访问的地址。`,
      ),
      since: null,
      command: null,
      path: local[0]!.path,
    },
  ];
}

function sameAddressFindings(all: readonly Announcement[], setting: string): Finding[] {
  const groups = [...Map.groupBy(all, ({ address }) => address)];
  const shared = groups.filter(([address, own]) => address !== '' && own.length > 1);
  return shared.slice(0, 3).map(([address, own]): Finding => {
    const distinct = [...new Set(own.map(({ name }) => name))];
    const names =
      distinct.length > 1
        ? listSome(distinct)
        : say(`${figure(own.length).en} processes`, `${figure(own.length).zh} 个进程`);
    return {
      kind: `address ${address}`,
      tone: 'warn',
      is: say(
        `${names.en} announce the same address, ${shorten(address)}`,
        `${spaced(names.zh)}注册了同一地址 ${shorten(address)}`,
      ),
      next: say(
        `That address leads to only one of them. Unless one has just replaced the other, give each its own ${setting}.`,
        `通过这个地址只能访问到其中一个。如果不是刚发生新旧替换，请分别设置不同的 ${setting}。`,
      ),
      since: null,
      command: null,
      path: own[0]!.path,
      isBrief: true,
    };
  });
}

export const addressFindings = (all: readonly Announcement[], setting: string): Finding[] => [
  ...sameAddressFindings(all, setting),
  ...loopbackFindings(all, setting),
];

/** Keeps the first findings of one subject, and counts the others in one more, so that they add up to the summary. */
export function firstFindings(all: readonly Finding[], max: number, total = all.length): Finding[] {
  const [next] = all.slice(max);
  if (next === undefined || total === max + 1) return [...all];
  const count = figure(total - max - 1);
  const is = say(
    `${next.is.en} (and ${count.en} more like it)`,
    `${next.is.zh}（另有 ${count.zh} 个同类问题）`,
  );
  return [...all.slice(0, max), { ...next, is }];
}
