import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, shell, type Preconditions } from '../command';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type SkippedCheck,
  type Table,
} from '../lens';
import { countFacts, derivedFrom, exactly, hasChildren, readListing, type Listing } from '../listing';
import { createdAt, utf8Text } from '../values';
import { counted, listSome, figure, shorten } from '../phrases';
import { loopbackFindings, persistentFindings, readHolders } from '../references';
import { namedSubject } from '../subjects';
import { cookieFindings } from './cookies';
import { underReplicated, type UnderReplication } from './under-replicated';

/** Based on BookKeeperConstants.java and ZkLedgerUnderreplicationManager.java. Ledgers are too many to list. */

const decommissioned = say(
  'The bookie cannot rejoin with its data afterwards. Keep its disks until all its ledgers have other copies.',
  '执行后，Bookie 无法再带着原有数据加入集群。请保留磁盘，直到上面的 Ledger 都有了其他副本。',
);

const tool = 'bin/bookkeeper shell';

interface Bookies {
  readonly cookies: Listing;
  readonly available: Listing;
  readonly readOnly: Listing;
  readonly alive: ReadonlySet<string>;
  /** They have a cookie, and are known not to be registered. */
  readonly missing: readonly string[];
  /** Null if that is unknown. */
  readonly hasWritable: boolean | null;
}

async function readBookies(reader: LensReader, root: string): Promise<Bookies> {
  const listed = await readListing(reader, joinPath(root, 'available'));
  const available = { ...listed, names: listed.names.filter((name) => name !== 'readonly') };
  const readOnly = await readListing(reader, joinPath(root, 'available/readonly'));
  const cookies = await readListing(reader, joinPath(root, 'cookies'));
  const alive = new Set([...available.names, ...readOnly.names]);
  const missing = available.isAll && readOnly.isAll ? cookies.names.filter((name) => !alive.has(name)) : [];
  const hasWritable = alive.size > readOnly.names.length;
  const isKnown = hasWritable ? readOnly.isAll : available.isAll;
  return { cookies, available, readOnly, alive, missing, hasWritable: isKnown ? hasWritable : null };
}

/** A field is undefined if its znode was not read. */
interface Recovery {
  /** Null if autorecovery is enabled. */
  readonly disabledAt: number | null | undefined;
  /** The participants in the auditor's election. Null if autorecovery has never run. */
  readonly auditors: number | null | undefined;
  readonly hasWritable: boolean | null;
}

async function readRecovery(reader: LensReader, root: string, { hasWritable }: Bookies): Promise<Recovery> {
  const [disabled, election] = await reader.someStats(
    ['disable', 'auditorelection'].map((name) => joinPath(root, `underreplication/${name}`)),
  );
  return {
    disabledAt: disabled && createdAt(disabled),
    auditors: election && election.numChildren,
    hasWritable,
  };
}

/** Decommissioning triggers an audit, and waits until the ledgers have other copies (BookKeeperAdmin.java). */
const toDecommission = ({ disabledAt, auditors, hasWritable }: Recovery): Preconditions => ({
  'autorecovery is enabled': disabledAt === null,
  'an auditor is elected': (auditors ?? 0) > 0,
  'a bookie accepts writes': hasWritable,
});

function noneWritable(root: string): Finding {
  return {
    kind: 'writable',
    subject: { name: 'bookies' },
    isDown: true,
    tone: 'danger',
    is: say('No bookie accepts writes', '没有可写的 Bookie'),
    next: say('Clients cannot create ledgers or add entries.', '客户端无法创建 Ledger，也无法写入 Entry。'),
    since: null,
    command: null,
    path: joinPath(root, 'available'),
    from: [joinPath(root, 'available'), joinPath(root, 'cookies')],
    isBrief: true,
  };
}

function bookieFindings(root: string, bookies: Bookies, recovery: Recovery): Finding[] {
  const { missing } = bookies;
  const readOnly = bookies.readOnly.names;
  const subjectOf = (bookie: string) => namedSubject('bookie', bookie, joinPath(root, `cookies/${bookie}`));
  const down = missing.map((bookie): Finding => ({
    kind: `bookie ${bookie}`,
    subject: subjectOf(bookie),
    isDown: true,
    tone: 'warn',
    is: say(`Bookie ${shorten(bookie)} is not registered`, `Bookie ${shorten(bookie)} 未注册`),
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
    from: [bookies.available.path, joinPath(root, `cookies/${bookie}`)],
    isBrief: true,
  }));
  const isFull = bookies.hasWritable === false && missing.length + readOnly.length > 0;
  return [
    ...(isFull ? [noneWritable(root)] : []),
    ...down,
    ...readOnly.map((bookie): Finding => ({
      kind: `readOnly ${bookie}`,
      subject: subjectOf(bookie),
      tone: 'warn',
      is: say(
        `Bookie ${shorten(bookie)} takes no writes (read-only)`,
        `Bookie ${shorten(bookie)} 处于只读状态，无法写入`,
      ),
      next: say(
        'A bookie becomes read-only if its disk is full, or if an operator sets it so. To show disk usage:',
        '磁盘写满或运维人员手动设置后，Bookie 会转为只读。查看磁盘用量：',
      ),
      since: null,
      command: harmless(`${tool} bookieinfo`, always),
      path: bookies.readOnly.path,
      from: [bookies.readOnly.path],
    })),
  ];
}

