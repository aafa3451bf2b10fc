import { joinPath } from '@/lib/protocol/path';
import { ifAllowed } from '../hidden';
import { say, type Finding, type LensReader } from '../lens';
import { listSome } from '../phrases';
import { holderOf, persistentFindings } from '../references';
import { changedAt, fieldsIn, textOf, type Fields } from '../values';

/** The leader and the owner of each bundle name a broker by its URLs (LeaderBroker.java, NamespaceEphemeralData.java). */

const foldersMax = 100;
const bundlesMax = 500;
/** Pulsar gives a bundle this long to unload (namespaceBundleUnloadingTimeoutMs). */
const unloadMs = 60_000;
const addressFields = /^(?:brokerId|(?:service|native|http|webService|pulsarService)Url(?:Tls)?)$/;

/** Returns each `host:port` that a value names. */
export const addressesIn = (fields: Fields): string[] =>
  Object.entries(fields).flatMap(([name, value]) => {
    const text = addressFields.test(name) ? (textOf(value) ?? '') : '';
    return text === '' ? [] : [text.replace(/^[\w+]+:\/\/|\/$/g, '')];
  });

/** Whether the value names a broker, and not one of the registered ones. */
export function namesMissingBroker(fields: Fields, registered: ReadonlySet<string>): boolean {
  const addresses = addressesIn(fields);
  return addresses.length > 0 && !addresses.some((address) => registered.has(address));
}

/** Bundles are at `namespace/<tenant>/<namespace>/<range>`. Deeper ones are mostly the brokers' own heartbeats. */
async function bundlePaths(reader: LensReader, top: string): Promise<string[]> {
  let paths = [top];
  for (let depth = 0; depth < 3; depth += 1) {
    const parents = paths.slice(0, foldersMax);
    const lists = await Promise.all(parents.map((path) => reader.children(path)));
    paths = parents.flatMap((path, index) => (lists[index] ?? []).map((name) => joinPath(path, name)));
  }
  return paths.filter((path) => /\/0x[0-9a-f]+_0x[0-9a-f]+$/.test(path)).slice(0, bundlesMax);
}

export async function bundleFindings(
  reader: LensReader,
  root: string,
  registered: ReadonlySet<string>,
): Promise<Finding[]> {
  const top = joinPath(root, 'namespace');
  const znodes = await ifAllowed(async () => reader.znodes(await bundlePaths(reader, top)), []);
  const bundles = await Promise.all(
    znodes
      .filter((znode) => znode !== null && znode.data.length > 0)
      .map(async (znode) => ({
        ...holderOf(znode!.path.slice(top.length + 1), znode!),
        changedAt: changedAt(znode!.stat),
        fields: await fieldsIn(reader, znode),
      })),
  );
  const held = bundles.filter(({ session }) => session !== 0n);
  const orphans = held.filter(({ fields }) => namesMissingBroker(fields, registered));
  const unloading = held.filter(
    (one) => one.fields['disabled'] === true && reader.now - one.changedAt > unloadMs,
  );
  const findings = persistentFindings(
    say('The owner of a bundle', '有 Bundle 的所有者'),
    bundles.map((one) => ({ ...one, name: `${one.name} (${addressesIn(one.fields)[0] ?? '?'})` })),
  );
  const common = { since: null, command: null, isBrief: true } as const;
  if (orphans.length > 0) {
    const names = listSome(orphans.map(({ name }) => name));
    const owners = listSome([...new Set(orphans.map(({ fields }) => addressesIn(fields)[0]!))]);
    findings.push({
      ...common,
      kind: 'owner',
      tone: 'danger',
      is: say(
        `Bundles are owned by ${owners.en}, which is not a registered broker: ${names.en}`,
        `Bundle 归属于未注册的 Broker ${owners.zh}：${names.zh}`,
      ),
      next: say(
        'Clients of their topics are sent there until its session ends. Check whether that broker is still running, or is being shut down.',
        '该 Broker 的会话结束之前，相关 Topic 的客户端仍会路由过去。请检查它是仍在运行，还是正在关闭。',
      ),
      path: orphans[0]!.path,
    });
  }
  if (unloading.length > 0) {
    const names = listSome(unloading.map(({ name }) => name));
    findings.push({
      ...common,
      kind: 'unloading',
      tone: 'warn',
      is: say(`Bundles have not finished unloading: ${names.en}`, `Bundle 尚未卸载完成：${names.zh}`),
      next: say(
        'Lookups of their topics fail. Read the log of their owner.',
        '相关 Topic 的 Lookup 会失败。请查看所属 Broker 的日志。',
      ),
      path: unloading[0]!.path,
    });
  }
  return findings;
}
