import { joinPath } from '@/lib/protocol/path';
import { say, type Cell, type LensReader, type Report } from '../lens';
import { fieldsIn, fieldsOf, listOf, numberOf } from '../values';
import { bytes, figure } from '../phrases';

/** How much each namespace stores: the sum of the ledgers of its topics (MLDataFormats.proto, ManagedLedgerInfo). */

const topicsMax = 1_000;

interface Namespace {
  readonly name: string;
  readonly path: string;
  readonly topics: number;
  readonly read: number;
  readonly bytes: number;
}

async function childPaths(reader: LensReader, paths: readonly string[]): Promise<string[][]> {
  const lists = await Promise.all(paths.map((path) => reader.children(path)));
  return lists.map((names, index) => (names ?? []).map((name) => joinPath(paths[index]!, name)));
}

export async function readStorage(reader: LensReader, root: string): Promise<Namespace[]> {
  const top = joinPath(root, 'managed-ledgers');
  const [tenants = []] = await childPaths(reader, [top]);
  const namespaces = (await childPaths(reader, tenants.slice(0, 100))).flat().slice(0, 300);
  const domains = namespaces.map((path) => joinPath(path, 'persistent'));
  const counts = await reader.stats(domains);
  const lists = await childPaths(reader, domains);
  const each = Math.max(1, Math.floor(topicsMax / Math.max(1, namespaces.length)));
  const found: Namespace[] = [];
  for (const [index, path] of namespaces.entries()) {
    const topics = await reader.znodes(lists[index]!.slice(0, each));
    let sum = 0;
    for (const topic of topics)
      for (const ledger of listOf((await fieldsIn(reader, topic))['ledgerInfo']))
        sum += numberOf(fieldsOf(ledger)?.['size']) ?? 0;
    found.push({
      name: path.slice(top.length + 1),
      path,
      topics: counts[index]?.numChildren ?? 0,
      read: topics.length,
      bytes: sum,
    });
  }
  return found.sort((left, right) => right.bytes - left.bytes);
}

export function storageTable(namespaces: readonly Namespace[]): Report['tables'][number] {
  return {
    name: 'namespaces',
    label: say('Storage by namespace', '各命名空间的存储'),
    columns: [
      say('Namespace', '命名空间'),
      say('Stored in closed ledgers', '已关闭 ledger 的存储量'),
      say('Topics read', '已读取的 topic'),
    ],
    total: namespaces.length,
    rows: namespaces.slice(0, 100).map(({ name, path, topics, read, bytes: sum }): Cell[] => [
      { text: name, path },
      { text: read === 0 && topics > 0 ? say('not read', '未读取') : bytes(sum) },
      {
        text: say(`${figure(read).en} of ${figure(topics).en}`, `${figure(read).zh} / ${figure(topics).zh}`),
      },
    ]),
  };
}
