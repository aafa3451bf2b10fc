import { isOwnerless, type Queue, type QueueEntry } from './queue';

/** Detects deadlocks: cycles of sessions that wait for each other. */

export interface HeldLock {
  readonly path: string;
  readonly queue: Queue;
}

/** One step of a cycle: this session waits at `path` for the session of the next step. */
export interface WaitStep {
  readonly session: bigint;
  readonly path: string;
}

type ShownEntry = QueueEntry & { readonly owner: bigint };

const isShown = (entry: QueueEntry): entry is ShownEntry => entry.owner !== null && !isOwnerless(entry);

/** A session waits at `path` for each of these sessions, which may include itself. */
interface Wait {
  readonly path: string;
  readonly for: readonly bigint[];
}

/**
 * Returns each cycle once, starting at its smallest session. Only locks count, because a candidate in an election is
 * not blocked. Curator's LeaderSelector uses a lock's names, so it counts.
 */
export function deadlocksOf(locks: readonly HeldLock[]): WaitStep[][] {
  const waits = new Map<bigint, Wait[]>();
  for (const { path, queue } of locks) {
    if (queue.kind !== 'lock' && queue.kind !== 'readWrite') continue;
    // Skip hidden entries, whose owner is unknown, and persistent ones, which wait for nothing.
    const entries = queue.entries.filter(isShown);
    const byName = new Map<string | null, ShownEntry>(entries.map((entry) => [entry.name, entry]));
    const holders = entries.filter(({ holds }) => holds);
    // There may be thousands of holders and waiters, so all waiters share one list of holders.
    const forHolders: Wait = { path, for: holders.map(({ owner }) => owner) };
    // Readers do not wait for readers.
    const forWriters: Wait = { path, for: holders.filter(({ reads }) => !reads).map(({ owner }) => owner) };
    for (const entry of entries) {
      if (entry.holds) continue;
      const own = waits.getOrInsert(entry.owner, []);
      own.push(entry.reads ? forWriters : forHolders);
      // It also waits for its predecessor, which links it to all entries in between.
      const next = byName.get(entry.waitsFor);
      if (next?.holds === false) own.push({ path, for: [next.owner] });
    }
  }
  return cyclesOf(stuckOf(waits));
}

/**
 * Removes the sessions that will eventually get their locks. The rest are in a cycle or wait for one. The running time
 * is linear in the number of entries, not of waiter-holder pairs.
 */
function stuckOf(waits: ReadonlyMap<bigint, readonly Wait[]>): Map<bigint, Wait[]> {
  const waiters = new Map<Wait, bigint[]>();
  for (const [session, own] of waits) for (const wait of own) waiters.getOrInsert(wait, []).push(session);
  const heldBy = new Map<bigint, Wait[]>();
  const free = new Set<bigint>();
  for (const wait of waiters.keys())
    for (const session of wait.for) {
      heldBy.getOrInsert(session, []).push(wait);
      if (!waits.has(session)) free.add(session);
    }
  const holdersLeft = new Map(waiters.keys().map((wait) => [wait, wait.for.length]));
  const waitsLeft = new Map([...waits].map(([session, own]) => [session, own.length]));
  const end = (wait: Wait): void => {
    for (const session of waiters.get(wait) ?? []) {
      const left = waitsLeft.get(session)! - 1;
      waitsLeft.set(session, left);
      if (left === 0) free.add(session);
    }
  };
  for (const [wait, left] of holdersLeft) if (left === 0) end(wait);
  // The loop also visits sessions that are added while it runs.
  for (const session of free)
    for (const wait of heldBy.get(session) ?? []) {
      const left = holdersLeft.get(wait)! - 1;
      holdersLeft.set(wait, left);
      if (left === 0) end(wait);
    }
  const stuck = new Map(
    waiters.keys().map((wait) => [wait, { ...wait, for: wait.for.filter((session) => !free.has(session)) }]),
  );
  return new Map(
    [...waits].flatMap(([session, own]) =>
      free.has(session) ? [] : [[session, own.map((wait) => stuck.get(wait)!)] as const],
    ),
  );
}

/** More cycles would only repeat the same few sessions. */
const cyclesMax = 20;

function cyclesOf(waits: ReadonlyMap<bigint, readonly Wait[]>): WaitStep[][] {
  const found = new Map<string, WaitStep[]>();
  const done = new Set<bigint>();
  // Iterative, because a trail can be as long as a queue and would overflow the call stack.
  const trail: { readonly session: bigint; path: string; wait: number; next: number }[] = [];
  const depths = new Map<bigint, number>();
  const enter = (session: bigint): void => {
    const at = depths.get(session);
    if (at !== undefined) {
      const cycle = startingSmallest(trail.slice(at).map(({ session, path }) => ({ session, path })));
      const key = cycle.map((step) => step.session).join();
      if (!found.has(key)) found.set(key, cycle);
    } else if (!done.has(session)) {
      depths.set(session, trail.length);
      trail.push({ session, path: '', wait: 0, next: 0 });
    }
  };
  for (const session of waits.keys()) {
    if (found.size >= cyclesMax) break;
    enter(session);
    while (trail.length > 0 && found.size < cyclesMax) {
      const last = trail.at(-1)!;
      const wait = waits.get(last.session)?.[last.wait];
      if (wait === undefined) {
        trail.pop();
        depths.delete(last.session);
        done.add(last.session);
        continue;
      }
      const other = wait.for[last.next];
      last.next += 1;
      if (other === undefined) {
        last.wait += 1;
        last.next = 0;
      } else if (other !== last.session) {
        last.path = wait.path;
        enter(other);
      }
    }
  }
  return withoutDetours([...found.values()]);
}

/** Drops a cycle that contains all sessions of a shorter one, because it only adds bystanders. */
function withoutDetours(cycles: readonly WaitStep[][]): WaitStep[][] {
  const kept: WaitStep[][] = [];
  for (const cycle of [...cycles].sort((left, right) => left.length - right.length)) {
    const sessions = new Set(cycle.map(({ session }) => session));
    if (!kept.some((shorter) => shorter.every(({ session }) => sessions.has(session)))) kept.push(cycle);
  }
  return kept;
}

function startingSmallest(cycle: readonly WaitStep[]): WaitStep[] {
  const first = cycle.reduce((best, step, index) => (step.session < cycle[best]!.session ? index : best), 0);
  return [...cycle.slice(first), ...cycle.slice(0, first)];
}
