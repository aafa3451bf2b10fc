import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader, type Report } from '../lens';
import { exactly } from '../listing';
import { numberOf, utf8Text } from '../values';
import { figure, shorten } from '../phrases';
import { replicaSubject } from './replica';

/** A database with the Replicated engine (DatabaseReplicated.cpp): all replicas execute the same query log. */

const behindMax = 10;

/** Older releases write no `active` znode, so its absence counts only if another replica has one. */
async function checkActivity(
  reader: LensReader,
  root: string,
  names: readonly string[],
): Promise<Pick<Report, 'findings' | 'skipped'>> {
  const parent = joinPath(root, 'replicas');
  const stats = await reader.someStats(names.map((name) => joinPath(parent, `${name}/active`)));
  const inactive = names.filter((_, index) => stats[index] === null);
  const subjectOf = (name: string) => replicaSubject({ name, path: joinPath(parent, name) });
  if (!stats.some(Boolean)) {
    const why = say('no replica of the database is marked as active', '数据库的所有副本都没有活跃标记');
    const skipped = inactive.map((name) => ({
      subject: subjectOf(name).name,
      kinds: [`inactive ${name}`],
      why,
    }));
    return { findings: [], skipped };
  }
  const findings = inactive.map((name): Finding => ({
    kind: `inactive ${name}`,
    subject: subjectOf(name),
    isDown: true,
    tone: 'warn',
    is: say(
      `Replicated database at ${root}: ${shorten(name)} is not active`,
      `Replicated 数据库 ${root}：${shorten(name)} 不活跃`,
    ),
    next: say(
      'Queries that change tables wait for every replica. Check that ClickHouse is running there, and read its log.',
      '修改表的语句要等待所有副本。请检查对应主机上的 ClickHouse 是否在运行，并查看日志。',
    ),
    since: null,
    command: null,
    path: joinPath(parent, name),
    from: [joinPath(parent, name)],
    isBrief: true,
  }));
  return { findings };
}

export async function databaseReport(reader: LensReader, root: string): Promise<Report | null> {
  const newestPath = joinPath(root, 'max_log_ptr');
  const [newest] = await reader.someZnodes([newestPath]);
  const parent = joinPath(root, 'replicas');
  const names = (await reader.someChildren(parent)).filter((name) => name.includes('|'));
  const last = numberOf(utf8Text(newest ?? null));
  if ((last === null && newest !== undefined) || names.length === 0) return null;
  const pointers = await reader.someZnodes(names.map((name) => joinPath(parent, `${name}/log_ptr`)));
  const replicas = names.map((name, index) => {
    const own = numberOf(utf8Text(pointers[index] ?? null));
    return {
      name,
      path: joinPath(parent, name),
      behind: own === null || last === null ? null : Math.max(0, last - own),
    };
  });
  const late = replicas.filter(({ behind }) => behind !== null && behind > behindMax);
  const activity = await checkActivity(reader, root, names);
  return {
    title: root,
    facts: [
      {
        name: 'replicas',
        label: say('Replicas', '副本'),
        value: figure(replicas.length),
        path: parent,
        from: exactly(parent),
      },
      ...(last === null
        ? []
        : [{ name: 'queries', label: say('Newest query', '最新语句编号'), value: figure(last), from: [] }]),
    ],
    findings: [
      ...activity.findings,
      ...late.map(({ name, path, behind }): Finding => ({
        kind: `database ${name}`,
        subject: replicaSubject({ name, path }),
        tone: 'warn',
        is: say(
          `Replicated database at ${root}: ${shorten(name)} is ${figure(behind!).en} queries behind`,
          `Replicated 数据库 ${root}：${shorten(name)} 落后 ${figure(behind!).zh} 条语句`,
        ),
        next: say(
          'Check that ClickHouse is running there, and read its log.',
          '请检查对应主机上的 ClickHouse 是否在运行，并查看日志。',
        ),
        since: null,
        command: null,
        path,
        from: [newestPath, joinPath(path, 'log_ptr')],
        isBrief: true,
      })),
    ],
    skipped: activity.skipped,
    tables: [
      {
        name: 'replicas',
        label: say('Replicas', '副本'),
        columns: [say('Shard and replica', '分片与副本'), say('Queries behind', '落后语句数')],
        total: replicas.length,
        rows: replicas
          .slice(0, 100)
          .map(({ name, path, behind }) => [
            { text: name, path },
            { text: behind === null ? '' : figure(behind) },
          ]),
      },
    ],
    warnings: [
      {
        at: `${root}/**`,
        tone: 'danger',
        text: say(
          'ClickHouse keeps a replicated database here. Without these znodes, no server can change its tables.',
          '这里保存着 ClickHouse 的 Replicated 数据库。一旦缺少这些节点，所有 ClickHouse 实例都无法修改库中的表。',
        ),
        command: null,
      },
    ],
  };
}
