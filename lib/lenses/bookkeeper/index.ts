import { joinPath, nodeName } from '@/lib/protocol/path';
import { always, destructive, harmless, shell, type Preconditions } from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report } from '../lens';
import { createdAt, utf8Text } from '../values';
import { counted, listSome, figure, shorten } from '../phrases';
import { firstFindings, loopbackFindings, persistentFindings, readHolders } from '../references';
import { cookieFindings } from './cookies';

/** Based on BookKeeperConstants.java and ZkLedgerUnderreplicationManager.java. Ledgers are too many to list. */

const listsMax = 300;
const ledgersRead = 50;

interface UnderReplication {
  readonly count: number;
  readonly isAll: boolean;
  readonly oldest: number | null;
  readonly path: string;
  /** For each missing bookie, the number of sampled ledgers that lack its copy. */
  readonly missing: ReadonlyMap<string, number>;
}

const decommissioned = say(
  'The bookie cannot rejoin with its data afterwards. Keep its disks until all its ledgers have other copies.',
  '之后该 bookie 无法带着原有数据重新加入。在其所有 ledger 都有其他副本之前，请保留它的磁盘。',
);

/** The ledgers are below four levels of hex digits. Empty levels may remain for a while. */
async function underReplicated(reader: LensReader, root: string): Promise<UnderReplication> {
  const top = joinPath(root, 'underreplication/ledgers');
  let open = [top];
  const ledgers: string[] = [];
  let lists = 0;
  let unlisted = 0;
  while (open.length > 0 && lists < listsMax) {
    const part = open.slice(0, 50);
    open = open.slice(50);
    lists += part.length;
    const found = await Promise.all(part.map((path) => reader.children(path)));
    // The last level has a znode for each ledger, and a lost bookie causes thousands.
    const longLists = await reader.stats(part.filter((_, index) => found[index] === null));
    unlisted += longLists.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), 0);
    part.forEach((path, index) => {
      const paths = (found[index] ?? []).map((name) => joinPath(path, name));
      for (const one of paths) (nodeName(one).startsWith('urL') ? ledgers : open).push(one);
    });
  }
  const read = (await reader.znodes(ledgers.slice(0, ledgersRead))).filter((znode) => znode !== null);
  const missing = new Map<string, number>();
  for (const znode of read)
    for (const [, bookie] of utf8Text(znode).matchAll(/replica: "([^"]+)"/g))
      missing.set(bookie!, (missing.get(bookie!) ?? 0) + 1);
  const oldest = read.length === 0 ? null : Math.min(...read.map(({ stat }) => createdAt(stat)));
  return {
    count: ledgers.length + unlisted,
    isAll: open.length + unlisted === 0,
    oldest,
    path: ledgers[0] ?? top,
    missing,
  };
}

const tool = 'bin/bookkeeper shell';

interface Recovery {
  readonly disabledAt: number | null;
  /** The participants in the auditor's election. Null if autorecovery has never run. */
  readonly auditors: number | null;
  /** The bookies that accept writes. Null if there are too many to list. */
  readonly writable: number | null;
}

async function readRecovery(reader: LensReader, root: string, writable: number | null): Promise<Recovery> {
  const [disabled = null, election = null] = await reader.stats(
    ['disable', 'auditorelection'].map((name) => joinPath(root, `underreplication/${name}`)),
  );
  return { disabledAt: disabled && createdAt(disabled), auditors: election?.numChildren ?? null, writable };
}

/** Decommissioning triggers an audit, and waits until the ledgers have other copies (BookKeeperAdmin.java). */
const toDecommission = ({ disabledAt, auditors, writable }: Recovery): Preconditions => ({
  'autorecovery is enabled': disabledAt === null,
  'an auditor is elected': (auditors ?? 0) > 0,
  'a bookie accepts writes': writable !== 0,
});

function noneWritable(root: string): Finding {
  return {
    kind: 'writable',
    tone: 'danger',
    is: say('No bookie accepts writes', '没有 bookie 接受写入'),
    next: say('Clients cannot create ledgers or add entries.', '客户端无法创建 ledger 或添加条目。'),
    since: null,
    command: null,
    path: joinPath(root, 'available'),
    isBrief: true,
  };
}

