import { joinPath } from '@/lib/protocol/path';
import { always, destructive } from '../command';
import { say, type Fact, type Finding, type LensReader, type Report } from '../lens';
import { readListing } from '../listing';
import { figure } from '../phrases';

/** The state of YARN's ResourceManager (ZKRMStateStore.java). Its applications often make an ensemble grow. */

/** The default of `yarn.resourcemanager.max-completed-applications` in Hadoop 2. Later releases lowered it. */
const applicationsMax = 10_000;

/** If some znodes are unread, `count` is a lower bound. */
interface Count {
  readonly count: number;
  readonly isAll: boolean;
}

/** With `appid-node.split-index`, applications are grouped in folders by the start of their ids. */
async function countSplit(reader: LensReader, level: string): Promise<Count> {
  const [stat] = await reader.someStats([level]);
  if (!stat) return { count: 0, isAll: stat === null };
  // YARN deletes an empty folder, so their number alone shows that there are too many applications.
  if (stat.numChildren > applicationsMax) {
    reader.noteSkipped(level);
    return { count: stat.numChildren, isAll: false };
  }
  const { names, isAll } = await readListing(reader, level);
  const folders = await reader.someStats(names.map((name) => joinPath(level, name)));
  return {
    count: folders.reduce((sum, folder) => sum + (folder?.numChildren ?? 0), 0),
    isAll: isAll && !folders.includes(undefined),
  };
}

async function countApplications(reader: LensReader, path: string): Promise<Count> {
  const top = joinPath(path, 'HIERARCHIES');
  const [own, hierarchies] = await reader.someStats([path, top]);
  const direct = Math.max(0, (own?.numChildren ?? 0) - (hierarchies === null ? 0 : 1));
  const levels = await Promise.all(
    ['1', '2', '3', '4'].map((name) => countSplit(reader, joinPath(top, name))),
  );
  return {
    count: levels.reduce((sum, { count }) => sum + count, direct),
    isAll: own !== undefined && levels.every(({ isAll }) => isAll),
  };
}

export async function storeReport(reader: LensReader, root: string): Promise<Report | null> {
  const applications = joinPath(root, 'RMAppRoot');
  const { count, isAll } = await countApplications(reader, applications);
  const findings: Finding[] =
    count <= applicationsMax
      ? []
      : [
          {
            kind: 'applications',
            tone: 'warn',
            is: say(
              `YARN keeps ${figure(count).en} applications in ZooKeeper`,
              `YARN 在 ZooKeeper 中保存了 ${figure(count).zh} 个应用`,
            ),
            next: say(
              'Each failover reads all of them. Lower this setting, and restart the ResourceManagers:',
              '每次故障转移都要读取全部应用。请调小以下配置，并重启 ResourceManager：',
            ),
            since: null,
            command: destructive(
              'yarn.resourcemanager.state-store.max-completed-applications=1000',
              say(
                'YARN deletes the records of older completed applications.',
                'YARN 会删除较早完成的应用的记录。',
              ),
              always,
            ),
            path: applications,
            from: [applications],
          },
        ];
  const facts: Fact[] = [
    { name: 'service', label: say('Service', '服务'), value: 'YARN ResourceManager', from: [] },
  ];
  // Only YARN can read a secured store.
  if (count > 0 || isAll)
    facts.push({
      name: 'applications',
      label: say('Applications', '应用'),
      value: figure(count),
      path: applications,
    });
  return {
    title: 'YARN',
    facts,
    findings,
    tables: [],
    warnings: [
      {
        at: `${root}/**`,
        tone: 'danger',
        text: say(
          'A ResourceManager that starts or takes over reads its applications and tokens here. Any that are missing are terminated. YARN’s own tool can remove an application while all ResourceManagers are stopped.',
          'ResourceManager 启动或接管时，从这里读取应用和令牌，缺失的会被终止。如需移除应用，可在所有 ResourceManager 停止后使用 YARN 自带的工具。',
        ),
        command: null,
      },
    ],
  };
}
