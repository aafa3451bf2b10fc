import { patternOf, pauseMaxMs, repeatsMin } from '@/lib/api/change-groups';
import { minuteMs, secondMs } from '@/lib/base/duration';
import { parentPath } from '@/lib/protocol/path';
import { kindOfEvent, type ChangeItem } from './change-item';
import { instanceGroupsOf, registrationOf, type InstanceMove } from './instance-groups';

/** Groups repeated changes, and what clients do one znode at a time: deleting a subtree, joining and leaving. Pure. */

export interface ChangeGroup {
  /** It stays the same while the group grows. */
  readonly key: string;
  readonly kind: 'single' | 'repeats' | 'subtree' | 'instance';
  /** Newest first. The first item of a subtree is its root. */
  readonly items: readonly [ChangeItem, ...ChangeItem[]];
  /** The path, a pattern such as `/queue/item-*` for sequential znodes, or the application of an instance. */
  readonly subject: string;
  readonly instance?: InstanceMove;
  /** It runs at the same time as its neighbours, and is sorted among them only to the minute. */
  readonly isConcurrent?: boolean;
}

interface Facts {
  readonly kind: string | null;
  readonly path: string;
  /** The author, the outcome and the reason. A row shows them once, so they are equal within a group. */
  readonly origin: string;
  readonly isDeletion: boolean;
}

/** Returns null for an item that is never grouped. */
function factsOf(item: ChangeItem): Facts | null {
  if (item.kind === 'gap') return null;
  if (item.kind === 'seen') {
    const { kind, path } = item.row.event;
    return { kind: kindOfEvent[kind], path, origin: 'watch', isDeletion: kind === 'deleted' };
  }
  const { kind, path, items, outcome, recorded, session, name, address, reason, job } = item.change;
  if (kind === 'gap' || items !== null) return null;
  const { undoneBy, undone, undoes } = item.change;
  const undo = [undoneBy !== null, undone?.name, undone?.address, undoes !== null];
  const isEnded = recorded?.sessionEnded === true;
  const author = recorded ? [session, recorded.own, isEnded] : [];
  const origin = JSON.stringify([author, name, address, reason, job, outcome, undo]);
  const isApplied = outcome === 'done' || recorded?.uncertain === true;
  return { kind, path, origin, isDeletion: kind === 'delete' && isApplied && !isEnded };
}

const pathOf = (item: ChangeItem): string =>
  item.kind === 'made' ? item.change.path : item.kind === 'seen' ? item.row.event.path : '/';

export const isGap = (item: ChangeItem): boolean =>
  item.kind === 'gap' || (item.kind === 'made' && item.change.kind === 'gap');

type Run = [ChangeItem, ...ChangeItem[]];

const continues = (run: Run | undefined, item: ChangeItem, pauseMs: number): run is Run =>
  run !== undefined && run.at(-1)!.at - item.at <= pauseMs;

/** Returns a run for each item that is not part of a subtree that was deleted after it. */
function withSubtrees(items: readonly ChangeItem[]): Run[] {
  const runs: Run[] = [];
  const roots = new Map<string, Run>();
  const rootOf = (item: ChangeItem, { origin, path }: Facts): Run | undefined => {
    for (let at = path; at.lastIndexOf('/') > 0;) {
      at = parentPath(at);
      const run = roots.get(origin + at);
      if (continues(run, item, pauseMaxMs.subtree)) return run;
    }
    return undefined;
  };
  for (const item of items) {
    if (isGap(item)) roots.clear();
    const facts = factsOf(item);
    const root = facts?.isDeletion === true ? rootOf(item, facts) : undefined;
    if (root !== undefined) root.push(item);
    else {
      runs.push([item]);
      if (facts?.isDeletion === true) roots.set(facts.origin + facts.path, runs.at(-1)!);
    }
  }
  return runs;
}

interface Series {
  readonly key: string;
  readonly items: Run;
}

/** Returns the series of equal changes that each single item belongs to. */
function seriesOf(runs: readonly Run[]): Map<ChangeItem, Series> {
  const found = new Map<ChangeItem, Series>();
  const open = new Map<string, Series>();
  const counts = new Map<string, number>();
  for (const [item, ...below] of runs) {
    if (isGap(item)) open.clear();
    const facts = below.length > 0 ? null : factsOf(item);
    if (facts === null) continue;
    // Only the names of new and deleted znodes follow a pattern: updates of different znodes are not repeats.
    // A registration can end in digits too.
    const isNumbered = (facts.kind === 'create' || facts.kind === 'delete') && registrationOf(item) === null;
    const path = isNumbered ? patternOf(facts.path) : facts.path;
    // A row shows only its newest values, which would hide the change of another field.
    const field = item.kind === 'made' && facts.kind === 'set' ? item.change.preview?.field : undefined;
    const signature = JSON.stringify([facts.kind, path, facts.origin, field]);
    const run = open.get(signature)?.items;
    if (continues(run, item, pauseMaxMs.repeats)) run.push(item);
    else {
      counts.set(signature, (counts.get(signature) ?? 0) + 1);
      open.set(signature, { key: `${signature} ${counts.get(signature)}`, items: [item] });
    }
    found.set(item, open.get(signature)!);
  }
  return found;
}

const minuteOf = ({ items }: ChangeGroup): number => Math.floor(items[0].at / minuteMs);