function bookieFindings(
  root: string,
  missing: readonly string[],
  readOnly: readonly string[],
  recovery: Recovery,
): Finding[] {
  const all = missing.map((bookie): Finding => ({
    kind: `bookie ${bookie}`,
    tone: 'warn',
    is: say(`The bookie ${shorten(bookie)} is not registered`, `Bookie ${shorten(bookie)} 未注册`),
    next: say(
      'Start it, or check its connection to ZooKeeper. If it is permanently lost, decommission it to copy its ledgers to other bookies:',
      '请启动它，或检查它到 ZooKeeper 的连接。仅当它不再恢复时，才将其 ledger 复制到其他 bookie 并移除它：',
    ),
    since: null,
    command: destructive(
      tool + shell` decommissionbookie -bookieid ${bookie}`,
      decommissioned,
      toDecommission(recovery),
    ),
    path: joinPath(root, `cookies/${bookie}`),
    isBrief: true,
  }));
  const isFull = recovery.writable === 0 && missing.length + readOnly.length > 0;
  const lost = [...(isFull ? [noneWritable(root)] : []), ...firstFindings(all, 10)];
  if (readOnly.length === 0) return lost;
  const names = listSome(readOnly);
  return [
    ...lost,
    {
      kind: 'readOnly',
      tone: 'warn',
      is: say(
        `${names.en} ${readOnly.length === 1 ? 'takes' : 'take'} no writes (read-only)`,
        `${names.zh} 不接受写入（只读）`,
      ),
      next: say(
        'A bookie becomes read-only if its disk is full, or if an operator sets it so. To show disk usage:',
        '磁盘已满或运维人员手动设置时，bookie 会变为只读。此命令显示磁盘：',
      ),
      since: null,
      command: harmless(`${tool} bookieinfo`, always),
      path: joinPath(root, 'available/readonly'),
    },
  ];
}

function recoveryFindings(
  root: string,
  under: UnderReplication,
  { disabledAt, auditors, writable }: Recovery,
): Finding[] {
  const path = joinPath(root, 'underreplication/disable');
  const findings: Finding[] = [];
  if (disabledAt === null && writable !== 0 && (auditors === 0 || (auditors === null && under.count > 0)))
    findings.push({
      kind: 'auditor',
      tone: 'warn',
      is: say(
        'BookKeeper has no auditor, so lost ledger copies are not detected',
        'BookKeeper 没有 auditor，丢失的 ledger 副本不会被发现',
      ),
      next: say(
        'Start autorecovery, in the bookies or as its own process.',
        '请在 bookie 中或作为独立进程启动自动恢复。',
      ),
      since: null,
      command: null,
      path: joinPath(root, 'underreplication'),
      isBrief: true,
    });
  if (disabledAt !== null)
    findings.push({
      kind: 'autorecovery',
      tone: 'warn',
      is: say(
        'Autorecovery is disabled, so lost ledger copies are not replaced',
        '自动恢复已关闭：丢失的 ledger 副本不会被补充',
      ),
      next: say('If maintenance is over, enable it:', '如果维护已结束，请打开它：'),
      since: disabledAt,
      command: harmless(`${tool} autorecovery -enable`, always),
      path,
    });
  if (under.count > 0) {
    const bookies = listSome([...under.missing.keys()]);
    const hasMissing = under.missing.size > 0;
    findings.push({
      kind: 'underReplicated',
      tone: 'warn',
      is: say(
        `${under.isAll ? '' : 'At least '}${counted(under.count, 'ledger has', 'ledgers have')} too few copies${hasMissing ? `, because of ${bookies.en}` : ''}`,
        `${under.isAll ? '' : '至少 '}${figure(under.count).zh} 个 ledger 的副本不足${hasMissing ? `，原因是 ${bookies.zh}` : ''}`,
      ),
      next: say(
        'Autorecovery replicates them if it is running and has enough writable bookies. To list them:',
        '如果自动恢复正在运行且有足够的可写 bookie，它会复制它们。此命令列出它们：',
      ),
      since: under.oldest,
      command: harmless(`${tool} listunderreplicated`, always),
      path: under.path,
      isBrief: true,
    });
  }
  return findings;
}

