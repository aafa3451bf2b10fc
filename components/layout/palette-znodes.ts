import { classNameAt } from '@/lib/base/dotted-names';
import { interfaceIn, requestIn } from './dubbo-errors';
import {
  isClassName,
  keyTextOf,
  providersPathOf,
  type ServiceRequest,
} from '@/lib/api/applications/dubbo-keys';
import { nameRanker, nameRanks } from '@/lib/api/applications/name-matches';
import { dubboFolders } from '@/lib/api/applications/registry-filter';
import { percentDecoded } from '@/lib/base/url-names';
import { ancestorPaths, joinPath, nodeName, parentPath, pathDepth } from '@/lib/protocol/path';
import type { KnownNames } from '@/lib/queries/known-names';

/** Finds the palette's znodes, and Dubbo's hosts and applications, among the names that are already known. */

export type KnownEntry = { readonly name: string; readonly isWhole: boolean } & (
  | { readonly kind: 'znode'; readonly path: string }
  /** The list of a Dubbo service's providers. `name` is the service. */
  | { readonly kind: 'providers'; readonly path: string; readonly root: string }
  /** The same list, with the answer for a key or an error message. `name` is the key. */
  | {
      readonly kind: 'request';
      readonly path: string;
      readonly root: string;
      readonly request: ServiceRequest;
    }
  | { readonly kind: 'host' | 'application'; readonly root: string }
);

type Registry = KnownNames['registries'][number];

const kinds: readonly string[] = [
  'znode',
  'providers',
  'request',
  'host',
  'application',
] satisfies KnownEntry['kind'][];
export const isKnownEntry = (entry: { readonly kind: string }): entry is KnownEntry =>
  kinds.includes(entry.kind);

/** The offers to search stay in view below these. */
const shownMax = 8;
/** More are ranked than shown, because some turn out to be deleted. */
const rankedMax = 40;
const textLeast = 2;

interface Candidate {
  readonly kind: 'znode' | 'providers' | 'host' | 'application';
  readonly parent: string;
  readonly name: string;
  readonly rank: number;
  /** Lower is better. */
  readonly score: number;
}

/** Among equal matches, services come first, then hosts and applications, and then the znodes nearest to the root. */
const places = { service: 0, registry: 1, znode: 2, perRank: 1_000 };

function bestCandidates(known: KnownNames, lists: KnownNames['loaded'], text: string): Candidate[] {
  const rankOf = nameRanker(text);
  const roots = new Set(known.registries.map(({ root }) => root));
  const best: Candidate[] = [];
  const consider = (
    kind: Candidate['kind'],
    parent: string,
    names: readonly string[],
    place: number,
  ): void => {
    for (const name of names) {
      const rank = rankOf(name);
      if (rank === null) continue;
      const isBesideServices = roots.has(parent) && dubboFolders.includes(name);
      const score = rank * places.perRank + (isBesideServices ? places.znode + pathDepth(parent) : place);
      if (score >= (best[rankedMax - 1]?.score ?? Infinity)) continue;
      best.splice(best.findLastIndex((one) => one.score <= score) + 1, 0, {
        kind,
        parent,
        name,
        rank,
        score,
      });
      best.length = Math.min(best.length, rankedMax);
    }
  };
  const services = new Set(known.lists.flatMap(({ path, hasServices }) => (hasServices ? [path] : [])));
  for (const [parent, names] of lists)
    consider(
      'znode',
      parent,
      names,
      services.has(parent) ? places.service : places.znode + pathDepth(parent),
    );
  for (const { root, hosts, applications, mappedOnly } of known.registries) {
    consider('providers', root, mappedOnly, places.service);
    consider('host', root, hosts, places.registry);
    consider('application', root, applications, places.registry);
  }
  return best;
}

/** The console may not have noticed yet that a znode is gone, but this tab has if it shows a parent. */
const isDeleted = ({ loaded }: KnownNames, path: string): boolean =>
  [...ancestorPaths(path), path].some(
    (at) => at !== '/' && loaded.get(parentPath(at))?.includes(nodeName(at)) === false,
  );

