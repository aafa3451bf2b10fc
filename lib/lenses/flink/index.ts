import { joinPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report } from '../lens';
import { changedAt } from '../values';
import { counted, figure, listSome, shorten } from '../phrases';
import { holderOf, lockFindings, persistentFindings, readElection } from '../references';

/** One Flink cluster, based on ZooKeeperUtils.java and ZooKeeperLeaderElectionHaServices.java. */

const abandonedMs = 86_400_000;
/** The names in Flink 2 and in Flink 1. */
const planFolders = ['execution-plans', 'jobgraphs'];
const hasPlans = (names: readonly string[]): boolean => planFolders.some((name) => names.includes(name));
const jobId = /^[0-9a-f]{32}$/;

/** The address is embedded in a serialized Java object. */
const addressIn = (text: string | null): string =>
  /(?:pekko|akka|https?)[\w.+-]*:\/\/[^"\\\s]+/.exec(text ?? '')?.[0] ?? '';

interface Component {
  readonly name: string;
  readonly path: string;
  readonly address: string;
  readonly since: number;
  readonly session: bigint;
}

async function readComponents(reader: LensReader, root: string): Promise<Component[]> {
  const parent = joinPath(root, 'leader');
  const names = ((await reader.children(parent)) ?? []).filter((name) => name !== 'latch');
  const znodes = await reader.znodes(names.map((name) => joinPath(parent, `${name}/connection_info`)));
  const components: Component[] = [];
  for (const [index, znode] of znodes.entries()) {
    if (znode === null) continue;
    const address = addressIn(await reader.text(znode));
    components.push({
      name: names[index]!,
      path: znode.path,
      address,
      since: changedAt(znode.stat),
      session: znode.stat.ephemeralOwner,
    });
  }
  return components;
}

/** The JobManager that holds the latch publishes the address of each component, in its own session. */
async function leaderFindings(
  reader: LensReader,
  root: string,
  plans: string,
  components: readonly Component[],
): Promise<Finding[]> {
  const parent = joinPath(root, 'leader');
  const holders = (await readElection(reader, joinPath(parent, 'latch'))).map((znode) => holderOf('', znode));
  const [leader = null] = holders;
  const findings = [
    ...lockFindings(reader, say('The leading JobManager', 'Leader JobManager'), leader),
    ...persistentFindings(say('A standby JobManager', '有备用 JobManager'), holders.slice(1)),
    ...persistentFindings(say('A component', '有组件'), components),
  ];
  if (leader === null || leader.session === 0n) return findings;
  const jobs = ((await reader.children(plans)) ?? []).map((id) => `job-${id}`);
  const expected = new Set(['dispatcher', 'resource_manager', 'rest_server', ...jobs]);
  const published = components.filter(({ session }) => session === leader.session).map(({ name }) => name);
  const missing = ((await reader.children(parent)) ?? []).filter(
    (name) => expected.has(name) && !published.includes(name),
  );
  if (missing.length === 0) return findings;
  const names = listSome(missing);
  findings.push({
    kind: 'published',
    tone: 'danger',
    is: say(
      `The leading JobManager has published no address for ${names.en}`,
      `Leader JobManager 尚未发布 ${names.zh} 的地址`,
    ),
    next: say(
      'TaskManagers and clients cannot find the current leader. Its log shows whether it is still recovering.',
      'TaskManager 和客户端找不到当前的 Leader。可从 Leader 的日志查看是否仍在恢复。',
    ),
    since: null,
    command: null,
    path: joinPath(parent, missing[0]!),
    isBrief: true,
  });
  return findings;
}

function findingsOf(
  reader: LensReader,
  root: string,
  participants: number,
  jobs: number,
  changed: number | null,
): Finding[] {
  if (participants > 0 || jobs === 0) return [];
  const isAbandoned = changed !== null && reader.now - changed > abandonedMs;
  return [
    {
      kind: 'leader',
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
    },
  ];
}

function warningsOf(root: string, participants: number): Report['warnings'] {
  return [
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        'Flink records running jobs and their checkpoints here. Without this znode, a JobManager that starts or takes over cannot resume them. To cancel a job:',
        '这里记录着 Flink 运行中的作业和 Checkpoint。一旦缺少此节点，JobManager 启动或接管后无法恢复作业。如需取消作业，请执行：',
      ),
      command: harmless('bin/flink stop JOB', { 'a JobManager is running': participants > 0 }),
    },
  ];
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const names = (await reader.children(root)) ?? [];
  // An upgrade leaves both folders.
  const folders = planFolders.filter((name) => names.includes(name)).map((name) => joinPath(root, name));
  const kept = await reader.stats(folders);
  const plans =
    folders.find((_, index) => (kept[index]?.numChildren ?? 0) > 0) ?? folders[0] ?? joinPath(root, 'jobs');
  const [latch = null, graphs = null, jobs = null] = await reader.stats([
    joinPath(root, 'leader/latch'),
    plans,
    joinPath(root, 'jobs'),
  ]);
  const components = await readComponents(reader, root);
  const ids = (await reader.children(joinPath(root, 'jobs'))) ?? [];
  // The latch is a container, so ZooKeeper deletes it after the last JobManager stops.
  if (latch === null && components.length === 0 && !(hasPlans(names) && ids.some((id) => jobId.test(id))))
    return null;
  const participants = latch?.numChildren ?? Number(components.some(({ session }) => session !== 0n));
  const waiting = graphs?.numChildren ?? 0;
  const checkpoints = await reader.stats(
    ids.slice(0, 100).map((id) => joinPath(root, `jobs/${id}/checkpoints`)),
  );
  // Only checkpoints show when a cluster last ran. All other znodes are written when it starts.
  const stopped = ids.filter((_, index) => participants === 0 && (checkpoints[index]?.numChildren ?? 0) > 0);
  const counters = await reader.stats(
    stopped.map((id) => joinPath(root, `jobs/${id}/checkpoint_id_counter`)),
  );
  const times = counters.flatMap((stat) => (stat === null ? [] : [changedAt(stat)]));
  const changed = times.length === 0 ? null : Math.max(...times);
  return {
    title: root,
    facts: [
      {
        name: 'jobManagers',
        label: say('JobManagers', 'JobManager'),
        value: String(participants),
        path: joinPath(root, 'leader'),
      },
      {
        name: 'jobs',
        label: say('Jobs', '作业'),
        value: figure(Math.max(waiting, jobs?.numChildren ?? 0)),
        path: plans,
      },
    ],
    findings: [
      ...findingsOf(reader, root, participants, waiting, changed),
      ...(await leaderFindings(reader, root, plans, components)),
    ],
    tables: [
      {
        name: 'components',
        label: say('Leaders', 'Leader'),
        columns: [say('Component', '组件'), say('Address', '地址'), say('Since', '起始时间')],
        total: components.length,
        rows: components.map(({ name, path, address, since }): Cell[] => [
          { text: name, path },
          { text: shorten(address, 200) },
          { text: '', at: since },
        ]),
      },
      {
        name: 'jobs',
        label: say('Jobs', '作业'),
        columns: [say('Job', '作业'), say('Checkpoints kept', '保留的 Checkpoint')],
        total: ids.length,
        rows: ids
          .slice(0, 100)
          .map((id, index): Cell[] => [
            { text: id, path: joinPath(root, `jobs/${id}`) },
            { text: String(checkpoints[index]?.numChildren ?? 0) },
          ]),
      },
    ],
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
  readsMax: 2_000,
  report,
};
