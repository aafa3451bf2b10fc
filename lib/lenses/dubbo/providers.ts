import { groupBy } from '@/lib/base/group-by';
import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { derivedFrom } from '../listing';
import { counted, figure, listSome, shorten, shownNames } from '../phrases';
import { firstFindings, isLoopback, loopbackFindings } from '../references';
import type { Instance } from './applications';
import { isEnabled, parameterOf, variantOf, type Entry } from './entries';

/** Whether the consumers of each interface have a provider, and whether the providers' znodes can be trusted. */

export interface Interface {
  readonly name: string;
  readonly path: string;
  /** The subtrees that show whether it has a provider. */
  readonly sources: readonly string[];
  readonly providers: readonly Entry[];
  readonly consumers: readonly Entry[];
  readonly overrides: readonly Entry[];
  readonly routers: readonly Entry[];
  /** The consumers that none of the providers serves, although there are some. */
  readonly unmatched: readonly Entry[];
  /** The addresses of the providers, whether they are registered by interface or by application. */
  readonly addresses: readonly string[];
  /** The providers that are registered only by application. */
  readonly instances: readonly Instance[];
  /** Its providers of both kinds were read, so a missing one is a fact. */
  readonly areProvidersRead: boolean;
  /** One of its counts may be too low. */
  readonly isPartial: boolean;
  readonly providerCount: number;
  readonly consumerCount: number;
}

const hasNoProvider = ({ areProvidersRead, providerCount, consumerCount }: Interface): boolean =>
  areProvidersRead && providerCount === 0 && consumerCount > 0;
export const isUnserved = (one: Interface): boolean => hasNoProvider(one) || one.unmatched.length > 0;

function withoutProvider(interfaces: readonly Interface[]): Finding[] {
  const found = interfaces.filter(hasNoProvider);
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome(found.map(({ name }) => name));
  const addresses = new Set(found.flatMap((one) => one.consumers.map(({ address }) => address)));
  const consumers = Math.max(addresses.size, first.consumerCount);
  return [
    {
      kind: 'unserved',
      tone: 'danger',
      is: say(
        `${names.en} ${found.length === 1 ? 'has' : 'have'} no provider, and ${counted(consumers, 'consumer needs', 'consumers need')} one`,
        `${names.zh}${found.length > shownNames ? '接口' : ' '}没有提供者，但有 ${figure(consumers).zh} 个消费者订阅`,
      ),
      next: say(
        found.length === 1
          ? 'Start the application that provides it, and read its log.'
          : 'Start the applications that provide them, and read their logs.',
        '请启动提供者应用，并查看日志。',
      ),
      since: null,
      command: null,
      path: joinPath(first.path, 'providers'),
      from: found.flatMap(({ sources }) => sources),
      isBrief: true,
    },
  ];
}

function mismatch({ name, providers, unmatched, sources }: Interface): Finding {
  const withProtocol = unmatched.some((one) => parameterOf(one, 'protocol') !== '');
  const variants = (entries: readonly Entry[]) =>
    listSome([...new Set(entries.map((one) => variantOf(one, withProtocol)))]);
  const [wanted, offered] = [variants(unmatched), variants(providers)];
  const shown = shorten(name, 200);
  return {
    kind: `unmatched ${name}`,
    tone: 'danger',
    is: say(
      `${shown} has no provider with ${wanted.en}, and ${counted(unmatched.length, 'consumer needs', 'consumers need')} one`,
      `${shown} 没有匹配 ${wanted.zh} 的提供者，但有 ${figure(unmatched.length).zh} 个消费者订阅`,
    ),
    next: providers.some(isEnabled)
      ? say(
          `Its providers have ${offered.en}. Start a matching provider, or correct the consumers’ reference.`,
          `现有提供者为 ${offered.zh}。请启动匹配的提供者，或修改消费者的引用配置。`,
        )
      : say('All its providers are disabled. Enable one.', '提供者已全部禁用，请至少启用一个。'),
    since: null,
    command: null,
    path: unmatched[0]!.path,
    from: sources,
    isBrief: true,
  };
}

