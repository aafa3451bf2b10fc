import { sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { compareSequence, type RecipeFamily, type RecipeKind, recognise, type RecognisedName } from './names';

/** Who holds what a parent's children stand for, and who waits in which order. */

export interface Candidate {
  readonly name: string;
  /** Unsigned session id; 0 for a node that is not ephemeral, null for one whose Stat may not be read. */
  readonly owner: bigint | null;
  /** Epoch milliseconds: when it was created. */
  readonly createdAt: number | null;
}

export interface QueueEntry extends Candidate {
  readonly reads: boolean;
  readonly sequence: number | null;
  readonly holds: boolean;
  /** The entry whose end it waits for, and which its recipe watches; null for one that holds, or is not known to wait. */
  readonly waitsFor: string | null;
}

export interface Queue {
  readonly family: RecipeFamily;
  readonly kind: RecipeKind;
  /** In the order they get their turn. */
  readonly entries: readonly QueueEntry[];
}

/**
 * Whether the numbers of the parent may come to their end. The names alone do not say for certain: some programs end them with a
 * time in seconds.
 */
export function mayEndNumbers({ entries }: Pick<Queue, 'entries'>): boolean {
  return entries.some(({ sequence }) => sequence !== null && (sequence < 0 || sequence >= sequenceNearEnd));
}

type Recognised = Candidate & RecognisedName;

const lines: ReadonlySet<RecipeKind> = new Set(['lock', 'readWrite', 'latch']);

/** Whether each waits for the one before it, as the recipe's names say for certain. */
export const isLine = ({ family, kind }: Pick<Queue, 'family' | 'kind'>): boolean =>
  family !== 'plain' && lines.has(kind);

/** No session owns it, so that it never goes by itself. */
export const isOwnerless = ({ owner }: Pick<Candidate, 'owner'>): boolean => owner === 0n;

/**
 * The queues below one parent: one a family and kind; kazoo's readers and locks below one parent are one queue, since a
 * `__lock__` among `__rlock__` is the writer. Nodes that are not ephemeral are jobs or records, not holders, and left out. Only
 * among the ephemerals of a known recipe such a node takes a place in line: those behind it wait for ever.
 */
export function queuesOf(candidates: readonly Candidate[]): Queue[] {
  const found = candidates.flatMap((candidate): Recognised[] => {
    const known = recognise(candidate.name);
    return known === null || (isOwnerless(candidate) && !isLine(known)) ? [] : [{ ...candidate, ...known }];
  });
  const kazooReads = found.some(({ family, kind }) => family === 'kazoo' && kind === 'readWrite');
  const groups = new Map<string, Recognised[]>();
  for (const entry of found) {
    const kind = kazooReads && entry.family === 'kazoo' && entry.kind === 'lock' ? 'readWrite' : entry.kind;
    const key = `${entry.family} ${kind}`;
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push({ ...entry, kind });
  }
  return [...groups.values()].flatMap((entries) => {
    const { family, kind } = entries[0]!;
    return entries.every(isOwnerless) ? [] : [{ family, kind, entries: inLine(kind, entries) }];
  });
}

function inLine(kind: RecipeKind, entries: readonly Recognised[]): QueueEntry[] {
  const ordered = [...entries].sort(
    (a, b) => compareSequence(a.sequence, b.sequence) || (a.name < b.name ? -1 : 1),
  );
  let writer: string | null = null;
  return ordered.map(({ name, owner, createdAt, reads, sequence }, index) => {
    const before = ordered[index - 1]?.name ?? null;
    let waitsFor = before;
    if (kind === 'lease' || kind === 'member' || kind === 'leader') waitsFor = null;
    else if (reads) waitsFor = writer;
    if (!reads) writer = name;
    return { name, owner, createdAt, reads, sequence, holds: waitsFor === null, waitsFor };
  });
}

/** Who gets in once the node of `name` is gone, with everybody else still in line. */
export function nextAfter({ entries }: Pick<Queue, 'entries'>, name: string): string[] {
  const gone = entries.findIndex((entry) => entry.name === name);
  if (gone < 0 || entries[gone]!.holds === false) return [];
  const rest = entries.filter((_, index) => index !== gone);
  // Readers before the first writer come in together; a writer comes in alone, at the front.
  const firstWriter = rest.findIndex((entry) => !entry.reads);
  const allowed = (entry: QueueEntry, index: number) =>
    entry.reads ? firstWriter < 0 || index < firstWriter : index === 0;
  return rest.filter((entry, index) => !entry.holds && allowed(entry, index)).map((entry) => entry.name);
}
