import { joinPath, parentPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import { ifRead } from '../unread';
import { fieldsIn, fieldsOf, isName, isTrue, numberOf, textOf, type Fields } from '../values';

/** Collections, shards and replicas, based on ZkStateReader.java, DocCollection.java and PerReplicaStates.java. */

export interface Replica {
  readonly name: string;
  readonly core: string;
  readonly node: string;
  readonly url: string;
  /** The state that the collection records. It stays `active` if the node is killed. */
  readonly state: string;
  readonly isLive: boolean;
  readonly isLeader: boolean;
  /** PULL replicas never lead. */
  readonly mayLead: boolean;
}

export interface Shard {
  readonly collection: string;
  readonly name: string;
  /** The znode that contains its state. */
  readonly path: string;
  /** The znodes that its state derives from. */
  readonly from: readonly string[];
  readonly replicas: readonly Replica[];
}

export interface Collection {
  readonly name: string;
  readonly path: string;
  readonly from: readonly string[];
  readonly config: string | null;
  readonly bytes: number;
  /** Only active shards. A shard that was split remains listed, but needs no leader. */
  readonly shards: readonly Shard[];
  /** The shards that are not active, if the active ones leave a part of the hash range uncovered. */
  readonly uncovered: readonly string[];
}

export interface Collections {
  /** It includes the collections whose state is unread. */
  readonly listing: Listing;
  readonly collections: readonly Collection[];
  /** The names for which no znode has a state. */
  readonly stateless: readonly string[];
  readonly hasAllShards: boolean;
}

/** States change only when a replica does, so a watch saves most reads of this many collections. */
const followedMin = 100;

const letters: Readonly<Record<string, string>> = {
  A: 'active',
  D: 'down',
  R: 'recovering',
  F: 'recovery_failed',
};

interface OwnState {
  readonly version: number;
  readonly state: string;
  readonly isLeader: boolean;
}

/** Parses names such as `core_node3:7:A:L`. The highest version wins. */
function ownStates(names: readonly string[]): ReadonlyMap<string, OwnState> {
  const states = new Map<string, OwnState>();
  for (const text of names) {
    const [name = '', number, letter = '', leader] = text.split(':');
    const version = numberOf(number);
    const state = letters[letter];
    if (version === null || state === undefined || (states.get(name)?.version ?? -1) >= version) continue;
    states.set(name, { version, state, isLeader: leader === 'L' });
  }
  return states;
}

function replicaOf(
  name: string,
  fields: Fields,
  own: OwnState | undefined,
  live: ReadonlySet<string>,
): Replica {
  const node = textOf(fields['node_name']) ?? '';
  return {
    name,
    node,
    core: textOf(fields['core']) ?? name,
    url: textOf(fields['base_url']) ?? '',
    state: own?.state ?? textOf(fields['state']) ?? 'down',
    isLive: live.has(node),
    isLeader: own?.isLeader ?? isTrue(fields['leader']),
    mayLead: (textOf(fields['type']) ?? 'NRT').toUpperCase() !== 'PULL',
  };
}

/** Hashes are signed 32-bit numbers. A shard has a range such as `80000000-ffffffff`. */
function uncoveredIn(shards: Fields): string[] {
  const all = Object.entries(shards).map(([name, value]) => {
    const fields = fieldsOf(value);
    const ends = /^([0-9a-f]{1,8})-([0-9a-f]{1,8})$/i.exec(textOf(fields?.['range']) ?? '')?.slice(1) ?? [];
    const [from = NaN, to = NaN] = ends.map((end) => parseInt(end, 16) | 0);
    return { name, from, to, isActive: (textOf(fields?.['state']) ?? 'active') === 'active' };
  });
  if (all.some(({ from }) => Number.isNaN(from))) return [];
  const end = all
    .filter(({ isActive }) => isActive)
    .sort((left, right) => left.from - right.from)
    .reduce((next, { from, to }) => (from <= next ? Math.max(next, to + 1) : next), -(2 ** 31));
  return all.filter(({ from, to }) => from <= end && end <= to).map(({ name }) => name);
}

interface State extends Pick<Collection, 'name' | 'path' | 'from' | 'bytes'> {
  /** Null if the collection has no state. */
  readonly fields: Fields | null;
}

/** Leaves out the states that are unread. */
async function readStates(reader: LensReader, root: string, names: readonly string[]): Promise<State[]> {
  // Before Solr 9, collections can share one znode.
  const sharedPath = joinPath(root, 'clusterstate.json');
  const [old] = await reader.someZnodes([sharedPath]);
  const shared = await fieldsIn(reader, old ?? null);
  const paths = names.map((name) => joinPath(root, `collections/${name}/state.json`));
  const states: State[] = [];
  for (const [index, znode] of (await reader.someZnodes(paths)).entries()) {
    if (znode === undefined) continue;
    await reader.yieldIfDue();
    const name = names[index]!;
    const path = paths[index]!;
    const own = fieldsOf((await fieldsIn(reader, znode))[name]);
    if (own === null && old === undefined) continue;
    const from = own === null ? [path, sharedPath] : [path];
    states.push({ name, path, from, bytes: znode?.data.length ?? 0, fields: own ?? fieldsOf(shared[name]) });
  }
  return states;
}

interface Details {
  readonly state: State;
  readonly fields: Fields;
  /** The names of the per-replica states, or null if they are unread. */
  readonly ownNames: readonly string[] | null;
  readonly config: string | null;
}

async function readDetails(reader: LensReader, state: State): Promise<Details | null> {
  const { path, fields } = state;
  if (fields === null) return null;
  const ownNames = isTrue(fields['perReplicaState']) ? await ifRead(() => reader.children(path), null) : [];
  const config = textOf(fields['configName']);
  if (config !== null) return { state, fields, ownNames, config };
  const [link = null] = await reader.someZnodes([parentPath(path)]);
  return { state, fields, ownNames, config: textOf((await fieldsIn(reader, link))['configName']) };
}

function collectionOf(
  { state, fields, ownNames, config }: Details,
  live: ReadonlySet<string> | null,
): Collection {
  const { name, path, from, bytes } = state;
  const all = fieldsOf(fields['shards']) ?? {};
  const common = { name, path, from, config, bytes, uncovered: uncoveredIn(all) };
  if (ownNames === null || live === null) return { ...common, shards: [] };
  const own = ownStates(ownNames);
  const shards = Object.entries(all).flatMap(([shard, value]): Shard[] => {
    const given = fieldsOf(value);
    if (given === null || !isName(shard) || (textOf(given['state']) ?? 'active') !== 'active') return [];
    const replicas = Object.entries(fieldsOf(given['replicas']) ?? {}).map(([id, one]) =>
      replicaOf(id, fieldsOf(one) ?? {}, own.get(id), live),
    );
    return [{ collection: name, name: shard, path, from, replicas }];
  });
  return { ...common, shards };
}

/** `live` is null if the live nodes are unread. No shard can be judged then, so none is returned. */
export async function readCollections(
  reader: LensReader,
  root: string,
  live: ReadonlySet<string> | null,
): Promise<Collections> {
  const listing = await readListing(reader, joinPath(root, 'collections'));
  const { path, names, isAll } = listing;
  if (names.length >= followedMin) await reader.follow(path);
  const states = await readStates(reader, root, names);
  const details = await readEach(reader, states, (state) => readDetails(reader, state));
  const collections: Collection[] = [];
  for (const one of details) {
    collections.push(collectionOf(one, live));
    await reader.yieldIfDue();
  }
  const hasAllStates = isAll && states.length === names.length;
  return {
    listing,
    collections,
    stateless: states.filter(({ fields }) => fields === null).map(({ name }) => name),
    hasAllShards: hasAllStates && live !== null && details.every(({ ownNames }) => ownNames !== null),
  };
}

/** As in ShardTerms.canBecomeLeader: a replica needs the highest term and must not be recovering. `{}` allows all. */
export async function mayLead(
  reader: LensReader,
  root: string,
  { collection, name, replicas }: Shard,
): Promise<Replica[]> {
  const [znode = null] = await reader.znodes([joinPath(root, `collections/${collection}/terms/${name}`)]);
  const terms = await fieldsIn(reader, znode);
  const termOf = (id: string): number => numberOf(terms[id]) ?? 0;
  const ids = Object.keys(terms).filter((id) => !id.endsWith('_recovering'));
  const highest = Math.max(0, ...ids.map(termOf));
  return replicas.filter(
    (one) =>
      one.isLive &&
      one.mayLead &&
      termOf(one.name) === highest &&
      terms[`${one.name}_recovering`] === undefined,
  );
}