/** Returns the best matches, the best first. A path is completed instead, so it has none. */
export function knownEntries(known: KnownNames, typed: string): KnownEntry[] {
  const text = typed.trim();
  if (text.length < textLeast || text.includes('/')) return [];
  const lists = new Map([...known.lists.map(({ path, names }) => [path, names] as const), ...known.loaded]);
  const roots = new Set(known.registries.map(({ root }) => root));
  const entries = bestCandidates(known, lists, text).flatMap(({ kind, parent, name, rank }): KnownEntry[] => {
    const isWhole = rank === nameRanks.whole;
    if (kind === 'providers')
      return [{ kind, root: parent, path: providersPathOf(parent, name), name, isWhole }];
    if (kind !== 'znode') return [{ kind, root: parent, name, isWhole }];
    const path = joinPath(parent, name);
    if (isDeleted(known, path)) return [];
    const znode = { kind, path, name, isWhole };
    // A role can show a service without its registry.
    const isService = roots.has(parent) || classNameAt(name) > 0;
    const hasProviders =
      lists.get(path)?.includes('providers') ??
      known.registries.some(
        ({ root, withoutProviders }) => root === parent && !withoutProviders.includes(name),
      );
    if (!isService || !hasProviders) return [znode];
    // People look for a Dubbo service to see its providers.
    const providers = {
      ...znode,
      kind: 'providers' as const,
      path: joinPath(path, 'providers'),
      root: parent,
    };
    return isWhole ? [providers, znode] : [providers];
  });
  return entries.slice(0, shownMax);
}

/** A name without a package stands for the interfaces of that class name. */
function namesIn({ lists }: KnownNames, { root, mappedOnly }: Registry, wanted: string): string[] {
  const listed = lists.find(({ path }) => path === root)?.names ?? [];
  const fits = (name: string, own: string): boolean =>
    name === own || (!own.includes('.') && name.endsWith(`.${own}`));
  const encoded = encodeURIComponent(wanted);
  return [
    ...listed.filter((name) => fits(name, encoded)).map((name) => percentDecoded(name) ?? name),
    ...mappedOnly.filter((name) => fits(name, wanted)),
  ];
}

/**
 * Returns an entry for each registry that has the interface: first those with the consumer's host, then the default one. If
 * none has it, the first registry says so.
 */
function requestEntries(known: KnownNames, request: ServiceRequest): KnownEntry[] {
  const rankOf = ({ root, hosts }: Registry): number =>
    (hosts.includes(request.host) ? 0 : 2) + (nodeName(root) === 'dubbo' ? 0 : 1);
  const all = [...known.registries].sort((one, other) => rankOf(one) - rankOf(other));
  const own = all.flatMap((one) =>
    namesIn(known, one, request.name).map((name) => ({ root: one.root, name })),
  );
  const isWhole = isClassName(request.name) || request.release !== '';
  const first = all.slice(0, isWhole ? 1 : 0).map(({ root }) => ({ root, name: request.name }));
  return (own.length > 0 ? own : first).slice(0, shownMax).map(({ root, name }) => ({
    kind: 'request',
    path: providersPathOf(root, name),
    name: keyTextOf({ ...request, name }),
    isWhole: true,
    root,
    request,
  }));
}

/** For Dubbo's error message or key, the other entries search for the interface. */
export function searchFor(
  known: KnownNames,
  typed: string,
): { readonly text: string; readonly found: KnownEntry[] } {
  const request = requestIn(typed);
  // `dubbo/com.example.Stock` is a path without its first slash.
  const isPath = known.registries.some(({ root }) => `/${typed.trim()}` === `${root}/${request?.name}`);
  const found = request === null || isPath ? [] : requestEntries(known, request);
  if (found.length > 0) return { text: request!.name, found };
  const text = (typed.trimStart().startsWith('/') ? null : interfaceIn(typed)) ?? typed;
  return { text, found: knownEntries(known, text) };
}
