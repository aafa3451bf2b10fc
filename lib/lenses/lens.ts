import type { System } from '@/lib/base/systems';
import { say, type Words } from '@/lib/base/words';
import type { Stat } from '@/lib/protocol/data';
import type { Command } from './command';

/**
 * What a lens is: it recognises what another system keeps in ZooKeeper, and says what its state means. A lens reads through the `Look` that it
 * gets and knows no client, so that a test can hand it a tree. docs/lenses.md shows how to write one.
 */

export { say, type Words };
/** Names and figures are the same in all languages. */
export type Say = string | Words;

export type Tone = 'note' | 'warn' | 'danger';

export interface Znode {
  readonly path: string;
  readonly data: Uint8Array;
  readonly stat: Stat;
}

/** The longest list of children that is read. */
export const listMax = 1_000;

/**
 * How a lens reads. Each path is read at most once in a round, however many lenses ask. What the console may not read ends the report of
 * this root: what is hidden must not look as if it were missing.
 */
export interface Look {
  /** When this round began, by the console's clock. */
  readonly now: number;
  /** Null for each that does not exist. */
  znodes(paths: readonly string[]): Promise<readonly (Znode | null)[]>;
  stats(paths: readonly string[]): Promise<readonly (Stat | null)[]>;
  /** In order; empty where there is no such znode, null where there are more than `listMax`. */
  children(path: string): Promise<readonly string[] | null>;
  /** What a value says, by the decoders of the tree page; null for bytes that nobody can read. */
  text(znode: Znode): Promise<string | null>;
  /** When this zxid was, as far as the Stats read in this round tell; null where they leave more than two minutes open. */
  momentOf(zxid: bigint): number | null;
  /** Whether the session has a connection; null where the console has not read the sessions lately. */
  isConnected(session: bigint): boolean | null;
  /** Has members report changes at or below a path, so that many small values need not be read again in each round. */
  follow(path: string): Promise<void>;
  /** For loops over many things: lets others have their turn. */
  rest(): Promise<void>;
  /** The report names a value that is not what the system writes. */
  noteDamaged?(path: string): void;
}

export interface Finding {
  /** Names this kind of finding within its lens. */
  readonly kind: string;
  readonly tone: Tone;
  readonly is: Words;
  /** What to do. */
  readonly next: Words;
  /** Null where the znodes do not tell. */
  readonly since: number | null;
  /** Null where the system has none that helps. */
  readonly command: Command | null;
  /** The znode that shows it. */
  readonly path: string;
  /** It is ordinary for a moment, such as during an election, and is reported if the next round finds it again. */
  readonly isBrief?: boolean;
}

export interface Fact {
  readonly name: string;
  readonly label: Words;
  readonly value: Say;
  /** Since when it has this value. */
  readonly since?: number;
  readonly path?: string;
}

export interface Cell {
  readonly text: Say;
  readonly path?: string;
  /** A session's id; only people who may see clients get it. */
  readonly session?: bigint;
  readonly at?: number;
  readonly tone?: Tone | 'good';
}

export interface Table {
  readonly name: string;
  readonly label: Words;
  readonly columns: readonly Words[];
  readonly rows: readonly (readonly Cell[])[];
  /** How many there are, of which the rows are the first or the worst. */
  readonly total: number;
}

/** What somebody should know before they delete or change a znode. */
export interface Warning {
  /** As roles name paths: `*` for one name, `/**` for all below. */
  readonly at: string;
  readonly tone: 'warn' | 'danger';
  readonly text: Words;
  /** The system's own way to do the same. */
  readonly command: Command | null;
}

export interface Report {
  /** What people call it: `default.hits`, the name of a Patroni cluster. */
  readonly title: string;
  readonly facts: readonly Fact[];
  readonly findings: readonly Finding[];
  readonly tables: readonly Table[];
  /** The most specific first. */
  readonly warnings: readonly Warning[];
  /** Readable names for ids in the tree, by path. */
  readonly names?: ReadonlyMap<string, string>;
}

export interface Lens {
  readonly system: System;
  /** As its makers write it. */
  readonly name: string;
  /**
   * The root that a znode with these children may belong to: itself, or a znode above it. Null for any other. It sees names alone, so that
   * `report` has the last word.
   */
  readonly rootAt: (path: string, names: readonly string[]) => string | null;
  /** Children of a root in which no other root is looked for. */
  readonly owns: 'all' | readonly string[];
  /** A root may lose all its children. It is still recognised below a znode with one of these names. */
  readonly emptyBelow?: readonly string[];
  /** A root may be a long list of numbered znodes, which are not listed. This is their name without the number. */
  readonly numbered?: string;
  /** Whether the lens itself accounts for this list if it is too long. The report names all others as left out. */
  readonly countsLongLists?: (path: string, root: string) => boolean;
  /** Reads for one root in one round. Beyond it the report fails. */
  readonly readsMax: number;
  /** Values that are hidden until somebody reveals them. */
  readonly secrets?: {
    /** Below a root, as roles name paths. */
    readonly places: readonly string[];
    /** Only znodes with such a name. A place that begins with `*` needs it. */
    readonly name?: RegExp;
    /** The children by which `rootAt` recognises a root that has secrets. */
    readonly signs: readonly string[];
  };
  /** Null where the root only looked like one. `wasSeen`: it was recognised before, and may have lost what it was known by. */
  readonly report: (look: Look, root: string, wasSeen: boolean) => Promise<Report | null>;
}
