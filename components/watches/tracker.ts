import type { ZnodeEvent } from '@/lib/api/live';
import { parentPath } from '@/lib/protocol/path';
import type { WatchReads } from '@/lib/queries/live-reads';
import { covers, listsChildren, receives } from './coverage';
import {
  idOf,
  listChanges,
  mergeNotices,
  unreadChanges,
  valueChanges,
  valueMark,
  type ListState,
  type Notice,
  type ValueState,
} from './differences';
import { KnownStates } from './known-states';
import { ReadQueue } from './read-queue';
import { seedSubtree } from './seed';
import type { Watch } from './watch-list';
import {
  markKey,
  withChange,
  withinWatches,
  withoutValues,
  type Author,
  type Mark,
  type WatchChange,
  type WatchLog,
} from './watch-log';

/** Writes the changes of watched znodes to the log. Events say when to read, and `differences.ts` says what changed. */

/** A znode is read at most once in this time, however often it changes. */
export const rereadMs = 1_000;
const resyncMs = 10_000;
/** If more znodes wait for a read, further changes are listed without values. */
const backlogMax = 25;
const marksMax = 1_000;

export interface TrackerPorts {
  readonly reads: WatchReads;
  readonly log: () => WatchLog;
  readonly update: (change: (log: WatchLog) => WatchLog) => void;
  readonly seen: () => number;
  readonly now: () => number;
  /** Whether this tab has just changed the znode. */
  readonly isMine: (path: string) => boolean;
}

export class Tracker {
  private watches: readonly Watch[] = [];
  private active: readonly Watch[] = [];
  private isRunning = false;
  private readonly queue = new ReadQueue();
  private readonly known: KnownStates;
  private readonly valueNotices = new Map<string, Notice>();
  private readonly listNotices = new Map<string, Notice>();
  /** The marks of znodes below watched ones. The log has the others. */
  private readonly marks = new Map<string, Mark | null>();
  /** The watches whose state was read, and that have missed no event since. */
  private readonly synced = new Set<string>();
  private readonly seeded = new Set<string>();
  /** The events that the running read answers. They are reported early if the znode is deleted meanwhile. */
  private reading: { readonly path: string; readonly notice: Notice } | null = null;

  constructor(private readonly ports: TrackerPorts) {
    this.known = new KnownStates(ports.reads);
  }

  /** `active` lists the watches for which the stream reports events. */
  setWatches(watches: readonly Watch[], active: readonly Watch[]): void {
    const isChanged = watches !== this.watches;
    [this.watches, this.active] = [watches, active];
    const keys = new Set(active.map(keyOf));
    for (const key of this.synced) if (!keys.has(key)) this.synced.delete(key);
    for (const key of this.seeded) if (!keys.has(key)) this.seeded.delete(key);
    if (isChanged) this.marks.clear();
    if (isChanged && this.isRunning) this.ports.update((log) => withinWatches(log, watches));
    this.syncAll();
  }

  start(): void {
    this.isRunning = true;
    const { watches } = this;
    this.ports.update((log) => withinWatches(log, watches));
    this.syncAll();
  }

  /** Reports the waiting events without values, and leaves later ones to another tab. */
  stop(): void {
    const paths = [...this.valueNotices.keys(), ...this.listNotices.keys()];
    if (this.reading !== null) paths.push(this.reading.path);
    for (const path of paths) {
      // The next tab finds the changes of a watched znode itself, with its value.
      if (this.watchAt(path) === undefined) this.reportUnread(path);
      this.skip(path);
    }
    this.isRunning = false;
    this.reading = null;
    for (const part of [this.queue, this.valueNotices, this.listNotices, this.marks]) part.clear();
  }

  /** Notes a change that another tab handles. */
  skip(path: string): void {
    for (const watch of this.watches) {
      if (!covers(watch, { kind: 'create', path })) continue;
      this.synced.delete(keyOf(watch));
      this.seeded.delete(keyOf(watch));
      this.known.lists.delete(watch.path);
    }
  }

  /** Events were lost. Single znodes are compared again, but a subtree is too large for that, and gets a note. */
  missed(gap: NonNullable<WatchChange['gap']>): void {
    this.marks.clear();
    this.synced.clear();
    if (!this.isRunning) return;
    const { marks } = this.ports.log();
    const subtrees = this.watches.filter((watch) => watch.mode === 'subtree' && keyOf(watch) in marks);
    const path = subtrees.length === 1 ? subtrees[0]!.path : '';
    if (subtrees.length > 0)
      this.report({ kind: 'gap', path, at: this.ports.now(), repeats: 1, by: null, gap });
    this.syncAll();
  }