function warningsOf(root: string, recovery: Recovery): Report['warnings'] {
  return [
    {
      at: joinPath(root, 'cookies/*'),
      tone: 'danger',
      text: say(
        'A bookie refuses to start if its cookie is missing, because its disks may belong to another bookie. To remove a bookie permanently:',
        '如果缺少 cookie，bookie 会拒绝启动，因为其磁盘可能属于其他 bookie。要永久移除一个 bookie：',
      ),
      command: destructive(
        `${tool} decommissionbookie -bookieid BOOKIE`,
        decommissioned,
        toDecommission(recovery),
      ),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        'Without its metadata, a ledger’s data can no longer be found. To delete a ledger:',
        '没有元数据，就无法再找到 ledger 的数据。要删除一个 ledger：',
      ),
      command: destructive(
        `${tool} deleteledger -ledgerid LEDGER`,
        say('It deletes all entries of the ledger.', '它会删除该 ledger 的所有条目。'),
        always,
      ),
    },
  ];
}

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const at = (name: string) => joinPath(root, name);
  const [layout = null] = await reader.znodes([at('LAYOUT')]);
  if (layout === null || !(wasSeen || /^\d/.test(utf8Text(layout)))) return null;
  const cookies = (await reader.children(at('cookies'))) ?? [];
  const listed = await reader.children(at('available'));
  const available = (listed ?? []).filter((name) => name !== 'readonly');
  const readOnly = (await reader.children(at('available/readonly'))) ?? [];
  const alive = new Set([...available, ...readOnly]);
  const missing = listed === null ? [] : cookies.filter((name) => !alive.has(name));
  const writable = available.filter((name) => !readOnly.includes(name)).length;
  const recovery = await readRecovery(reader, root, listed && writable);
  const holders = await readHolders(reader, at('available'), available);
  const under = await underReplicated(reader, root);
  const state = (name: string): Cell =>
    missing.includes(name)
      ? { text: say('not registered', '未注册'), tone: 'warn' }
      : readOnly.includes(name)
        ? { text: say('read-only', '只读'), tone: 'warn' }
        : { text: say('available', '可用'), tone: 'good' };
  const all = [...new Set([...missing, ...readOnly, ...cookies, ...available])];
  return {
    title: root,
    facts: [
      {
        name: 'bookies',
        label: say('Bookies', 'Bookie'),
        value: say(`${alive.size} of ${all.length}`, `${alive.size} / ${all.length}`),
        path: at('available'),
      },
      { name: 'readOnly', label: say('Read-only', '只读'), value: String(readOnly.length) },
      {
        name: 'underReplicated',
        label: say('Ledgers with too few copies', '副本不足的 ledger'),
        value: `${under.isAll ? '' : '≥ '}${figure(under.count).en}`,
      },
    ],
    findings: [
      ...bookieFindings(root, missing, readOnly, recovery),
      ...recoveryFindings(root, under, recovery),
      ...(await cookieFindings(reader, root, cookies, [...alive])),
      ...persistentFindings(say('A bookie', '有 bookie'), holders),
      ...loopbackFindings(
        holders.map((one) => ({ ...one, address: one.name })),
        'advertisedAddress',
      ),
    ],
    tables: [
      {
        name: 'bookies',
        label: say('Bookies', 'Bookie'),
        columns: [say('Bookie', 'Bookie'), say('State', '状态'), say('Affected ledgers', '缺少它的 ledger')],
        total: all.length,
        rows: all
          .slice(0, 200)
          .map((name): Cell[] => [
            { text: name, path: at(cookies.includes(name) ? `cookies/${name}` : `available/${name}`) },
            state(name),
            { text: String(under.missing.get(name) ?? '') },
          ]),
      },
    ],
    warnings: warningsOf(root, recovery),
  };
}

export const bookkeeper: Lens = {
  system: 'bookkeeper',
  name: 'BookKeeper',
  rootAt: (path, names) =>
    names.includes('LAYOUT') && (names.includes('cookies') || names.includes('available')) ? path : null,
  usualNames: ['ledgers'],
  owns: 'all',
  countsLongLists: (path) => path.includes('/underreplication/'),
  readsMax: 5_000,
  // A ledger's metadata contains its password. It is three or five levels deep.
  secrets: { places: ['*/*/*', '*/*/*/*/*'], name: /^L\d+$/, signs: ['LAYOUT', 'cookies', 'available'] },
  report,
};
