import { isOwnerless, type Queue, type QueueEntry } from './queue';

/** Sessions that wait for each other in a circle: none of them will ever get what it waits for. */

export interface HeldLock {
  readonly path: string;
  readonly queue: Queue;
}

/** One step of a circle: this session waits at `path` for the session of the next step, which is before it there. */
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
 * The circles among the locks given, each once, with the step of its smallest session first. Only locks count: who leads
 * one election and is a candidate in another waits for nobody. (Curator's LeaderSelector is a lock by name, and counts.)
 */
export function deadlocksOf(locks: readonly HeldLock[]): WaitStep[][] {
  const waits = new Map<bigint, Wait[]>();
  for (const { path, queue } of locks) {
    if (queue.kind !== 'lock' && queue.kind !== 'readWrite') continue;
    // The owner of a hidden entry is not known, nor what else its session waits for. One without a session waits for nobody.
    const entries = queue.entries.filter(isShown);
    const byName = new Map<string | null, ShownEntry>(entries.map((entry) => [entry.name, entry]));
    const holders = entries.filter(({ holds }) => holds);
    // Both may be thousands, so all that wait share one list of holders.
    const forHolders: Wait = { path, for: holders.map(({ owner }) => owner) };
    // Readers do not wait for readers.
    const forWriters: Wait = { path, for: holders.filter(({ reads }) => !reads).map(({ owner }) => owner) };
    for (const entry of entries) {
      if (entry.holds) continue;
      const own = waits.get(entry.owner) ?? [];
      waits.set(entry.owner, own);
      own.push(entry.reads ? forWriters : forHolders);
      // Also for the one right before it, which leads on to all others in between.
      const next = byName.get(entry.waitsFor);
      if (next?.holds === false) own.push({ path, for: [next.owner] });
    }
  }
  return circlesOf(stuckOf(waits));
}

/**
 * The waits without the sessions that are free at some time, if every session goes on once it has what it waits for. The rest
 * waits in a circle, or for such a circle. It takes time in proportion to the entries, not to who waits for whom.
 */
function stuckOf(waits: ReadonlyMap<bigint, readonly Wait[]>): Map<bigint, Wait[]> {
  const waiters = new Map<Wait, bigint[]>();
  for (const [session, own] of waits)
    for (const wait of own) {
      const others = waiters.get(wait);
      if (others === undefined) waiters.set(wait, [session]);
      else others.push(session);
    }
  const heldBy = new Map<bigint, Wait[]>();
  const free = new Set<bigint>();
  for (const wait of waiters.keys())
    for (const session of wait.for) {
      const held = heldBy.get(session);
      if (held === undefined) heldBy.set(session, [wait]);
      else held.push(wait);
      if (!waits.has(session)) free.add(session);
    }
  const holdersLeft = new Map([...waiters.keys()].map((wait) => [wait, wait.for.length]));
  const waitsLeft = new Map([...waits].map(([session, own]) => [session, own.length]));
  const end = (wait: Wait): void => {
    for (const session of waiters.get(wait) ?? []) {
      const left = waitsLeft.get(session)! - 1;
      waitsLeft.set(session, left);
      if (left === 0) free.add(session);
    }
  };
  for (const [wait, left] of holdersLeft) if (left === 0) end(wait);
  // Sessions that are added meanwhile are reached too.
  for (const session of free)
    for (const wait of heldBy.get(session) ?? []) {
      const left = holdersLeft.get(wait)! - 1;
      holdersLeft.set(wait, left);
      if (left === 0) end(wait);
    }
  const stuck = new Map(
    [...waiters.keys()].map((wait) => [
      wait,
      { ...wait, for: wait.for.filter((session) => !free.has(session)) },
    ]),
  );
  return new Map(
    [...waits].flatMap(([session, own]) =>
      free.has(session) ? [] : [[session, own.map((wait) => stuck.get(wait)!)] as const],
    ),
  );
}

/** Circles reported. More of them would repeat the same few sessions. */
const circlesMax = 20;

function circlesOf(waits: ReadonlyMap<bigint, readonly Wait[]>): WaitStep[][] {
  const found = new Map<string, WaitStep[]>();
  const done = new Set<bigint>();
  // A trail may be as long as a queue, which is longer than a function can call itself.
  const trail: { readonly session: bigint; path: string; wait: number; next: number }[] = [];
  const places = new Map<bigint, number>();
  const enter = (session: bigint): void => {
    const at = places.get(session);
    if (at !== undefined) {
      const circle = startingSmallest(trail.slice(at).map(({ session, path }) => ({ session, path })));
      const key = circle.map((step) => step.session).join();
      if (!found.has(key)) found.set(key, circle);
    } else if (!done.has(session)) {
      places.set(session, trail.length);
      trail.push({ session, path: '', wait: 0, next: 0 });
    }
  };
  for (const session of waits.keys()) {
    if (found.size >= circlesMax) break;
    enter(session);
    while (trail.length > 0 && found.size < circlesMax) {
      const last = trail.at(-1)!;
      const wait = waits.get(last.session)?.[last.wait];
      if (wait === undefined) {
        trail.pop();
        places.delete(last.session);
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

/** A circle with all sessions of a shorter one says nothing more: it only passes by somebody who waits there too. */
function withoutDetours(circles: readonly WaitStep[][]): WaitStep[][] {
  const kept: WaitStep[][] = [];
  for (const circle of [...circles].sort((left, right) => left.length - right.length)) {
    const sessions = new Set(circle.map(({ session }) => session));
    if (!kept.some((shorter) => shorter.every(({ session }) => sessions.has(session)))) kept.push(circle);
  }
  return kept;
}

function startingSmallest(circle: readonly WaitStep[]): WaitStep[] {
  const first = circle.reduce(
    (best, step, index) => (step.session < circle[best]!.session ? index : best),
    0,
  );
  return [...circle.slice(first), ...circle.slice(0, first)];
}