/** The series of one znode stay newest first, because their order says which value it has now. */
function inSteadyOrder(block: ChangeGroup[]): ChangeGroup[] {
  const nameOf = ({ subject, key }: ChangeGroup): string =>
    subject.endsWith('*') ? `${subject}\0${key}` : subject;
  if (new Set(block.map(nameOf)).size < 2) return block;
  const byName = (one: string, other: string): number => Number(one > other) - Number(one < other);
  return block
    .sort((one, other) => minuteOf(other) - minuteOf(one) || byName(nameOf(one), nameOf(other)))
    .map((group) => ({ ...group, isConcurrent: true }));
}

/** Series that are all still running would overtake each other with every refresh, so their order within a minute is fixed. */
function withSteadyTop(groups: ChangeGroup[]): ChangeGroup[] {
  const blocks: ChangeGroup[][] = [];
  // The latest start of a series in the last block. A series that ended before it cannot join.
  let startedAt = Infinity;
  for (const group of groups) {
    const { kind, items } = group;
    const isRunning = kind === 'repeats' && groups[0]!.items[0].at - items[0].at <= minuteMs;
    if (!isRunning || items[0].at < startedAt) {
      blocks.push([]);
      startedAt = isRunning ? -Infinity : Infinity;
    }
    blocks.at(-1)!.push(group);
    startedAt = Math.max(startedAt, items.at(-1)!.at);
  }
  return blocks.flatMap(inSteadyOrder);
}

/** Whether two rows would show the same time and path. */
export const shareHeading = (one: ChangeGroup, other: ChangeGroup): boolean =>
  one.isConcurrent === true &&
  other.isConcurrent === true &&
  one.subject === other.subject &&
  minuteOf(one) === minuteOf(other);

/** Takes items newest first. Each is in exactly one group, which is at the position of its newest item. */
export function groupChanges(items: readonly ChangeItem[]): ChangeGroup[] {
  const runs = withSubtrees(items);
  const instances = instanceGroupsOf(runs.flatMap((run) => (run.length === 1 ? run : [])));
  const series = seriesOf(runs.filter(([item]) => !instances.has(item)));
  const groups = runs.flatMap((run): ChangeGroup[] => {
    const [item] = run;
    const together = instances.get(item);
    if (together !== undefined) {
      const { application, address } = together.instance;
      const key = `instance ${together.items.at(-1)!.key}`;
      const subject = application || address;
      return together.items[0] === item ? [{ key, kind: 'instance', subject, ...together }] : [];
    }
    const path = pathOf(item);
    const repeats = series.get(item);
    if (repeats === undefined || repeats.items.length < repeatsMin)
      return [{ key: item.key, kind: run.length > 1 ? 'subtree' : 'single', items: run, subject: path }];
    if (repeats.items[0] !== item) return [];
    const subject = repeats.items.every((one) => pathOf(one) === path) ? path : patternOf(path);
    return [{ key: repeats.key, kind: 'repeats', items: repeats.items, subject }];
  });
  return withSteadyTop(groups);
}

/** Returns an item of an expanded group as a group of its own. */
export const groupOfOne = (item: ChangeItem): ChangeGroup => ({
  key: `in ${item.key}`,
  kind: 'single',
  items: [item],
  subject: pathOf(item),
});

/** The part of the history that a list has loaded. */
export interface LoadedChanges {
  readonly items: readonly ChangeItem[];
  readonly hasOlder: boolean;
  /** False if a filter may exclude some clients' changes of a znode. */
  readonly hasAllAuthors: boolean;
}

const thinnedOf = (item: ChangeItem): number =>
  item.kind === 'made' ? (item.change.recorded?.thinned ?? 0) : 0;

/** Returns the number of writes that were merged into the changes of a group. */
export const mergedOf = ({ items }: ChangeGroup): number =>
  items.reduce((sum, item) => sum + thinnedOf(item), 0);

/** The history keeps some writes of every session, so the dropped ones are this author's if there is no other. */
function isOnlyWriter(
  { items: [first], subject }: ChangeGroup,
  { items, hasAllAuthors }: LoadedChanges,
): boolean {
  const { origin } = factsOf(first)!;
  return (
    hasAllAuthors &&
    items.every(
      (item) => pathOf(item) !== subject || factsOf(item)?.kind !== 'set' || factsOf(item)?.origin === origin,
    )
  );
}

/** Returns the number of changes that a group represents, and whether there may be more. */
export function changeCountOf(
  group: ChangeGroup,
  loaded: LoadedChanges,
): { repeats: number; hasMore: boolean } {
  const { kind, items } = group;
  if (kind === 'single') return { repeats: 1, hasMore: false };
  // The writes that were merged into a creation are not further creations.
  const thinned = factsOf(items[0])?.kind === 'set' ? mergedOf(group) : 0;
  if (thinned > 0 && !isOnlyWriter(group, loaded)) return { repeats: items.length, hasMore: true };
  // A subtree or an instance changes at once, so it is complete unless its oldest change is at the end of the list.
  const reachMs = kind === 'repeats' ? pauseMaxMs.repeats : secondMs;
  const hasMore = loaded.hasOlder && items.at(-1)!.at - loaded.items.at(-1)!.at <= reachMs;
  return { repeats: items.length + thinned, hasMore };
}
