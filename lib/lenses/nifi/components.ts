import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Cell, type Finding, type LensReader, type Table, type Znode } from '../lens';
import type { Listing } from '../listing';
import { bytes, shorten } from '../phrases';
import { namedSubject } from '../subjects';
import { changedAt, fieldsOf, jsonOf, textOf } from '../values';

/** The state of NiFi's components (ZooKeeperStateProvider.java). By default, only NiFi's own user can read it. */

const rowsMax = 200;
/** Above a megabyte, NiFi cannot store the state (StateTooLargeException). */
const stateBytesMax = 900_000;

interface Component {
  readonly path: string;
  readonly stat: Stat;
  /** Null if only the Stat was read. */
  readonly znode: Znode | null;
}

/** Reads the values that the table shows. For the other components, the size in the Stat is enough. */
export async function readComponents(
  reader: LensReader,
  { path: parent, names }: Listing,
): Promise<Component[]> {
  const paths = names.map((name) => joinPath(parent, name));
  const znodes = await reader.someZnodes(paths.slice(0, rowsMax));
  const others = paths.filter((_, index) => znodes[index] === undefined);
  const stats = new Map((await reader.someStats(others)).map((stat, index) => [others[index]!, stat]));
  return paths.flatMap((path, index) => {
    const znode = znodes[index] ?? null;
    const stat = znode?.stat ?? stats.get(path);
    return stat ? { path, stat, znode } : [];
  });
}

export function sizeFindings(components: readonly Component[]): Finding[] {
  const large = components.filter(({ stat }) => stat.dataLength > stateBytesMax);
  return large.map(({ path, stat }) => ({
    kind: `state ${path}`,
    subject: namedSubject('component', nodeName(path)),
    tone: 'warn',
    is: say(
      `The state of a NiFi component is ${bytes(stat.dataLength)}`,
      `NiFi 组件的状态数据达 ${bytes(stat.dataLength)}`,
    ),
    next: say(
      'Above 1 MB, NiFi cannot store it. Stop the processor, and clear its state under View state.',
      '超过 1 MB，NiFi 就无法保存。请停止 Processor，并在 View state 中清除状态。',
    ),
    since: changedAt(stat),
    command: null,
    path,
    from: [path],
  }));
}

async function stateCell(reader: LensReader, znode: Znode | null): Promise<Cell> {
  if (znode === null) return { text: say('not read', '未读取') };
  const text = await reader.text(znode);
  if (text === null) return { text: say('not readable', '无法读取'), tone: 'warn' };
  const entries = Object.entries(fieldsOf(jsonOf(text)) ?? {});
  return { text: shorten(entries.map(([key, value]) => `${key} = ${textOf(value) ?? ''}`).join('; '), 300) };
}

export async function componentTable(
  reader: LensReader,
  listing: Listing,
  components: readonly Component[],
): Promise<Table> {
  const rows: Cell[][] = [];
  for (const { path, stat, znode } of components.slice(0, rowsMax)) {
    rows.push([
      { text: nodeName(path), path },
      await stateCell(reader, znode),
      { text: '', at: changedAt(stat) },
    ]);
    await reader.yieldIfDue();
  }
  return {
    name: 'components',
    label: say('Component state', '组件状态'),
    columns: [say('Component', '组件'), say('State', '状态'), say('Changed', '变更时间')],
    total: listing.names.length,
    rows,
    from: [listing.path],
  };
}
