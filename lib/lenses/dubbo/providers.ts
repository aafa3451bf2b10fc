import { say, type Finding, type LensReader } from '../lens';
import { derivedFrom } from '../listing';
import { listSome } from '../phrases';
import { isLoopback, loopbackFindings } from '../references';
import { parameterOf, type Entry } from './entries';
import { offerOf } from './matching';
import type { Interface } from './read-interface';

/** Whether the providers' znodes can be trusted. */

/** Only one process can listen at an address, so the entries with earlier timestamps are left over. */
function replaced({ providers }: Interface): Entry[] {
  if (new Set(providers.map(({ address }) => address)).size === providers.length) return [];
  const keyOf = (one: Entry) => `${one.address} ${JSON.stringify(offerOf(one))}`;
  const startOf = (one: Entry) => Number(parameterOf(one, 'timestamp'));
  return [...Map.groupBy(providers, keyOf).values()].flatMap((own) => {
    const newest = own.reduce((latest, one) => Math.max(latest, startOf(one)), -Infinity);
    return own.filter((one) => startOf(one) < newest);
  });
}

const addressesOf = (entries: readonly Entry[]) =>
  listSome([...new Set(entries.map(({ address }) => address))]);

function persistentFinding(persistent: readonly Entry[], old: readonly Entry[]): Finding {
  const names = addressesOf(persistent);
  const oldNames = addressesOf(old);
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