function recoveryFindings(
  root: string,
  under: UnderReplication,
  { disabledAt, auditors, hasWritable }: Recovery,
): Finding[] {
  const path = joinPath(root, 'underreplication/disable');
  const findings: Finding[] = [];
  if (disabledAt === null && hasWritable && (auditors === 0 || (auditors === null && under.count > 0)))
    findings.push({
      kind: 'auditor',
      subject: { name: 'auditor' },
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
      from: [joinPath(root, 'underreplication'), joinPath(root, 'available')],
      isBrief: true,
    });
  if (typeof disabledAt === 'number')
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
      from: [path],
    });
  if (under.count > 0) {
    const bookies = listSome([...under.missing.keys()]);
    const hasMissing = under.missing.size > 0;
    findings.push({
      kind: 'underReplicated',
      subject: { name: 'ledgers' },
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
      from: [under.top],
      isBrief: true,
    });
  }
  return findings;
}

function skippedChecks(
  { alive, cookies, hasWritable }: Bookies,
  { disabledAt, auditors }: Recovery,
): SkippedCheck[] {
  const skipped: SkippedCheck[] = [];
  const noWrites = say('no bookie accepts writes', '没有可写的 Bookie');
  const disabled = say('autorecovery is disabled', 'AutoRecovery 已关闭');
  if ((auditors ?? 0) === 0 && (hasWritable === false || typeof disabledAt === 'number'))
    skipped.push({ subject: 'auditor', why: hasWritable === false ? noWrites : disabled });
  if (hasWritable === false && alive.size === 0)
    skipped.push({ kinds: ['cookie'], why: say('no bookie is registered', '没有已注册的 Bookie') });
  else if (hasChildren(cookies) === false)
    skipped.push({ kinds: ['cookie'], why: say('no bookie has a cookie', '所有 Bookie 都没有 Cookie') });
  return skipped;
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

const namesOf = ({ missing, readOnly, cookies, available }: Bookies): string[] => [
  ...new Set([...missing, ...readOnly.names, ...cookies.names, ...available.names]),
];

function factsOf(bookies: Bookies, under: UnderReplication): Fact[] {
  const { cookies, available, readOnly, alive } = bookies;
  const total = namesOf(bookies).length;
  const facts: Fact[] = [];
  // Without one of the lists, "3 of 3" or "0 of 3" would be a guess.
  if (cookies.isAll && available.isAll && readOnly.isAll)
    facts.push({
      name: 'bookies',
      label: say('Bookies', 'Bookie'),
      value: say(`${alive.size} of ${total}`, `${alive.size} / ${total}`),
      path: available.path,
      from: [],
    });
  // That znode is optional, so the fact has no link.
  for (const fact of countFacts('readOnly', say('Read-only', '只读'), readOnly))
    facts.push({ ...fact, path: undefined });
  if (under.isAll || under.count > 0)
    facts.push({
      name: 'underReplicated',
      label: say('Ledgers with too few copies', '副本不足的 Ledger'),
      value: `${under.isAll ? '' : '≥ '}${figure(under.count).en}`,
      from: under.isAll ? [] : [under.top],
    });
  return facts;
}

function bookieTable(bookies: Bookies, under: UnderReplication): Table {
  const { cookies, available, readOnly, alive, missing } = bookies;
  const stateOf = (name: string): Cell => {
    if (missing.includes(name)) return { text: say('not registered', '未注册'), tone: 'warn' };
    if (readOnly.names.includes(name)) return { text: say('read-only', '只读'), tone: 'warn' };
    return alive.has(name)
      ? { text: say('available', '可用'), tone: 'good' }
      : { text: say('not read', '未读取') };
  };
  const all = namesOf(bookies);
  return {
    name: 'bookies',
    label: say('Bookies', 'Bookie'),
    columns: [say('Bookie', 'Bookie'), say('State', '状态'), say('Affected ledgers', '受影响的 Ledger')],
    total: all.length,
    rows: all
      .slice(0, 200)
      .map((name): Cell[] => [
        { text: name, path: joinPath(cookies.names.includes(name) ? cookies.path : available.path, name) },
        stateOf(name),
        { text: under.missing.has(name) ? `${under.isSample ? '≥ ' : ''}${under.missing.get(name)}` : '' },
      ]),
    from: exactly(cookies.path, available.path, readOnly.path, under.top),
  };
}

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const [layout] = await reader.someZnodes([joinPath(root, 'LAYOUT')]);
  if (layout === null) return null;
  if (layout !== undefined && !wasSeen && !/^\d/.test(utf8Text(layout))) return null;
  const bookies = await readBookies(reader, root);
  const { cookies, available, alive } = bookies;
  const recovery = await readRecovery(reader, root, bookies);
  const under = await underReplicated(reader, root);
  const holders = await readHolders(reader, available.path, available.names);
  const announced = holders.map((one) => ({ ...one, address: one.name }));
  return {
    title: root,
    facts: factsOf(bookies, under),
    findings: [
      ...bookieFindings(root, bookies, recovery),
      ...recoveryFindings(root, under, recovery),
      ...(await cookieFindings(reader, root, cookies, [...alive])),
      ...derivedFrom([available.path], persistentFindings(say('A bookie', '有 Bookie'), holders)),
      ...derivedFrom([available.path], loopbackFindings(announced, 'advertisedAddress')),
    ],
    skipped: skippedChecks(bookies, recovery),
    tables: [bookieTable(bookies, under)],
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
  report,
};
