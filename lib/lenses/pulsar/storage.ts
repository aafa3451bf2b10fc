import { isWithin, joinPath, pathNames } from '@/lib/protocol/path';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type LensReader,
  type SkippedCheck,
  type Table,
} from '../lens';
import { readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import type { Sources } from '../unread';
import { fieldsIn, fieldsOf, listOf, numberOf } from '../values';
import { bytes, figure } from '../phrases';
import { everySubject } from '../skipped-checks';
import { noLedgers, LedgerSearch, type Ledger } from './ledgers';

/** How much each namespace stores: the sum of the ledgers of its topics (MLDataFormats.proto, ManagedLedgerInfo). */

const batchSize = 200;

interface Namespace {
  readonly name: string;
  readonly path: string;
  readonly listing: Listing;
  /** Null if their number is unknown. */
  readonly topics: number | null;
  /** The number of topics that `bytes` includes. */
  read: number;
  bytes: number;
}

interface Storage {
  readonly top: string;
  readonly namespaces: readonly Namespace[];
  readonly hasAllNamespaces: boolean;
  readonly findings: readonly Finding[];
  readonly skipped: readonly SkippedCheck[];
}

const pathsIn = ({ path, names }: Listing): string[] => names.map((name) => joinPath(path, name));

async function readNamespace(reader: LensReader, top: string, path: string): Promise<Namespace> {
  const domain = joinPath(path, 'persistent');
  const [stat] = await reader.someStats([domain]);
  const listing = await readListing(reader, domain);
  const counted = stat?.numChildren ?? (listing.names.length > 0 ? listing.names.length : null);
  const topics = listing.isAll ? listing.names.length : counted;
  return { name: path.slice(top.length + 1), path, listing, topics, read: 0, bytes: 0 };
}

/** Adds up the sizes in `namespaces`. It looks up ledgers batch by batch, so that a limit skips only the last ones. */
async function readTopics(
  reader: LensReader,
  root: string,
  namespaces: readonly Namespace[],
): Promise<Pick<Storage, 'findings' | 'skipped'>> {
  const [ledgersStat] = await reader.someStats([joinPath(root, 'ledgers')]);
  const search = ledgersStat === null ? null : new LedgerSearch(reader, root);
  const topics = namespaces.flatMap((namespace) =>
    pathsIn(namespace.listing).map((path) => ({ namespace, path })),
  );
  for (let from = 0; from < topics.length; from += batchSize) {
    const part = topics.slice(from, from + batchSize);
    const znodes = await reader.someZnodes(part.map(({ path }) => path));
    const ledgers: Ledger[] = [];
    for (const [index, { namespace, path }] of part.entries()) {
      const znode = znodes[index];
      if (znode === undefined) continue;
      namespace.read += 1;
      for (const entry of listOf((await fieldsIn(reader, znode))['ledgerInfo'])) {
        const ledger = fieldsOf(entry) ?? {};
        const id = numberOf(ledger['ledgerId']) ?? -1;
        namespace.bytes += numberOf(ledger['size']) ?? 0;
        if (Number.isSafeInteger(id) && id >= 0 && ledger['offloadContext'] === undefined)
          ledgers.push({ id, topic: path });
      }
      await reader.yieldIfDue();
    }
    await search?.add(ledgers);
    await reader.yieldIfDue();
  }
  if (search === null) return { findings: [], skipped: [{ subject: everySubject('topic'), why: noLedgers }] };
  return { findings: await search.findings(), skipped: search.skipped() };
}

/** The subtree is not watched, because the cursors of subscriptions change all the time. */
export async function readStorage(reader: LensReader, root: string): Promise<Storage> {
  const top = joinPath(root, 'managed-ledgers');
  const tenants = await readListing(reader, top);
  const lists = await readEach(reader, pathsIn(tenants), (path) => readListing(reader, path));
  const namespaces = await readEach(reader, lists.flatMap(pathsIn), (path) =>
    readNamespace(reader, top, path),
  );
  const checked = await readTopics(reader, root, namespaces);
  return {
    top,
    namespaces: namespaces.sort((left, right) => right.bytes - left.bytes),
    hasAllNamespaces: tenants.isAll && lists.every(({ isAll }) => isAll),
    ...checked,
  };
}

/** The znodes from `top` down to this many levels below it. */
function levelsOf(top: string, levels: number): Sources {
  const depth = pathNames(top).length + levels;
  return (path) => isWithin(path, top) && pathNames(path).length <= depth;
}

export function storageFacts({ top, namespaces, hasAllNamespaces }: Storage): Fact[] {
  const total = namespaces.reduce((sum, { topics }) => sum + (topics ?? 0), 0);
  const facts: Fact[] = [];
  if (hasAllNamespaces || namespaces.length > 0)
    facts.push({
      name: 'namespaces',
      label: say('Namespaces', '命名空间'),
      value: figure(namespaces.length),
      path: top,
      from: levelsOf(top, 1),
    });
  if (total > 0 || (hasAllNamespaces && namespaces.every(({ topics }) => topics !== null)))
    facts.push({
      name: 'topics',
      label: say('Topics', 'Topic'),
      value: figure(total),
      from: levelsOf(top, 3),
    });
  return facts;
}

export function storageTable({ top, namespaces }: Storage): Table {
  return {
    name: 'namespaces',
    label: say('Storage by namespace', '各命名空间的存储量'),
    columns: [
      say('Namespace', '命名空间'),
      say('Stored in closed ledgers', '已关闭 Ledger 的存储量'),
      say('Topics read', '已读取的 Topic'),
    ],
    total: namespaces.length,
    from: [top],
    rows: namespaces.slice(0, 100).map(({ name, path, topics, read, bytes: sum }): Cell[] => [
      { text: name, path },
      { text: read === 0 && topics !== 0 ? say('not read', '未读取') : bytes(sum) },
      {
        text:
          topics === null
            ? ''
            : say(`${figure(read).en} of ${figure(topics).en}`, `${figure(read).zh} / ${figure(topics).zh}`),
      },
    ]),
  };
}