  receive({ kind, path, at, stat, folded, own }: ZnodeEvent): void {
    const by: Author = !own ? null : this.ports.isMine(path) ? 'you' : 'console';
    const notice: Notice = { isCreated: false, count: folded + 1, at, by, stat };
    if (!this.watches.some((watch) => covers(watch, { kind: 'create', path }))) return;
    this.ports.update((log) => ({ ...log, through: Math.max(log.through, at) }));
    if (kind === 'childrenChanged') return this.noteList(path, notice);
    if (kind === 'aclChanged') return this.report({ kind: 'acl', path, at, repeats: notice.count, by });
    if (kind === 'dataChanged') {
      if (this.watches.some((watch) => covers(watch, { kind: 'set', path }))) this.noteValue(path, notice);
      return;
    }
    // A user who sees only some children gets their events, and none about the list.
    this.noteList(parentPath(path), { ...notice, count: 0, stat: null });
    if (!this.isReceived(path)) return;
    if (kind === 'deleted')
      return this.deleted(path, { kind: 'delete', path, at, repeats: notice.count, by });
    this.noteValue(path, { ...notice, isCreated: true, count: 0 });
    this.noteList(path, { ...notice, count: 0 });
  }

  private noteValue(path: string, notice: Notice): void {
    this.valueNotices.set(path, mergeNotices(this.valueNotices.get(path), notice));
    if (this.valueNotices.size > backlogMax && this.watchAt(path) === undefined)
      return this.reportUnread(path);
    this.queue.add({ key: `value ${path}`, rank: 0, restMs: rereadMs, run: () => this.readValue(path) });
  }

  private async readValue(path: string): Promise<void> {
    const notice = take(this.valueNotices, path);
    if (notice === undefined) return;
    const reading = (this.reading = { path, notice });
    const now = await this.known.value(path, notice.stat).catch(() => undefined);
    if (this.reading !== reading) return;
    this.reading = null;
    // If the znode was replaced meanwhile, its own events will follow.
    const id =
      notice.stat !== null ? idOf(notice.stat) : notice.isCreated ? undefined : this.markOf(path)?.id;
    if (now && (id === undefined || id === idOf(now.stat))) this.compareValue(path, now, notice);
    else this.compareUnread(path, notice);
  }

  private reportUnread(path: string): void {
    const running = this.reading?.path === path ? this.reading.notice : undefined;
    if (running !== undefined) this.reading = null;
    const waiting = take(this.valueNotices, path);
    this.queue.cancel(`value ${path}`);
    const notice = waiting === undefined ? running : mergeNotices(running, waiting);
    if (notice !== undefined) this.compareUnread(path, notice);
  }

  private compareUnread(path: string, notice: Notice): void {
    if (notice.stat !== null) return this.compareValue(path, { stat: notice.stat, value: 'unread' }, notice);
    for (const change of unreadChanges(path, notice)) this.report(change);
    this.setMark(path, undefined);
  }

  private compareValue(path: string, now: ValueState, notice: Notice | null): void {
    const mark = this.markOf(path);
    // An earlier read was ahead of these events.
    if (notice !== null && mark?.id === idOf(now.stat) && mark.version >= now.stat.version) return;
    const { value } = now;
    if (value === 'masked' || value === 'noAuth') this.ports.update((log) => withoutValues(log, path, value));
    const earlier = this.known.values.get(path);
    for (const change of valueChanges({ path, mark, earlier, now, notice })) this.report(change);
    this.known.remember(path, now);
    this.setMark(path, valueMark(now));
  }

  private deleted(path: string, change: WatchChange): void {
    this.reportUnread(path);
    const newest = this.ports.log().entries.find((entry) => entry.path === path);
    const isReported = this.markOf(path) === null && newest?.isLate === true;
    if (!isReported) this.report(change);
    this.known.values.delete(path);
    this.setMark(path, null);
    this.noteList(path, { isCreated: false, count: 0, at: change.at, by: change.by, stat: null });
  }

  private noteList(path: string, notice: Notice): void {
    const watch = this.watchAt(path);
    if (watch === undefined || !listsChildren(watch)) return;
    this.listNotices.set(path, mergeNotices(this.listNotices.get(path), notice));
    const run = async (): Promise<void> => {
      const waiting = take(this.listNotices, path);
      if (waiting === undefined) return;
      const now = await this.known.list(path, waiting.stat).catch(() => undefined);
      if (now !== undefined) return this.compareList(watch, now, waiting);
      // The comparison is repeated until the console answers.
      this.synced.delete(keyOf(watch));
      this.syncAll();
    };
    this.queue.add({ key: `list ${path}`, rank: 0, restMs: rereadMs, run });
  }

