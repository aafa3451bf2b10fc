import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import type { Instance, Instances } from './applications';
import type { Directory, InterfaceSummary, Registered } from './directory';
import { isEnabled, parameterOf, type Entry } from './entries';
import { isUnserved, type Interface } from './providers';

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

function fromUrl(name: string, entry: Entry, isProvider: boolean): Registered {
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

const fromInstance = (name: string, { application, address, parent }: Instance): Registered => ({
  path: joinPath(parent, address),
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
});

/** `mapped` has the interfaces without a znode of their own, or is null if they could not be listed. */
export async function directoryOf(
  reader: LensReader,
  interfaces: readonly Interface[],
  mapped: readonly (Instances & { readonly name: string })[] | null,
): Promise<Directory> {
  const providers: Registered[] = [];
  const consumers: Registered[] = [];
  let isComplete = mapped !== null;
  for (const one of [
    ...interfaces,
    ...(mapped ?? []).map((own) => ({ ...own, providers: [], consumers: [] })),
  ]) {
    const isFull = providers.length + consumers.length >= registeredMax;
    if (one.isPartial || isFull) isComplete = false;
    if (isFull) break;
    for (const entry of one.providers) providers.push(fromUrl(one.name, entry, true));
    for (const instance of one.instances) providers.push(fromInstance(one.name, instance));
    for (const entry of one.consumers) consumers.push(fromUrl(one.name, entry, false));
    await reader.yieldIfDue();
  }
  const summaries = interfaces.map(summaryOf).sort((left, right) => +right.isUnserved - +left.isUnserved);
  return { interfaces: summaries, providers, consumers, isComplete };
}
