import { joinPath } from '@/lib/protocol/path';
import { ifAllowed } from '../hidden';
import { say, type Cell, type Finding, type LensReader, type Report } from '../lens';
import { fieldsIn, fieldsOf, listOf, numberOf } from '../values';
import { bytes, figure, listSome } from '../phrases';

/** How much each namespace stores: the sum of the ledgers of its topics (MLDataFormats.proto, ManagedLedgerInfo). */

const topicsMax = 1_000;
const ledgersMax = 500;

interface Namespace {
  readonly name: string;
  readonly path: string;
  readonly topics: number;
  readonly read: number;
  readonly bytes: number;
  /** The ledgers that are not offloaded, with the paths of their topics. */
  readonly ledgers: readonly { readonly id: number; readonly topic: string }[];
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
    const ledgers: { id: number; topic: string }[] = [];
    for (const topic of topics)
      for (const entry of listOf((await fieldsIn(reader, topic))['ledgerInfo'])) {
        const ledger = fieldsOf(entry) ?? {};
        const id = numberOf(ledger['ledgerId']);
        sum += numberOf(ledger['size']) ?? 0;
        if (id !== null && ledger['offloadContext'] === undefined) ledgers.push({ id, topic: topic!.path });
      }
    found.push({
      name: path.slice(top.length + 1),
      path,
      topics: counts[index]?.numChildren ?? 0,
      read: topics.length,
      bytes: sum,
      ledgers,
    });
  }
  return found.sort((left, right) => right.bytes - left.bytes);
}

/**
 * Resolves ledgers in BookKeeper's hierarchical layout below `ledgers`. BookKeeper can keep its metadata elsewhere, so a
 * ledger counts as missing only if another one is found here.
 */
export async function ledgerFindings(
  reader: LensReader,
  root: string,
  namespaces: readonly Namespace[],
): Promise<Finding[]> {
  const ledgers = namespaces
    .flatMap((one) => one.ledgers)
    .filter(({ id }) => Number.isInteger(id) && id >= 0 && id < 2 ** 31)
    .slice(0, ledgersMax);
  const paths = ledgers.map(({ id }) =>
    joinPath(
      root,
      String(id)
        .padStart(10, '0')
        .replace(/^(..)(....)/, 'ledgers/$1/$2/L'),
    ),
  );
  const stats = await ifAllowed(() => reader.stats(paths), []);
  const missing = ledgers.filter((_, index) => stats[index] === null);
  if (missing.length === 0 || missing.length === ledgers.length) return [];
  const top = joinPath(root, 'managed-ledgers');
  const names = listSome(missing.map(({ id, topic }) => `${topic.slice(top.length + 1)} (ledger ${id})`));
  return [
    {
      kind: 'ledgers',
      tone: 'danger',
      is: say(
        `Topics refer to ledgers that do not exist: ${names.en}`,
        `Topic 引用的 Ledger 不存在：${names.zh}`,
      ),
      next: say(
        'Consumers stop at such a ledger, and the topic may fail to load. Restore the ledger’s znode if it was deleted by mistake.',
        '消费者会卡在这样的 Ledger 上，Topic 也可能无法加载。如果是误删，请恢复 Ledger 的节点。',
      ),
      since: null,
      command: null,
      path: missing[0]!.topic,
      isBrief: true,
    },
  ];
}

export function storageTable(namespaces: readonly Namespace[]): Report['tables'][number] {
  return {
    name: 'namespaces',
    label: say('Storage by namespace', '各命名空间的存储量'),
    columns: [
      say('Namespace', '命名空间'),
      say('Stored in closed ledgers', '已关闭 Ledger 的存储量'),
      say('Topics read', '已读取的 Topic'),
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
