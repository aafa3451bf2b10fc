import { verdictStates } from '@/lib/api/applications/dubbo-verdicts';
import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import type { Applications, DubboInstance } from './applications';
import { compact } from './compact-entry';
import { decoded, entryOf, parameterOf, type Entry } from './entries';
import { listIn, referenceOf, type Reference } from './matching';
import { readSupply, type Declaration } from './supply';
import { hasRevision, judge, offersOf, type ServiceProviders, type ReferenceVerdict } from './verdict';

/** Reads the providers, consumers and rules of one interface. */

export const categories = ['providers', 'consumers', 'configurators', 'routers'] as const;

/** The consumers that ask for the same. */
export interface Demand {
  readonly reference: Reference;
  readonly consumers: readonly Entry[];
  readonly verdict: ReferenceVerdict;
}

export interface Interface extends ServiceProviders {
  /** Its znode, or else its mapping. */
  readonly path: string;
  /** Both may be missing. */
  readonly znode: string;
  readonly mapping: string;
  readonly isMappedOnly: boolean;
  readonly declared: readonly Declaration[];
  /** The subtrees that show whether it has a provider. */
  readonly sources: readonly string[];
  /** Where the instances of its applications were looked for. */
  readonly applicationPaths: readonly string[];
  readonly consumers: readonly Entry[];
  /** Leaves out those that a provider in `providers` serves. */
  readonly demands: readonly Demand[];
  /** The addresses of the providers, whether they are registered by interface or by application. */
  readonly addresses: readonly string[];
  /** The providers that are registered only by application. */
  readonly instances: readonly DubboInstance[];
  /** One of its counts may be too low. */
  readonly isPartial: boolean;
  readonly providerCount: number;
  readonly consumerCount: number;
}

export const isUnmet = ({ verdict }: Demand): boolean => verdictStates[verdict.reason] === 'unserved';
/** A rule that blocks calls is a finding of its own. */
export const isUnserved = ({ demands }: Interface): boolean =>
  demands.some((one) => isUnmet(one) && one.verdict.reason !== 'route');

/** The reader returns the same array until a list changes, so each round parses only the changed ones. */
const parsed = new WeakMap<readonly string[], { readonly parent: string; readonly entries: Entry[] }>();

function entriesOf(parent: string, names: readonly string[]): Entry[] {
  if (names.length === 0) return [];
  const known = parsed.get(names);
  if (known?.parent === parent) return known.entries;
  const entries = names.flatMap((name) => entryOf(parent, name) ?? []).map(compact);
  parsed.set(names, { parent, entries });
  return entries;
}

interface Category {
  /** Also counts names that are not URLs. */
  readonly count: number;
  readonly entries: readonly Entry[];
  readonly isWhole: boolean;
}

const noCategory: Category = { count: 0, entries: [], isWhole: true };

async function readCategory(reader: LensReader, parent: string): Promise<Category> {
  const { names, isAll } = await readListing(reader, parent);
  await reader.yieldIfDue();
  return { count: names.length, entries: entriesOf(parent, names), isWhole: isAll };
}

/** Hundreds of consumers have only a few references, so each reference is judged once. */
function demandsOf(consumers: readonly Entry[], available: ServiceProviders): Demand[] {
  const same = Map.groupBy(consumers, (one) => Object.values(referenceOf(one)).join('\n'));
  return [...same.values()].flatMap((own) => {
    const reference = referenceOf(own[0]!);
    const verdict = judge(reference, available);
    return verdict.reason === 'byInterface' ? [] : [{ reference, consumers: own, verdict }];
  });
}

export interface InterfaceOptions {
  /** Only `mapping` is known to name it. */
  readonly isMappedOnly?: boolean;
  /** A user asks for it, so it is read even if the registry has nothing of it. */
  readonly isAsked?: boolean;
}

/** `encoded` is the name of its znode. Returns null for a znode that is not an interface. */
export async function readInterface(
  applications: Applications,
  encoded: string,
  { isMappedOnly = false, isAsked = false }: InterfaceOptions = {},
): Promise<Interface | null> {
  const { reader, root } = applications;
  const path = joinPath(root, encoded);
  const name = decoded(encoded);
  const own = isMappedOnly ? [] : await reader.withoutRole().children(path);
  if (!own.includes('providers') && !own.includes('consumers') && !isMappedOnly && !isAsked) return null;
  const [providers = noCategory, consumers = noCategory, overrides = noCategory, routers = noCategory] =
    await Promise.all(
      categories.map(async (one) =>
        own.includes(one) ? readCategory(reader, joinPath(path, one)) : noCategory,
      ),
    );
  const mapping = joinPath(root, `mapping/${name}`);
  const { candidates, declared, sources, isPartial } = await readSupply(applications, {
    name,
    encoded,
    providers: providers.entries,
    named: [...new Set(consumers.entries.map((one) => parameterOf(one, 'provided-by')))].flatMap(listIn),
    isWanted: isAsked || consumers.count > 0,
  });
  const available: ServiceProviders = {
    name,
    providers: providers.entries,
    candidates,
    routers: routers.entries,
    overrides: overrides.entries,
    isRead: providers.isWhole && providers.entries.length === providers.count && !isPartial,
  };
  const instances = candidates
    .filter(
      (one) => one.twins.length === 0 && !one.isForeign && hasRevision(one) && offersOf(one, name).length > 0,
    )
    .map(({ instance }) => instance);
  return {
    ...available,
    path: isMappedOnly ? mapping : path,
    znode: path,
    mapping,
    isMappedOnly,
    declared,
    sources: [path, mapping, ...sources],
    applicationPaths: sources,
    consumers: consumers.entries,
    demands: demandsOf(consumers.entries, available),
    addresses: [...new Set([...providers.entries, ...instances].map(({ address }) => address))],
    instances,
    isPartial: !providers.isWhole || isPartial || !consumers.isWhole || !overrides.isWhole,
    providerCount: providers.count + instances.length,
    consumerCount: consumers.count,
  };
}
