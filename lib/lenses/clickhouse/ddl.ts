import { joinPath, nodeName } from '@/lib/protocol/path';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { always, harmless } from '../command';
import { say, type Finding, type LensReader, type Report, type Znode } from '../lens';
import { createdAt, linesOf, utf8Text } from '../values';
import { listSome, figure, shorten } from '../phrases';
import { quoted } from './sql';

/** The queue of `ON CLUSTER` queries (DDLTask.cpp, DDLWorker.cpp): each host of a query answers below `finished`. */

const stuckMs = 600_000;
const readMax = 200;
export const queryName = 'query-';

interface Query {
  readonly path: string;
  readonly what: string;
  readonly since: number;
  /** The hosts that have not started the query, and those that are running it. */
  readonly notStarted: readonly string[];
  readonly working: readonly string[];
  readonly hosts: number;
}

/** Decodes a name such as `h%2E1:9000`. */
function readableHost(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** A query can contain passwords, so only its first words are shown. */
export function firstWords(query: string): string {
  const text = query.replace(/\\n|\s+/g, ' ').trim();
  const cluster = / ON CLUSTER /i.exec(text);
  return shorten(cluster === null ? text.split(' ').slice(0, 3).join(' ') : text.slice(0, cluster.index), 60);
}

const hostsIn = (text: string): string[] =>
  [...text.matchAll(/'((?:[^'\\]|\\.)*)'/g)].map(([, host]) => host!);

async function queryOf(reader: LensReader, znode: Znode): Promise<Query | null> {
  const lines = linesOf(utf8Text(znode));
  const query = lines.get('query');
  if (query === undefined || !lines.has('version')) return null;
  const hosts = hostsIn(lines.get('hosts') ?? '');
  const [finished, active] = await Promise.all(
    ['finished', 'active'].map(async (part) => (await reader.children(joinPath(znode.path, part))) ?? hosts),
  );
  const open = hosts.filter((host) => !finished!.includes(host));
  return {
    path: znode.path,
    what: firstWords(query),
    since: createdAt(znode.stat),
    notStarted: open.filter((host) => !active!.includes(host)).map(readableHost),
    working: open.filter((host) => active!.includes(host)).map(readableHost),
    hosts: hosts.length,
  };
}

function waitFinding({ path, what, since, notStarted, working }: Query): Finding {
  const missing = listSome(notStarted.length > 0 ? notStarted : working);
  const busy = listSome(working);
  const also = notStarted.length > 0 && working.length > 0;
  const id = nodeName(path);
  return {
    kind: id,
    tone: 'warn',
    is:
      notStarted.length > 0
        ? say(
            `${what} ON CLUSTER is waiting: ${missing.en} did not answer${also ? `, and it is still running on ${busy.en}` : ''}`,
            `${what} ON CLUSTER 正在等待：${missing.zh} 无响应${also ? `，${busy.zh} 仍在执行` : ''}`,
          )
        : say(
            `${what} ON CLUSTER is still running on ${busy.en}`,
            `${what} ON CLUSTER 仍在 ${busy.zh} 上执行`,
          ),
    next: say(
      'Check that ClickHouse is running there and can reach ZooKeeper. To show each host’s response:',
      '请检查对应主机上的 ClickHouse 是否在运行、能否连接 ZooKeeper。查看各主机的响应：',
    ),
    since,
    command: harmless(
      `SELECT host, status, exception_text FROM system.distributed_ddl_queue WHERE entry = ${quoted(id)}`,
      always,
    ),
    path,
  };
}

/** Returns the newest names. If the list is too long to read, they are derived from the sequence number. */
async function newestNames(reader: LensReader, root: string): Promise<{ names: string[]; total: number }> {
  const names = await reader.children(root);
  if (names !== null) {
    const queries = names.filter((name) => name.startsWith(queryName));
    return { names: queries.slice(-readMax), total: queries.length };
  }
  const [stat = null] = await reader.stats([root]);
  if (stat === null) return { names: [], total: 0 };
  const next = nextSequence(stat);
  const count = Math.min(next, readMax);
  const numbers = Array.from({ length: count }, (_, index) => next - count + index);
  return {
    names: numbers.map((number) => `${queryName}${String(number).padStart(10, '0')}`),
    total: stat.numChildren,
  };
}

export async function ddlReport(reader: LensReader, root: string): Promise<Report | null> {
  const { names, total } = await newestNames(reader, root);
  const znodes = await reader.znodes(names.map((name) => joinPath(root, name)));
  const queries: Query[] = [];
  for (const znode of znodes) {
    const query = znode === null ? null : await queryOf(reader, znode);
    if (query !== null) queries.push(query);
  }
  if (queries.length === 0) return null;
  const open = queries.filter(({ notStarted, working }) => notStarted.length + working.length > 0);
  const late = open.filter(({ since }) => reader.now - since >= stuckMs);
  const ofAll = total > queries.length ? ` (${figure(queries.length).en} / ${figure(total).en})` : '';
  return {
    title: 'ON CLUSTER',
    facts: [
      {
        name: 'queries',
        label: say('Queries', '语句'),
        value: `${figure(queries.length).en}${ofAll}`,
        path: root,
      },
      { name: 'waiting', label: say('Pending queries', '未完成的语句'), value: figure(open.length) },
    ],
    findings: late.slice(-10).map(waitFinding),
    tables: [
      {
        name: 'queries',
        label: say('Queries waiting for hosts', '等待主机执行的语句'),
        columns: [
          say('Query', '语句'),
          say('Created', '创建时间'),
          say('Not answered', '无响应'),
          say('At work', '执行中'),
        ],
        total: open.length,
        rows: open
          .slice(-50)
          .reverse()
          .map(({ path, what, since, notStarted, working }) => [
            { text: what, path },
            { text: '', at: since },
            { text: listSome(notStarted), tone: notStarted.length > 0 ? 'warn' : undefined },
            { text: listSome(working) },
          ]),
      },
    ],
    warnings: [
      {
        at: `${root}/**`,
        tone: 'warn',
        text: say(
          'ClickHouse keeps ON CLUSTER queries here. If you delete one, hosts that have not run it yet skip it and diverge from the others. ClickHouse deletes old queries itself.',
          '这里保存着 ClickHouse 的 ON CLUSTER 语句。删除后，还没执行的主机会跳过这条语句，导致各主机不一致。旧语句由 ClickHouse 自动清理。',
        ),
        command: null,
      },
    ],
  };
}
