import { joinPath } from '@/lib/protocol/path';
import { always, destructive } from '../command';
import { ifAllowed } from '../hidden';
import { say, type Finding, type LensReader, type Report } from '../lens';
import { figure } from '../phrases';

/** The state of YARN's ResourceManager (ZKRMStateStore.java). Its applications often make an ensemble grow. */

/** The default of `yarn.resourcemanager.max-completed-applications` in Hadoop 2. Later releases lowered it. */
const applicationsMax = 10_000;

async function countBelow(reader: LensReader, path: string): Promise<number> {
  const [own = null] = await reader.stats([path]);
  const levels = ['1', '2', '3', '4'].map((level) => joinPath(path, `HIERARCHIES/${level}`));
  const parents = (
    await Promise.all(
      levels.map(async (level) =>
        ((await reader.children(level)) ?? []).map((name) => joinPath(level, name)),
      ),
    )
  ).flat();
  const split = await reader.stats(parents);
  const hasLevels = (await reader.stats([joinPath(path, 'HIERARCHIES')]))[0] !== null;
  const direct = Math.max(0, (own?.numChildren ?? 0) - (hasLevels ? 1 : 0));
  return split.reduce((sum, stat) => sum + (stat?.numChildren ?? 0), direct);
}

export async function storeReport(reader: LensReader, root: string): Promise<Report | null> {
  const applications = joinPath(root, 'RMAppRoot');
  // Only YARN can read a secured store.
  const count = await ifAllowed(() => countBelow(reader, applications), null);
  const findings: Finding[] =
    count === null || count <= applicationsMax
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
          },
        ];
  return {
    title: 'YARN',
    facts: [
      { name: 'service', label: say('Service', '服务'), value: 'YARN ResourceManager' },
      {
        name: 'applications',
        label: say('Applications', '应用'),
        value: count === null ? say('hidden', '已隐藏') : figure(count),
        path: applications,
      },
    ],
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
