import type { Stat } from '@/lib/protocol/data';
import type { LensReader, LensTools, Znode } from './lens';
import { Unread, UnreadError } from './unread';

/** One reading of a root. It keeps what the lens read, bounds that by bytes, and records what was left out. */

/** A tree that answers for each path, or says why it cannot. */
export interface LensSource extends LensTools {
  znodes(paths: readonly string[]): Promise<readonly (Znode | null | Unread)[]>;
  stats(paths: readonly string[]): Promise<readonly (Stat | null | Unread)[]>;
  children(path: string): Promise<readonly string[] | Unread>;
}

/** The part of the tree that a role may read. */
export interface RoleLimit {
  sees(path: string): boolean;
  visibleChildren(path: string, names: readonly string[]): readonly string[];
}

/** For one root. It covers about 250,000 partitions of Kafka, or 100,000 URLs of Dubbo. */
const readingBytesMax = 128 << 20;
/** About the memory of a Stat and its entries in the caches. */
const znodeBytes = 400;
const batchSize = 200;

const namesBytes = (names: readonly string[]): number =>
  names.reduce((sum, name) => sum + name.length + 24, 0);

export class Reading {
  /** By path. */
  readonly unread = new Map<string, Unread>();
  private readonly values = new Map<string, Znode | null | Unread>();
  private readonly stats = new Map<string, Stat | null | Unread>();
  private readonly lists = new Map<string, readonly string[] | Unread>();
  private bytesLeft: number;

  constructor(
    private readonly source: LensSource,
    bytesMax = readingBytesMax,
  ) {
    this.bytesLeft = bytesMax;
  }

  /** Whether a znode that was read passes the test. */
  has(test: (path: string) => boolean): boolean {
    for (const answers of [this.values, this.stats, this.lists])
      for (const [path, answer] of answers) if (answer !== null && test(path)) return true;
    return false;
  }

  /** Returns a source that answers from this reading alone, so that a role's report costs the members nothing. */
  replay(): LensSource {
    const kept = <T>(answers: ReadonlyMap<string, T>, path: string): T | Unread =>
      answers.has(path) ? answers.get(path)! : new Unread(path, 'role');
    return {
      ...toolsOf(this.source),
      follow: () => Promise.resolve(),
      znodes: (paths) => Promise.resolve(paths.map((path) => kept(this.values, path))),
      stats: (paths) => Promise.resolve(paths.map((path) => kept(this.stats, path))),
      children: (path) => Promise.resolve(kept(this.lists, path)),
    };
  }

  reader(role: RoleLimit | null = null): LensReader {
    const znodes = (paths: readonly string[]) =>
      this.answers(paths, role, this.values, (part) => this.source.znodes(part));
    const stats = (paths: readonly string[]) =>
      this.answers(paths, role, this.stats, (part) => this.source.stats(part));
    const reader: LensReader = {
      ...toolsOf(this.source),
      znodes: async (paths) => (await znodes(paths)).map(required),
      stats: async (paths) => (await stats(paths)).map(required),
      someZnodes: async (paths) => (await znodes(paths)).map(optional),
      someStats: async (paths) => (await stats(paths)).map(optional),
      children: async (path) => {
        const names = required(await this.list(path));
        return required(this.shown(path, names, role) === names ? names : new Unread(path, 'role'));
      },
      someChildren: async (path) => this.shown(path, optional(await this.list(path)) ?? [], role),
      noteSkipped: (path, reason = 'limit') => this.note(new Unread(path, reason)),
      noteDamaged: (path) => this.note(new Unread(path, 'damaged')),
      mayRead: (path) => role?.sees(path) ?? true,
      withoutRole: () => (role === null ? reader : this.reader()),
    };
    return reader;
  }

  private note(unread: Unread): void {
    if (!this.unread.has(unread.path)) this.unread.set(unread.path, unread);
  }

  /** Returns the same array if the role may know the whole list. */
  private shown(path: string, names: readonly string[], role: RoleLimit | null): readonly string[] {
    if (role === null) return names;
    const shown = role.visibleChildren(path, names);
    if (shown.length === names.length && (names.length > 0 || role.sees(path))) return names;
    this.note(new Unread(path, 'role'));
    return [...shown];
  }

  private async list(path: string): Promise<readonly string[] | Unread> {
    let names = this.lists.get(path);
    if (names === undefined) {
      names = this.bytesLeft > 0 ? await this.source.children(path) : new Unread(path, 'limit');
      if (!(names instanceof Unread)) this.bytesLeft -= znodeBytes + namesBytes(names);
      this.lists.set(path, names);
    }
    if (names instanceof Unread) this.note(names);
    return names;
  }

  private async answers<T extends Znode | Stat>(
    paths: readonly string[],
    role: RoleLimit | null,
    kept: Map<string, T | null | Unread>,
    read: (paths: readonly string[]) => Promise<readonly (T | null | Unread)[]>,
  ): Promise<(T | null | Unread)[]> {
    const isAllowed = (path: string): boolean => role?.sees(path) ?? true;
    const answers: (T | null | Unread)[] = [];
    for (let from = 0; from < paths.length; from += batchSize) {
      const part = paths.slice(from, from + batchSize);
      const wanted = this.bytesLeft > 0 ? part.filter((path) => !kept.has(path) && isAllowed(path)) : [];
      for (const [index, answer] of (wanted.length === 0 ? [] : await read(wanted)).entries()) {
        // A value's own path is already in memory.
        kept.set(answer !== null && 'path' in answer ? answer.path : wanted[index]!, answer);
        this.bytesLeft -= znodeBytes + (answer !== null && 'data' in answer ? answer.data.byteLength : 0);
      }
      for (const path of part) {
        // A replay then gives the same reason.
        if (isAllowed(path) && !kept.has(path)) kept.set(path, new Unread(path, 'limit'));
        const answer = isAllowed(path) ? (kept.get(path) as T | null | Unread) : new Unread(path, 'role');
        if (answer instanceof Unread) this.note(answer);
        answers.push(answer);
      }
      if (from > 0) await this.source.yieldIfDue();
    }
    return answers;
  }
}

function toolsOf({ now, text, timeOfZxid, isConnected, follow, rootsOf, yieldIfDue }: LensTools): LensTools {
  return { now, text, timeOfZxid, isConnected, follow, rootsOf, yieldIfDue };
}

function required<T>(answer: T | Unread): T {
  if (answer instanceof Unread) throw new UnreadError(answer);
  return answer;
}

const optional = <T>(answer: T | Unread): T | undefined => (answer instanceof Unread ? undefined : answer);
