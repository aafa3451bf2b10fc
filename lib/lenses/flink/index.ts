import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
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
  type Znode,
} from '../lens';
import { derivedFrom, exactly, readListing } from '../listing';
import { ifRead } from '../unread';
import { changedAt } from '../values';
import { counted, figure, listSome, shorten } from '../phrases';
import { holderOf, lockFindings, persistentFindings, readElection, type Holder } from '../references';
import { namedSubject, withSubject, withSubjectLimit } from '../subjects';

/** One Flink cluster, based on ZooKeeperUtils.java and ZooKeeperLeaderElectionHaServices.java. */

const abandonedMs = 86_400_000;
/** The names in Flink 2 and in Flink 1. */
const planFolders = ['execution-plans', 'jobgraphs'];
const hasPlans = (names: readonly string[]): boolean => planFolders.some((name) => names.includes(name));
const jobRowsMax = 100;
const componentRowsMax = 200;
const jobManager = { name: 'JobManager' };
const jobId = /^[0-9a-f]{32}$/;

/** The address is embedded in a serialized Java object. */
const addressIn = (text: string | null): string =>
  /(?:pekko|akka|https?)[\w.+-]*:\/\/[^"\\\s]+/.exec(text ?? '')?.[0] ?? '';

interface Component extends Holder {
  readonly znode: Znode;
}

interface Components {
  /** The components that have published an address. */
  readonly published: readonly Component[];
  /** The names of those that have not. A component whose znode is unread is in neither list. */
  readonly silent: readonly string[];
  readonly isAll: boolean;
}

async function readComponents(reader: LensReader, root: string): Promise<Components> {
  const listing = await readListing(reader, joinPath(root, 'leader'));
  const names = listing.names.filter((name) => name !== 'latch');
  const znodes = await reader.someZnodes(
    names.map((name) => joinPath(listing.path, `${name}/connection_info`)),
  );
  return {
    published: znodes.flatMap((znode, index) =>
      znode ? [{ ...holderOf(names[index]!, znode), znode }] : [],
    ),
    silent: names.filter((_, index) => znodes[index] === null),
    isAll: listing.isAll && !znodes.includes(undefined),
  };
}

/** Only a leader publishes addresses. A job that was cancelled has no plan. */
async function skippedJobs(reader: LensReader, plans: string): Promise<SkippedCheck[]> {
  const why = say('Flink has no leading JobManager', 'Flink 没有 Leader JobManager');
  const jobs = (await reader.someChildren(plans)).map((id) => namedSubject('job', id).name);
  return jobs.length === 0 ? [] : [...jobs, 'further jobs'].map((subject) => ({ subject, why }));
}

/** The JobManager that holds the latch publishes the address of each component, in its own session. */
async function checkLeader(
  reader: LensReader,
  root: string,
  plans: string,
  { published, silent }: Components,
): Promise<Pick<Report, 'findings' | 'skipped'>> {
  const parent = joinPath(root, 'leader');
  const latch = joinPath(parent, 'latch');
  const election = await ifRead(() => readElection(reader, latch), null);
  const holders = (election ?? []).map((znode) => holderOf('', znode));
  const [leader = null] = holders;
  const findings = [
    ...derivedFrom(
      [latch],
      [
        ...withSubject(
          jobManager,
          lockFindings(reader, say('The leading JobManager', 'Leader JobManager'), leader),
        ),
        ...persistentFindings(say('A standby JobManager', '有备用 JobManager'), holders.slice(1)),
      ],
    ),
    ...derivedFrom([parent], persistentFindings(say('A component', '有组件'), published)),
  ];
  if (election === null) return { findings };
  if (leader === null || leader.session === 0n)
    return { findings, skipped: await skippedJobs(reader, plans) };
  const jobs = (await reader.someChildren(plans)).map((id) => `job-${id}`);
  const expected = new Set(['dispatcher', 'resource_manager', 'rest_server', ...jobs]);
  const outdated = published.filter(({ session }) => session !== leader.session).map(({ name }) => name);
  const missing = [...silent, ...outdated].filter((name) => expected.has(name)).sort();
  const common = {
    tone: 'danger',
    next: say(
      'TaskManagers and clients cannot find the current leader. Its log shows whether it is still recovering.',
      'TaskManager 和客户端找不到当前的 Leader。可从 Leader 的日志查看是否仍在恢复。',
    ),
    since: null,
    command: null,
    from: [parent, plans, ...planFolders.map((name) => joinPath(root, name))],
    isBrief: true,
  } as const;
  const own = missing.filter((name) => !name.startsWith('job-'));
  const names = listSome(own);
  if (own.length > 0)
    findings.push({
      ...common,
      kind: 'published',
      subject: jobManager,
      is: say(
        `The leading JobManager has published no address for ${names.en}`,
        `Leader JobManager 尚未发布 ${names.zh} 的地址`,
      ),
      path: joinPath(parent, own[0]!),
    });
  const unreachable = missing
    .filter((name) => !own.includes(name))
    .map((name): Finding => {
      const id = name.slice('job-'.length);
      return {
        ...common,
        kind: `published ${name}`,
        subject: namedSubject('job', id),
        is: say(
          `Flink job ${shorten(id)} cannot be reached. The leading JobManager has published no address for it`,
          `Flink 作业 ${shorten(id)} 无法访问，Leader JobManager 尚未发布它的地址`,
        ),
        path: joinPath(parent, name),
      };
    });
  return { findings: [...findings, ...withSubjectLimit(reader, 'jobs', unreachable)] };
}

function stoppedFinding(reader: LensReader, root: string, jobs: number, changed: number | null): Finding {
  const isAbandoned = changed !== null && reader.now - changed > abandonedMs;
  return {
    kind: 'leader',
    subject: jobManager,
    isDown: true,
    affected: jobs,
    tone: isAbandoned ? 'note' : 'danger',
    is: isAbandoned
      ? say(
          `This Flink cluster has not run for a day or more, and still keeps ${counted(jobs, 'job')}`,
          `此 Flink 集群已至少一天没有运行，仍保留着 ${figure(jobs).zh} 个作业`,
        )
      : say(
          `No JobManager is running, and ${counted(jobs, 'job is waiting', 'jobs are waiting')}`,
          `没有正在运行的 JobManager，${figure(jobs).zh} 个作业在等待`,
        ),
    next: isAbandoned
      ? say(
          'If it was redeployed with a different high-availability.cluster-id, delete this subtree and its files in high-availability.storageDir.',
          '如果集群已换用其他 high-availability.cluster-id 重新部署，请删除这棵子树，以及 high-availability.storageDir 中对应的文件。',
        )
      : say(
          'A job resumes from its latest checkpoint, if it has one. Start a JobManager:',
          '有 Checkpoint 的作业会从最近的 Checkpoint 恢复。请启动 JobManager：',
        ),
    since: changed,
    command: isAbandoned ? null : harmless('bin/jobmanager.sh start', always),
    path: root,
    isBrief: true,
  };
}

function warningsOf(root: string, participants: number | null): Report['warnings'] {
  return [
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        'Flink records running jobs and their checkpoints here. Without this znode, a JobManager that starts or takes over cannot resume them. To cancel a job:',
        '这里记录着 Flink 运行中的作业和 Checkpoint。一旦缺少此节点，JobManager 启动或接管后无法恢复作业。如需取消作业，请执行：',
      ),
      command: harmless('bin/flink stop JOB', { 'a JobManager is running': (participants ?? 0) > 0 }),
    },
  ];
}

