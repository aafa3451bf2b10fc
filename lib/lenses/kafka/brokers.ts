import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import { createdAt, fieldsIn, numberOf, textOf } from '../values';
import { listenersOf } from './broker';

/** The brokers that are registered below `brokers/ids`. */

export interface Broker {
  readonly id: number;
  readonly path: string;
  /** `host:port` of its first endpoint. */
  readonly address: string | null;
  readonly endpoints: readonly string[];
  readonly rack: string | null;
  readonly since: number;
  readonly czxid: bigint;
  readonly session: bigint;
}

export interface Brokers {
  /** Leaves out the brokers whose Stat is unread. */
  readonly brokers: readonly Broker[];
  /** The ids of all brokers, or null if their list is unread. */
  readonly registered: ReadonlySet<number> | null;
}

export async function readBrokers(reader: LensReader, root: string): Promise<Brokers> {
  const parent = joinPath(root, 'brokers/ids');
  const { names, isAll } = await readListing(reader, parent);
  const znodes = await reader.someZnodes(names.map((name) => joinPath(parent, name)));
  const brokers: Broker[] = [];
  for (const [index, znode] of znodes.entries()) {
    const id = numberOf(names[index]);
    const path = joinPath(parent, names[index]!);
    const [stat] = znode === undefined ? await reader.someStats([path]) : [znode?.stat];
    if (!stat || id === null) continue;
    const fields = await fieldsIn(reader, znode ?? null);
    brokers.push({
      id,
      path,
      ...listenersOf(fields),
      rack: textOf(fields['rack']),
      since: createdAt(stat),
      czxid: stat.czxid,
      session: stat.ephemeralOwner,
    });
  }
  const ids = names.flatMap((name, index) => (znodes[index] === null ? [] : (numberOf(name) ?? [])));
  return {
    brokers: brokers.sort((left, right) => left.id - right.id),
    registered: isAll ? new Set(ids) : null,
  };
}
