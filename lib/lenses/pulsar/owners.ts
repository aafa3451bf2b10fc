import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { derivedFrom } from '../listing';
import { readEach } from '../lists';
import { listSome } from '../phrases';
import { holderOf, persistentFindings } from '../references';
import { changedAt, fieldsIn } from '../values';
import { addressesIn, namesMissingBroker, type Brokers } from './brokers';

/** Checks the owner of each bundle (NamespaceEphemeralData.java). */

/** Pulsar gives a bundle this long to unload (namespaceBundleUnloadingTimeoutMs). */
const unloadMs = 60_000;

/** Bundles are at `namespace/<tenant>/<namespace>/<range>`. Deeper ones are mostly the brokers' own heartbeats. */
async function bundlePaths(reader: LensReader, top: string): Promise<string[]> {
  let paths = [top];
  for (let depth = 0; depth < 3; depth += 1) {
    const lists = await readEach(reader, paths, async (path) =>
      (await reader.someChildren(path)).map((name) => joinPath(path, name)),
    );
    paths = lists.flat();
  }
  return paths.filter((path) => /\/0x[0-9a-f]+_0x[0-9a-f]+$/.test(path));
}

export async function bundleFindings(reader: LensReader, root: string, brokers: Brokers): Promise<Finding[]> {
  const top = joinPath(root, 'namespace');
  // A bundle changes only when it moves, and no Stat shows in advance how many there are.
  await reader.follow(top);
  const znodes = await reader.someZnodes(await bundlePaths(reader, top));
  const bundles = await readEach(reader, znodes, async (znode) => {
    if (!znode || znode.data.length === 0) return null;
    const fields = await fieldsIn(reader, znode);
    return {
      ...holderOf(znode.path.slice(top.length + 1), znode),
      fields,
      isOrphan: namesMissingBroker(fields, brokers) === true,
      isStuck: fields['disabled'] === true && reader.now - changedAt(znode.stat) > unloadMs,
    };
  });
  const held = bundles.filter(({ session }) => session !== 0n);
  const orphans = held.filter(({ isOrphan }) => isOrphan);
  const unloading = held.filter(({ isStuck }) => isStuck);
  const persistent = bundles
    .filter(({ session }) => session === 0n)
    .map((one) => ({ ...one, name: `${one.name} (${addressesIn(one.fields)[0] ?? '?'})` }));
  const findings = derivedFrom(
    [top],
    persistentFindings(say('The owner of a bundle', '有 Bundle 的所有者'), persistent),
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
      from: [top, brokers.path],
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
      from: [top],
    });
  }
  return findings;
}