/** Returns null if that is unknown. Only checkpoints show it: all other znodes are written when a cluster starts. */
async function lastRunOf(reader: LensReader, root: string): Promise<number | null> {
  const parent = joinPath(root, 'jobs');
  const jobs = (await reader.children(parent)).map((id) => joinPath(parent, id));
  const checkpoints = await reader.stats(jobs.map((job) => joinPath(job, 'checkpoints')));
  const withCheckpoints = jobs.filter((_, index) => (checkpoints[index]?.numChildren ?? 0) > 0);
  const counters = await reader.stats(withCheckpoints.map((job) => joinPath(job, 'checkpoint_id_counter')));
  const times = counters.flatMap((stat) => (stat === null ? [] : [changedAt(stat)]));
  return times.length === 0 ? null : times.reduce((latest, time) => Math.max(latest, time));
}

async function componentTable(
  reader: LensReader,
  root: string,
  { published, isAll }: Components,
): Promise<Table> {
  const rows: Cell[][] = [];
  for (const { name, path, znode } of published.slice(0, componentRowsMax))
    rows.push([
      { text: name, path },
      { text: shorten(addressIn(await reader.text(znode)), 200) },
      { text: '', at: changedAt(znode.stat) },
    ]);
  return {
    name: 'components',
    label: say('Leaders', 'Leader'),
    columns: [say('Component', '组件'), say('Address', '地址'), say('Since', '起始时间')],
    total: published.length,
    rows,
    from: isAll ? [] : [joinPath(root, 'leader')],
  };
}