  private compareList(watch: Watch, found: ListState | null, notice: Notice | null): void {
    if (!this.isRunning) return;
    const { path } = watch;
    const key = markKey(watch, 'children');
    const mark = this.ports.log().marks[key];
    if (notice !== null && found !== null && mark?.id === found.id && mark.version > found.version) return;
    const earlier = this.known.lists.get(path);
    // A deleted znode has lost all its children.
    const now = found ?? (mark ? { id: mark.id, version: mark.version, children: 0, names: [] } : null);
    const changes =
      now === null ? [] : listChanges({ path, mark, earlier, now, notice, at: this.ports.now() });
    const isInSubtree = this.watches.some((other) => other.mode === 'subtree' && receives(other, path));
    for (const change of changes) {
      if (change.kind === 'children' ? isInSubtree : this.isReceived(change.path)) continue;
      this.report(
        change.by === 'console' && this.ports.isMine(change.path) ? { ...change, by: 'you' } : change,
      );
    }
    if (found === null) this.known.lists.delete(path);
    else this.known.lists.set(path, found);
    this.storeMark(key, found && { id: found.id, version: found.version, children: found.children });
  }

  private syncAll(): void {
    if (!this.isRunning) return;
    for (const watch of this.active) {
      const key = keyOf(watch);
      if (this.synced.has(key)) continue;
      const run = async (): Promise<void> => {
        if (this.synced.has(key) || !this.active.some((other) => keyOf(other) === key)) return;
        this.synced.add(key);
        try {
          await this.sync(watch);
        } catch {
          this.synced.delete(key);
          this.syncAll();
        }
        if (!this.isRunning) this.synced.delete(key);
      };
      const isFirst = !(key in this.ports.log().marks);
      this.queue.add({ key: `sync ${key} ${isFirst}`, rank: 1, restMs: isFirst ? rereadMs : resyncMs, run });
    }
  }

  /** Compares a watched znode with its marks, which may be from an earlier visit. */
  private async sync(watch: Watch): Promise<void> {
    const { path, mode } = watch;
    const key = keyOf(watch);
    const [stat] = await this.known.reads.stats([path]);
    const now = !stat ? stat : mode === 'children' ? unread(stat) : await this.known.value(path, stat);
    if (!this.isRunning) return;
    const mark = this.markOf(path);
    if (now === null && mark) {
      this.deleted(path, { kind: 'delete', path, at: this.ports.now(), repeats: 1, by: null, isLate: true });
    } else if (now === null) {
      this.setMark(path, null);
    } else if (now !== undefined && !this.valueNotices.has(path)) {
      this.compareValue(path, now, null);
    }
    if (listsChildren(watch) && !this.listNotices.has(path)) {
      const list = stat === null ? null : await this.known.list(path, stat ?? null);
      if (list !== undefined) this.compareList(watch, list, null);
    }
    if (mode !== 'subtree' || !stat || this.seeded.has(key)) return;
    this.seeded.add(key);
    const isWanted = (at: string): boolean =>
      this.isRunning && this.isReceived(at) && !this.valueNotices.has(at);
    seedSubtree(this.queue, this.known, { path, stat }, isWanted);
  }

  private report(change: WatchChange): void {
    const covering = this.watches.filter((watch) => covers(watch, change));
    if (covering.length === 0) return;
    const isQuiet = change.kind === 'gap' || change.by === 'you' || covering.every(({ isMuted }) => isMuted);
    const seen = this.ports.seen();
    this.ports.update((log) => withChange(log, change, seen, isQuiet));
  }

  private watchAt(path: string): Watch | undefined {
    return this.watches.find((watch) => watch.path === path);
  }

  private isReceived(path: string): boolean {
    return this.watches.some((watch) => receives(watch, path));
  }

  private markOf(path: string): Mark | null | undefined {
    const watch = this.watchAt(path);
    return watch === undefined ? this.marks.get(path) : this.ports.log().marks[keyOf(watch)];
  }

  private setMark(path: string, mark: Mark | null | undefined): void {
    const watch = this.watchAt(path);
    if (watch !== undefined) return this.storeMark(keyOf(watch), mark);
    this.marks.delete(path);
    if (mark !== undefined) this.marks.set(path, mark);
    if (this.marks.size > marksMax) this.marks.delete(this.marks.keys().next().value!);
  }

  private storeMark(key: string, mark: Mark | null | undefined): void {
    this.ports.update((log) => {
      const { [key]: _old, ...others } = log.marks;
      return { ...log, marks: mark === undefined ? others : { ...others, [key]: mark } };
    });
  }
}

const keyOf = (watch: Watch): string => markKey(watch, 'value');

const unread = (stat: ValueState['stat']): ValueState => ({ stat, value: 'unread' });

function take(notices: Map<string, Notice>, path: string): Notice | undefined {
  const notice = notices.get(path);
  notices.delete(path);
  return notice;
}
