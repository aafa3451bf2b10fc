import { joinPath, parentPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { derivedFrom } from '../listing';
import { readEach } from '../lists';
import { listSome, shorten } from '../phrases';
import { holderOf, persistentFindings } from '../references';
import { namedSubject } from '../subjects';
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
  for (const [owner, own] of Map.groupBy(orphans, ({ fields }) => addressesIn(fields)[0]!)) {
    const names = listSome(own.map(({ name }) => name));
    findings.push({
      ...common,
      kind: `owner ${owner}`,
      subject: namedSubject('broker', owner),
      affected: own.length,
      tone: 'danger',
      is: say(
        `Pulsar broker ${shorten(owner)} is not registered, but still owns bundles: ${names.en}`,
        `Pulsar Broker ${shorten(owner)} 未注册，但仍持有 Bundle：${names.zh}`,
      ),
      next: say(
        'Clients of their topics are sent there until its session ends. Check whether that broker is still running, or is being shut down.',
        '该 Broker 的会话结束之前，相关 Topic 的客户端仍会路由过去。请检查它是仍在运行，还是正在关闭。',
      ),
      path: own[0]!.path,
      from: [top, brokers.path],
    });
  }
  for (const [folder, own] of Map.groupBy(unloading, ({ path }) => parentPath(path))) {
    const names = listSome(own.map(({ name }) => name));
    findings.push({
      ...common,
      kind: `unloading ${folder}`,
      subject: namedSubject('namespace', folder.slice(top.length + 1), folder),
      affected: own.length,
      tone: 'warn',
      is: say(`Bundles have not finished unloading: ${names.en}`, `Bundle 尚未卸载完成：${names.zh}`),
      next: say(
        'Lookups of their topics fail. Read the log of their owner.',
        '相关 Topic 的 Lookup 会失败。请查看所属 Broker 的日志。',
      ),
      path: own[0]!.path,
      from: [top],
    });
  }
  return findings;
}