async function jobTable(reader: LensReader, parent: string, ids: readonly string[]): Promise<Table> {
  const shown = ids.slice(0, jobRowsMax);
  const checkpoints = await reader.someStats(shown.map((id) => joinPath(parent, `${id}/checkpoints`)));
  return {
    name: 'jobs',
    label: say('Jobs', '作业'),
    columns: [say('Job', '作业'), say('Checkpoints kept', '保留的 Checkpoint')],
    total: ids.length,
    rows: shown.map((id, index): Cell[] => [
      { text: id, path: joinPath(parent, id) },
      { text: checkpoints[index] === undefined ? '' : String(checkpoints[index]?.numChildren ?? 0) },
    ]),
    from: [parent],
  };
}

interface Plans {
  readonly path: string;
  /** The number of jobs that a JobManager would resume, or null if it is unread. */
  readonly count: number | null;
}

async function readPlans(reader: LensReader, root: string, names: readonly string[]): Promise<Plans> {
  // An upgrade leaves both folders.
  const kept = planFolders.filter((name) => names.includes(name));
  const folders = (kept.length > 0 ? kept : ['jobs']).map((name) => joinPath(root, name));
  const stats = await reader.someStats(folders);
  const used = stats.findIndex((stat) => (stat?.numChildren ?? 0) > 0);
  if (used >= 0) return { path: folders[used]!, count: stats[used]!.numChildren };
  return { path: folders[0]!, count: stats.includes(undefined) ? null : 0 };
}

/** Returns the number of JobManagers, or null if it is unknown. */
function participantsOf(latch: Stat | null | undefined, { published, isAll }: Components): number | null {
  if (latch !== null) return latch?.numChildren ?? null;
  if (published.some(({ session }) => session !== 0n)) return 1;
  return isAll ? 0 : null;
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const names = await reader.withoutRole().children(root);
  const plans = await readPlans(reader, root, names);
  const [latch] = await reader.someStats([joinPath(root, 'leader/latch')]);
  const components = await readComponents(reader, root);
  const jobs = await readListing(reader, joinPath(root, 'jobs'));
  const hasComponents = components.published.length > 0 || !components.isAll;
  // The latch is a container, so ZooKeeper deletes it after the last JobManager stops.
  if (latch === null && !hasComponents && !(hasPlans(names) && jobs.names.some((id) => jobId.test(id))))
    return null;
  const participants = participantsOf(latch, components);
  const waiting = plans.count ?? 0;
  const checked = await checkLeader(reader, root, plans.path, components);
  const findings = [...checked.findings];
  if (participants === 0 && waiting > 0)
    findings.unshift(
      stoppedFinding(reader, root, waiting, await ifRead(() => lastRunOf(reader, root), null)),
    );
  const facts: Fact[] = [];
  if (participants !== null)
    facts.push({
      name: 'jobManagers',
      label: say('JobManagers', 'JobManager'),
      value: String(participants),
      path: joinPath(root, 'leader'),
      from: [],
    });
  const count = Math.max(waiting, jobs.names.length);
  if (count > 0 || (plans.count !== null && jobs.isAll))
    facts.push({
      name: 'jobs',
      label: say('Jobs', '作业'),
      value: figure(count),
      path: plans.path,
      from: exactly(jobs.path, ...planFolders.map((name) => joinPath(root, name))),
    });
  return {
    title: root,
    facts,
    findings,
    skipped: checked.skipped,
    tables: [await componentTable(reader, root, components), await jobTable(reader, jobs.path, jobs.names)],
    warnings: warningsOf(root, participants),
  };
}

export const flink: Lens = {
  system: 'flink',
  name: 'Flink',
  rootAt: (path, names) =>
    path !== '/' &&
    [names.includes('leader'), names.includes('jobs'), hasPlans(names)].filter(Boolean).length >= 2
      ? path
      : null,
  usualNames: ['flink'],
  owns: ['leader', 'jobs', ...planFolders],
  report,
};
