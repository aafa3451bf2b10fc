import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import type { DubboInstance } from './applications';
import type { Directory, InterfaceSummary, Registered } from './directory';
import { isEnabled, parameterOf, type Entry } from './entries';
import { isUnserved, type Interface } from './read-interface';

/** Each instance of an application counts once for each of its interfaces, so a small tree can have very many. */
const registeredMax = 200_000;
const textMax = 300;
const defaultWeight = '100';

const cut = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`);

/** Dubbo does not always put an IPv6 address in brackets. A provider's address ends with a port, and a consumer's rarely. */
function hostOf(address: string, hasPort: boolean): string {
  const bracketed = /^\[(.*)\]/.exec(address)?.[1];
  if (bracketed !== undefined) return bracketed;
  return hasPort || address.indexOf(':') === address.lastIndexOf(':')
    ? address.replace(/:\d+$/, '')
    : address;
}

/** An entry stays the same object from round to round. */
const rows = new WeakMap<Entry, Registered>();

function fromUrl(name: string, entry: Entry, isProvider: boolean): Registered {
  return rows.getOrInsertComputed(entry, () => rowOf(name, entry, isProvider));
}

function rowOf(name: string, entry: Entry, isProvider: boolean): Registered {
  // A user and a password can precede the host.
  const address = cut(entry.address.slice(entry.address.lastIndexOf('@') + 1));
  const field = (key: string): string => cut(parameterOf(entry, key));
  return {
    path: entry.path,
    interface: name,
    application: field('application'),
    host: hostOf(address, isProvider),
    address,
    group: field('group'),
    version: field('version'),
    weight: isProvider ? field('weight') || defaultWeight : null,
    isEnabled: isEnabled(entry),
  };
}

const fromInstance = (name: string, { application, address, path }: DubboInstance): Registered => ({
  path,
  interface: name,
  application,
  host: hostOf(address, true),
  address,
  group: '',
  version: '',
  weight: null,
  isEnabled: true,
});

const summaryOf = (one: Interface): InterfaceSummary => ({
  name: one.name,
  path: one.path,
  providers: one.providerCount,
  consumers: one.consumerCount,
  versions: [...new Set(one.providers.map((entry) => cut(parameterOf(entry, 'version'))))].filter(Boolean),
  rules: one.overrides.length,
  isUnserved: isUnserved(one),
  isPartial: one.isPartial,
});

/** Rules, and the Stats of single providers, do not change who is registered. */
const isRegistration = (root: string, path: string): boolean =>
  !isWithin(path, joinPath(root, 'config')) &&
  !['routers', 'configurators'].includes(nodeName(path)) &&
  (path === '/' || nodeName(parentPath(path)) !== 'providers');

export async function directoryOf(
  reader: LensReader,
  root: string,
  interfaces: readonly Interface[],
): Promise<Directory> {
  const providers: Registered[] = [];
  const consumers: Registered[] = [];
  const summaries: InterfaceSummary[] = [];
  for (const one of interfaces) {
    summaries.push(summaryOf(one));
    await reader.yieldIfDue();
  }
  for (const one of interfaces) {
    if (providers.length + consumers.length >= registeredMax) {
      reader.noteSkipped(root);
      break;
    }
    for (const entry of one.providers) providers.push(fromUrl(one.name, entry, true));
    for (const instance of one.instances) providers.push(fromInstance(one.name, instance));
    for (const entry of one.consumers) consumers.push(fromUrl(one.name, entry, false));
    await reader.yieldIfDue();
  }
  summaries.sort((left, right) => +right.isUnserved - +left.isUnserved || (left.name < right.name ? -1 : 1));
  const folders = new Set(
    interfaces.flatMap(({ candidates }) =>
      candidates.filter((one) => !one.isForeign).map(({ instance }) => instance.folder),
    ),
  );
  return {
    interfaces: summaries,
    providers,
    consumers,
    instanceFolders: [...folders],
    from: (path) => isRegistration(root, path),
  };
}
