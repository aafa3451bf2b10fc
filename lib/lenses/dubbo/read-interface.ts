import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import { noInstances, readInstances, type Instances } from './applications';
import { compact } from './compact-entry';
import { decoded, entryOf, serves, variantOf, type Entry } from './entries';
import type { Interface } from './providers';

/** Reads the providers, consumers and rules of one interface. */

export const categories = ['providers', 'consumers', 'configurators', 'routers'] as const;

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

/** Hundreds of providers and consumers have only a few variants, so each variant is compared once. */
function unmatchedOf(providers: readonly Entry[], consumers: readonly Entry[]): Entry[] {
  const offers = [...new Map(providers.map((one) => [variantOf(one, true), one])).values()];
  return consumers.filter((consumer) => !offers.some((provider) => serves(provider, consumer)));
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

/** A team's role rarely covers the instances, but the team must learn that there are none. It learns nothing else of them. */
async function visibleInstances(reader: LensReader, root: string, name: string): Promise<Instances> {
  const whole = reader.withoutRole();
  const all = await readInstances(whole, root, name);
  return whole === reader || all.instances.length === 0 ? all : readInstances(reader, root, name);
}

/** Returns null for a znode that is not an interface. */
export async function readInterface(
  reader: LensReader,
  root: string,
  encoded: string,
): Promise<Interface | null> {
  const path = joinPath(root, encoded);
  const name = decoded(encoded);
  const own = await reader.withoutRole().children(path);
  if (!own.includes('providers') && !own.includes('consumers')) return null;
  const [providers = noCategory, consumers = noCategory, overrides = noCategory, routers = noCategory] =
    await Promise.all(
      categories.map(async (one) =>
        own.includes(one) ? readCategory(reader, joinPath(path, one)) : noCategory,
      ),
    );
  const { count: direct, entries } = providers;
  const unmatched = direct > 0 && entries.length === direct ? unmatchedOf(entries, consumers.entries) : [];
  const mapped =
    direct > 0 && unmatched.length === 0 ? noInstances : await visibleInstances(reader, root, name);
  const listed = new Set(entries.map(({ address }) => address));
  // The znodes do not show the versions of an instance that is registered only by application.
  const others = mapped.instances.filter(({ address }) => !listed.has(address));
  const areProvidersRead = providers.isWhole && !mapped.isPartial;
  return {
    name,
    path,
    sources: [path, ...mapped.sources],
    providers: entries,
    consumers: consumers.entries,
    overrides: overrides.entries,
    routers: routers.entries,
    unmatched: areProvidersRead && others.length === 0 ? unmatched : [],
    addresses: [...listed, ...others.map(({ address }) => address)],
    instances: others,
    areProvidersRead,
    isPartial: !areProvidersRead || !consumers.isWhole || !overrides.isWhole,
    providerCount: direct + others.length,
    consumerCount: consumers.count,
  };
}
