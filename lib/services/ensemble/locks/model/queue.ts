import { sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { compareSequence, type RecipeFamily, type RecipeKind, recognise, type RecognisedName } from './names';

export interface Candidate {
  readonly name: string;
  /** The unsigned session id: 0 for a znode that is not ephemeral, null if its Stat is unreadable. */
  readonly owner: bigint | null;
  /** Epoch milliseconds. */
  readonly createdAt: number | null;
  /** In hex. Set if its Stat was read. */
  readonly czxid?: string | undefined;
}

export interface QueueEntry extends Candidate {
  readonly reads: boolean;
  readonly sequence: number | null;
  readonly holds: boolean;
  /** The entry that its recipe watches and waits for. Null for a holder, or if it is not known to wait. */
  readonly waitsFor: string | null;
}

export interface Queue {
  readonly family: RecipeFamily;
  readonly kind: RecipeKind;
  /** In queue order. */
  readonly entries: readonly QueueEntry[];
}

/**
 * Whether the parent's sequence counter may be near overflow. The names alone are not proof, because some programs end
 * them with a time in seconds.
 */
export function maySequenceOverflow({ entries }: Pick<Queue, 'entries'>): boolean {
  return entries.some(({ sequence }) => sequence !== null && (sequence < 0 || sequence >= sequenceNearEnd));
}

type Recognised = Candidate & RecognisedName;

const orderedKinds: ReadonlySet<RecipeKind> = new Set(['lock', 'readWrite', 'latch']);

/** Whether the names prove that each entry waits for its predecessor. */
export const isOrderedQueue = ({ family, kind }: Pick<Queue, 'family' | 'kind'>): boolean =>
  family !== 'plain' && orderedKinds.has(kind);

/** No session owns it, so it is never deleted automatically. */
export const isOwnerless = ({ owner }: Pick<Candidate, 'owner'>): boolean => owner === 0n;

/**
 * Returns one queue per family and kind. kazoo's `__lock__` is the writer among `__rlock__` readers, so they share a
 * queue. Persistent znodes are usually jobs or records and are omitted. But among the ephemerals of a known recipe, a
 * persistent znode takes a position and blocks those behind it forever.
 */
export function queuesOf(candidates: readonly Candidate[]): Queue[] {
  const found = candidates.flatMap((candidate): Recognised[] => {
    const known = recognise(candidate.name);
    return known === null || (isOwnerless(candidate) && !isOrderedQueue(known))
      ? []
      : [{ ...candidate, ...known }];
  });
  const kazooReads = found.some(({ family, kind }) => family === 'kazoo' && kind === 'readWrite');
  const groups = new Map<string, Recognised[]>();
  for (const entry of found) {
    const kind = kazooReads && entry.family === 'kazoo' && entry.kind === 'lock' ? 'readWrite' : entry.kind;
    const key = `${entry.family} ${kind}`;
    groups.getOrInsert(key, []).push({ ...entry, kind });
  }
  return [...groups.values()].flatMap((entries) => {
    const { family, kind } = entries[0]!;
    return entries.every(isOwnerless) ? [] : [{ family, kind, entries: inQueueOrder(kind, entries) }];
  });
}

function inQueueOrder(kind: RecipeKind, entries: readonly Recognised[]): QueueEntry[] {
  const ordered = [...entries].sort(
    (a, b) => compareSequence(a.sequence, b.sequence) || (a.name < b.name ? -1 : 1),
  );
  let writer: string | null = null;
  return ordered.map(({ name, owner, createdAt, czxid, reads, sequence }, index) => {
    const before = ordered[index - 1]?.name ?? null;
    let waitsFor = before;
    if (kind === 'lease' || kind === 'member' || kind === 'leader') waitsFor = null;
    else if (reads) waitsFor = writer;
    if (!reads) writer = name;
    return { name, owner, createdAt, czxid, reads, sequence, holds: waitsFor === null, waitsFor };
  });
}

/** Returns the entries that acquire the lock when `name` is deleted, if all others keep waiting. */
export function nextAfter({ entries }: Pick<Queue, 'entries'>, name: string): string[] {
  const gone = entries.findIndex((entry) => entry.name === name);
  if (gone < 0 || entries[gone]!.holds === false) return [];
  const rest = entries.filter((_, index) => index !== gone);
  // The readers before the first writer acquire it together. A writer acquires it alone, at the front.
  const firstWriter = rest.findIndex((entry) => !entry.reads);
  const allowed = (entry: QueueEntry, index: number) =>
    entry.reads ? firstWriter < 0 || index < firstWriter : index === 0;
  return rest.filter((entry, index) => !entry.holds && allowed(entry, index)).map((entry) => entry.name);
}