export const unservedFindings = (interfaces: readonly Interface[]): Finding[] => [
  ...withoutProvider(interfaces),
  ...firstFindings(interfaces.filter(({ unmatched }) => unmatched.length > 0).map(mismatch), 5),
];

/** Only one process can listen at an address, so the entries with earlier timestamps are left over. */
function replaced({ providers }: Interface): Entry[] {
  if (new Set(providers.map(({ address }) => address)).size === providers.length) return [];
  const keyOf = (one: Entry) => `${one.address} ${variantOf(one, true)}`;
  const startOf = (one: Entry) => Number(parameterOf(one, 'timestamp'));
  return [...groupBy(providers, keyOf).values()].flatMap((own) => {
    const newest = own.reduce((latest, one) => Math.max(latest, startOf(one)), -Infinity);
    return own.filter((one) => startOf(one) < newest);
  });
}

const addressesOf = (entries: readonly Entry[]) =>
  listSome([...new Set(entries.map(({ address }) => address))]);

function persistentFinding(persistent: readonly Entry[], old: readonly Entry[]): Finding {
  const [names, oldNames] = [addressesOf(persistent), addressesOf(old)];
  return {
    kind: 'persistent',
    tone: 'warn',
    is: say(
      `Providers are registered with persistent znodes: ${names.en}`,
      `提供者注册成了持久节点：${names.zh}`,
    ),
    next:
      old.length > 0
        ? say(
            `Such a znode stays when its provider is killed. ${oldNames.en} has registered again since. Delete its older znode, and set dynamic=true.`,
            `提供者进程被强制终止后，持久节点仍会残留。${oldNames.zh} 此后已重新注册。请删除旧节点，并设置 dynamic=true。`,
          )
        : say(
            'Such a znode stays when its provider is killed, and consumers keep calling it. Delete the znodes of providers that have stopped, and set dynamic=true.',
            '提供者进程被强制终止后，持久节点仍会残留，消费者会继续调用。请删除已停止的提供者留下的节点，并设置 dynamic=true。',
          ),
    since: null,
    command: null,
    path: (old[0] ?? persistent[0])!.path,
    from: persistent.map(({ path }) => path),
  };
}

function twiceFinding(old: readonly Entry[]): Finding {
  const names = addressesOf(old);
  return {
    kind: 'twice',
    tone: 'note',
    is: say(`Providers are registered twice: ${names.en}`, `提供者重复注册：${names.zh}`),
    next: say(
      'After a restart, the old entry is removed when its session expires. If it stays, two providers announce the same address.',
      '重启后，旧的注册信息会随会话过期而删除。如果一直不消失，说明两个提供者注册了同一地址。',
    ),
    since: null,
    command: null,
    path: old[0]!.path,
    isBrief: true,
  };
}

export async function registrationFindings(
  reader: LensReader,
  interfaces: readonly Interface[],
): Promise<Finding[]> {
  const replacedEntries = new Set(interfaces.flatMap(replaced));
  const checked = interfaces.flatMap(({ providers }) => providers);
  const stats = await reader.someStats(checked.map(({ path }) => path));
  const persistent = checked.filter((_, index) => stats[index]?.ephemeralOwner === 0n);
  const ephemeral = checked.filter((_, index) => (stats[index]?.ephemeralOwner ?? 0n) !== 0n);
  const isOld = (one: Entry): boolean => replacedEntries.has(one);
  const remote = interfaces.filter(
    ({ providers, consumers }) =>
      providers.some(({ address }) => isLoopback(address)) &&
      consumers.some(({ address }) => !isLoopback(address)),
  );
  const announced = remote.flatMap(({ name, providers, consumers }) =>
    [...providers, ...consumers.filter(({ address }) => !isLoopback(address))].map((one) => ({
      ...one,
      name,
    })),
  );
  return [
    ...(persistent.length > 0 ? [persistentFinding(persistent, persistent.filter(isOld))] : []),
    ...(ephemeral.some(isOld) ? [twiceFinding(ephemeral.filter(isOld))] : []),
    ...derivedFrom(
      remote.map(({ path }) => path),
      loopbackFindings(announced, 'DUBBO_IP_TO_REGISTRY'),
    ),
  ];
}
