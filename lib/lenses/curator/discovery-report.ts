import { joinPath, parentPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import {
  say,
  type Cell,
  type Finding,
  type LensReader,
  type Memory,
  type Report,
  type Warning,
} from '../lens';
import { figure, listSome, shorten } from '../phrases';
import { loopbackFindings, persistentFindings } from '../references';
import type { Flavour, CuratorInstance } from './discovery';
import { readServices } from './read-services';
import { remember, unservedFindings } from './vanished';

/** Whether the services of one flavour have instances that clients can use. */

/** Each write is compared with all warnings, so further instances share one. */
const ownWarningsMax = 1_000;

const noneInService = say('has no instance in service', '的所有实例都已下线');

function offFinding({ service, address, flavour, session, path }: CuratorInstance): Finding {
  const shown = shorten(service, 200);
  const endpoint = `http://${address}/actuator/serviceregistry`;
  return {
    kind: `off ${service}`,
    subject: { name: service, isApplication: true, paths: [parentPath(path)] },
    disclosure: { verdict: noneInService, isWhole: true },
    isDown: true,
    tone: 'warn',
    is: say(
      `${shown} ${noneInService.en}. Its instances are registered, but clients skip them`,
      `${shown} ${noneInService.zh}。实例仍在注册中心，但客户端不会调用`,
    ),
    next: say('If maintenance is over, put them back into service.', '如果维护已结束，请重新上线。'),
    since: null,
    command:
      flavour === 'springcloud'
        ? harmless(shell`curl -H 'Content-Type: application/json' -d '{"status":"UP"}' ${endpoint}`, {
            'a session holds the instance': session !== 0n,
          })
        : null,
    path,
    from: [parentPath(path)],
    isBrief: true,
  };
}

const outOfService = (instances: readonly CuratorInstance[]): Finding[] =>
  [...Map.groupBy(instances, ({ service }) => service).values()]
    .filter((own) => own.every(({ isOff }) => isOff))
    .map(([first]) => offFinding(first!));

function sameHost(root: string, instances: readonly CuratorInstance[]): Finding[] {
  const byService = Map.groupBy(instances, ({ service }) => service);
  const risky = [...byService].filter(
    ([, own]) => own.length > 1 && own[0]!.host !== '' && own.every(({ host }) => host === own[0]!.host),
  );
  // If all services run on one machine, as in tests, there is nothing to report.
  if (risky.length === 0 || new Set(instances.map(({ host }) => host)).size === 1) return [];
  const names = listSome(risky.map(([service]) => service));
  return [
    {
      kind: 'oneHost',
      tone: 'note',
      is: say(`All instances of ${names.en} run on one host`, `${names.zh} 的所有实例都在同一台主机上`),
      next: say(
        'If this host fails, the service is unavailable. Start an instance on another host.',
        '这台主机一旦故障，服务就不可用。请在其他主机上再启动一个实例。',
      ),
      since: null,
      command: null,
      path: joinPath(root, risky[0]![0]),
    },
  ];
}

const addressSettings: Readonly<Record<Flavour, string>> = {
  curator: 'ServiceInstance.address',
  dubbo: 'DUBBO_IP_TO_REGISTRY',
  springcloud: 'spring.cloud.zookeeper.discovery.instance-host',
};

function registrationFindings(flavour: Flavour, instances: readonly CuratorInstance[]): Finding[] {
  const dynamic = instances.filter(({ isDynamic }) => isDynamic);
  return [
    ...persistentFindings(
      say('An instance', '有实例'),
      dynamic.map(({ service, address, path, session }) => ({
        name: `${service} (${address})`,
        path,
        session,
      })),
    ),
    ...loopbackFindings(
      instances.map(({ service, address, path }) => ({ name: service, address, path })),
      addressSettings[flavour],
    ),
  ];
}

function instanceTable(instances: readonly CuratorInstance[]): Report['tables'][number] {
  return {
    name: 'instances',
    label: say('Instances', '实例'),
    columns: [
      say('Service', '服务'),
      say('Address', '地址'),
      say('State', '状态'),
      say('Registered', '注册时间'),
    ],
    total: instances.length,
    rows: instances
      .slice(0, 200)
      .map(({ service, path, address, isOff, lacksRevision, since, session }): Cell[] => [
        { text: service, path },
        { text: address, session },
        isOff
          ? { text: say('out of service', '已下线'), tone: 'warn' }
          : lacksRevision
            ? { text: say('no revision: consumers skip it', '缺少 revision，消费者会忽略'), tone: 'note' }
            : { text: say('in service', '服务中'), tone: 'good' },
        { text: '', at: since },
      ]),
  };
}

function warningsOf(root: string, instances: readonly CuratorInstance[]): Warning[] {
  const warning = (at: string, en: string, zh: string): Warning => ({
    at,
    tone: 'warn',
    text: say(en, zh),
    command: null,
  });
  const own = instances
    .slice(0, ownWarningsMax)
    .map(({ path, service, address }) =>
      warning(
        path,
        `Without this znode, clients of ${shorten(service)} cannot find ${shorten(address)}, even if it is running. Stop the instance instead.`,
        `一旦缺少此节点，即使 ${shorten(address)} 仍在运行，${shorten(service)} 的客户端也发现不了它。请改为停止实例。`,
      ),
    );
  return [
    ...own,
    warning(
      joinPath(root, '*'),
      'Clients find the instances of this service here.',
      '客户端从这里发现此服务的实例。',
    ),
  ];
}

const anyInstanceWarning = (root: string): Warning => ({
  at: joinPath(root, '*/*'),
  tone: 'warn',
  text: say(
    'Without its znode, clients cannot find an instance, even if it is running. Stop the instance instead.',
    '一旦缺少实例的节点，即使实例仍在运行，客户端也发现不了它。请改为停止实例。',
  ),
  command: null,
});

/** Reports one flavour, or returns null. If flavours share the root, each reports only the empty services that it remembers. */
export async function discoveryReport(
  reader: LensReader,
  root: string,
  flavour: Flavour,
  wasSeen: boolean,
  before: Memory,
  isService: (name: string) => boolean = () => true,
): Promise<Report | null> {
  const { instances: all, empty, names, unread, firstUnread } = await readServices(reader, root, isService);
  // Only a value shows the flavour. Without any, Curator's lens reports the root as unread.
  if (all.length === 0 && firstUnread !== undefined && flavour === 'curator')
    await reader.znodes([firstUnread]);
  const instances = all.filter((one) => one.flavour === flavour);
  const served = new Set(instances.map(({ service }) => service));
  const listed = new Set(names);
  const unlisted = [...before.keys()].filter((name) => !listed.has(name));
  const stats = await reader.someStats(unlisted.map((name) => joinPath(root, name)));
  const unknown = new Set([...unread, ...unlisted.filter((_, index) => stats[index] !== null)]);
  const memory = remember(before, served, listed, unknown, reader.now);
  const vanished = unlisted.filter((name) => memory.has(name) && !unknown.has(name));
  const isOnly = instances.length === all.length;
  const unserved = empty.filter((name) => isOnly || memory.has(name));
  if (instances.length === 0 && !(wasSeen && unserved.length + vanished.length > 0)) return null;
  const whole = instances.filter(({ service }) => !unread.has(service));
  const lacksWarnings = instances.length > ownWarningsMax || firstUnread !== undefined;
  return {
    title: root,
    facts: [
      { name: 'services', label: say('Services', '服务'), value: figure(served.size), path: root },
      { name: 'instances', label: say('Instances', '实例'), value: figure(instances.length) },
    ],
    findings: [
      ...unservedFindings(root, unserved, vanished),
      ...outOfService(whole),
      ...registrationFindings(flavour, instances),
      ...sameHost(root, whole),
    ],
    memory,
    serving: new Set(instances.flatMap(({ service, isOff }) => (isOff ? [] : service))),
    tables: [instanceTable(instances)],
    warnings: [...warningsOf(root, instances), ...(lacksWarnings ? [anyInstanceWarning(root)] : [])],
    names: new Map(instances.map(({ path, address }) => [path, address])),
  };
}
