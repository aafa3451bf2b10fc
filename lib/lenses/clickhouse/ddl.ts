import { joinPath, nodeName } from '@/lib/protocol/path';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { always, harmless } from '../command';
import { say, type Fact, type Finding, type LensReader, type Report, type Znode } from '../lens';
import { exactly } from '../listing';
import { backlogListMax, readEach } from '../lists';
import { namedSubject } from '../subjects';
import { createdAt, parseColonLines, utf8Text } from '../values';
import { counted, listSome, figure, shorten } from '../phrases';
import { quoted } from './sql';

/** The queue of `ON CLUSTER` queries (DDLTask.cpp, DDLWorker.cpp): each host of a query answers below `finished`. */

const stuckMs = 600_000;
/** Twice the number that ClickHouse keeps by default (max_tasks_in_queue). */
const readMax = 2_000;
/** A query changes only while it runs, so a watch saves most reads of a longer queue. */
const followedMin = 200;
export const queryName = 'query-';

interface Query {
  readonly path: string;
  readonly what: string;
  readonly since: number;
  /** The hosts that have not started the query, and those that are running it. */
  readonly notStarted: readonly string[];
  readonly working: readonly string[];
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
  const lines = parseColonLines(utf8Text(znode));
  const query = lines.get('query');
  if (query === undefined || !lines.has('version')) return null;
  const hosts = hostsIn(lines.get('hosts') ?? '');
  const finished = new Set(await reader.children(joinPath(znode.path, 'finished')));
  const open = hosts.filter((host) => !finished.has(host));
  const active = new Set(open.length === 0 ? [] : await reader.children(joinPath(znode.path, 'active')));
  return {
    path: znode.path,
    what: firstWords(query),
    since: createdAt(znode.stat),
    notStarted: open.filter((host) => !active.has(host)).map(readableHost),
    working: open.filter((host) => active.has(host)).map(readableHost),
  };
}

/** A host runs the queries in order, so its oldest one holds up the others. */
function waitFinding(host: string, waiting: readonly Query[]): Finding {
  const { path, what, since, working } = waiting[0]!;
  const id = nodeName(path);
  const name = shorten(host);
  const is = working.includes(host)
    ? say(
        `ClickHouse host ${name} is still running ${what} ON CLUSTER`,
        `ClickHouse 主机 ${name} 仍在执行 ${what} ON CLUSTER`,
      )
    : say(
        `ClickHouse host ${name} did not answer ${what} ON CLUSTER`,
        `ClickHouse 主机 ${name} 未响应 ${what} ON CLUSTER`,
      );
  const later = waiting.length - 1;
  return {
    kind: `host ${host}`,
    subject: namedSubject('host', host),
    affected: waiting.length,
    tone: 'warn',
    is:
      later === 0
        ? is
        : say(
            `${is.en}. ${counted(later, 'later query is', 'later queries are')} waiting`,
            `${is.zh}，之后还有 ${figure(later).zh} 条语句在等待`,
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
    from: waiting.map((query) => query.path),
  };
}

function hostFindings(late: readonly Query[]): Finding[] {
  const waits = late.flatMap((query) =>
    [...query.notStarted, ...query.working].map((host) => ({ host, query })),
  );
  return [...Map.groupBy(waits, ({ host }) => host)].map(([host, own]) =>
    waitFinding(
      host,
      own.map(({ query }) => query),
    ),
  );
}

interface Queue {
  readonly total: number;
  /** The newest queries, each undefined if it is unread. */
  readonly znodes: readonly (Znode | undefined)[];
  readonly paths: readonly string[];
}

/** The names of a long queue are derived from its sequence number, so some of them may not exist. */
function newestNames(stat: Stat): string[] {
  const next = nextSequence(stat);
  const count = Math.min(next, readMax);
  return Array.from(
    { length: count },
    (_, index) => queryName + String(next - count + index).padStart(10, '0'),
  );
}

async function readQueue(reader: LensReader, root: string): Promise<Queue> {
  const [stat = null] = await reader.stats([root]);
  const count = stat?.numChildren ?? 0;
  if (count >= followedMin) await reader.follow(root);
  const isLong = stat !== null && count > backlogListMax;
  const names = isLong ? newestNames(stat) : await reader.someChildren(root);
  const paths = names.filter((name) => name.startsWith(queryName)).map((name) => joinPath(root, name));
  const znodes = (await reader.someZnodes(paths)).filter((znode) => znode !== null);
  if (isLong && znodes.length < count) reader.noteSkipped(root);
  return { total: isLong ? count : znodes.length, znodes, paths };
}

/** Queries can contain passwords, so a mask may hide all their values. */
async function looksLikeQueue(reader: LensReader, { znodes, paths }: Queue): Promise<boolean> {
  if (!znodes.includes(undefined)) return false;
  const [finished] = await reader.someStats([joinPath(paths.at(-1)!, 'finished')]);
  return Boolean(finished);
}

export async function ddlReport(reader: LensReader, root: string): Promise<Report | null> {
  const queue = await readQueue(reader, root);
  const znodes = queue.znodes.filter((znode) => znode !== undefined);
  const queries = await readEach(reader, znodes, (znode) => queryOf(reader, znode));
  if (queries.length === 0 && !(await looksLikeQueue(reader, queue))) return null;
  const open = queries.filter(({ notStarted, working }) => notStarted.length + working.length > 0);
  const late = open.filter(({ since }) => reader.now - since >= stuckMs);
  const facts: Fact[] = [
    {
      name: 'queries',
      label: say('Queries', '语句'),
      value: figure(queue.total),
      path: root,
      from: exactly(root),
    },
  ];
  if (open.length > 0 || queries.length >= queue.total)
    facts.push({
      name: 'waiting',
      label: say('Pending queries', '未完成的语句'),
      value: figure(open.length),
    });
  return {
    title: 'ON CLUSTER',
    facts,
    findings: hostFindings(late),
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
