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
  '执行后，Bookie 无法再带着原有数据加入集群。请保留磁盘，直到上面的 Ledger 都有了其他副本。',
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
    is: say('No bookie accepts writes', '没有可写的 Bookie'),
    next: say('Clients cannot create ledgers or add entries.', '客户端无法创建 Ledger，也无法写入 Entry。'),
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
      '请启动 Bookie，或检查它与 ZooKeeper 的连接。如果确定无法恢复，可将它下线，把 Ledger 复制到其他 Bookie：',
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
        `${names.zh} 处于只读状态，无法写入`,
      ),
      next: say(
        'A bookie becomes read-only if its disk is full, or if an operator sets it so. To show disk usage:',
        '磁盘写满或运维人员手动设置后，Bookie 会转为只读。查看磁盘用量：',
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
        'BookKeeper 没有 Auditor，无法发现 Ledger 副本丢失',
      ),
      next: say(
        'Start autorecovery, in the bookies or as its own process.',
        '请启动 AutoRecovery，随 Bookie 运行或独立部署均可。',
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
        'AutoRecovery 已关闭，丢失的 Ledger 副本不会补齐',
      ),
      next: say('If maintenance is over, enable it:', '如果维护已结束，请重新开启：'),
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
        `${under.isAll ? '' : '至少 '}${figure(under.count).zh} 个 Ledger 副本不足${hasMissing ? `，缺少 ${bookies.zh} 上的副本` : ''}`,
      ),
      next: say(
        'Autorecovery replicates them if it is running and has enough writable bookies. To list them:',
        '只要 AutoRecovery 在运行，且可写的 Bookie 足够，副本就会自动补齐。列出这些 Ledger：',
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
        '缺少 Cookie 时，Bookie 会拒绝启动，因为磁盘可能属于其他 Bookie。如需永久移除 Bookie，请执行：',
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
        '元数据丢失后，Ledger 的数据就再也找不到了。如需删除 Ledger，请执行：',
      ),
      command: destructive(
        `${tool} deleteledger -ledgerid LEDGER`,
        say('It deletes all entries of the ledger.', '执行后会删除 Ledger 的所有 Entry。'),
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
        label: say('Ledgers with too few copies', '副本不足的 Ledger'),
        value: `${under.isAll ? '' : '≥ '}${figure(under.count).en}`,
      },
    ],
    findings: [
      ...bookieFindings(root, missing, readOnly, recovery),
      ...recoveryFindings(root, under, recovery),
      ...(await cookieFindings(reader, root, cookies, [...alive])),
      ...persistentFindings(say('A bookie', '有 Bookie'), holders),
      ...loopbackFindings(
        holders.map((one) => ({ ...one, address: one.name })),
        'advertisedAddress',
      ),
    ],
    tables: [
      {
        name: 'bookies',
        label: say('Bookies', 'Bookie'),
        columns: [say('Bookie', 'Bookie'), say('State', '状态'), say('Affected ledgers', '受影响的 Ledger')],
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
  report,
};
