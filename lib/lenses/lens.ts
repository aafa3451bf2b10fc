import type { System } from '@/lib/api/applications/systems';
import type { LocalizedText } from '@/lib/base/localized-text';
import type { Stat } from '@/lib/protocol/data';
import type { Command } from './command';
import type { Directory } from './dubbo/directory';
import type { Owners } from './dubbo/ownership';
import type { Sources } from './unread';

/**
 * A lens recognises the data that another system stores in ZooKeeper, and explains its state. It reads only through a
 * `LensReader`, so tests can pass it an in-memory tree. docs/develop/extending.md shows how to write one.
 *
 * - Report a missing znode only if all releases of the system write it.
 * - Give facts and findings their sources in `from`, and call `noteSkipped` where the lens stops at a limit of its own.
 * - List a check in `skipped` if a graver state rules it out. Otherwise its problem ends when things get worse.
 * - Recognise the system without its containers, because members remove them when it is down.
 * - Resolve each name in a znode before you count it as a leader or owner (references.ts).
 * - Say that a znode will expire only if its Stat shows a session.
 * - Build commands with the tag `shell`, and check them against the system's manual. Wrap them in `harmless` or
 *   `destructive`, with their preconditions, so that no check is forgotten. Suggest none whose safety depends on settings
 *   that the znodes do not show.
 */

export type { LocalizedText };
/** Only lenses write their texts inline, so that a system needs just one folder. Other code uses lib/i18n. */
export const say = (en: string, zh: string): LocalizedText => ({ en, zh });
/** A plain string is the same in all languages, such as a name. */
export type LensText = string | LocalizedText;

export type Tone = 'note' | 'warn' | 'danger';

export interface Znode {
  readonly path: string;
  readonly data: Uint8Array;
  readonly stat: Stat;
}

export interface LensTools {
  /** When this round began, by the console's clock. */
  readonly now: number;
  /** Decodes a value as the Tree page does. Returns null if no decoder can read it. */
  readonly text: (znode: Znode) => Promise<string | null>;
  /** Estimates the time of a zxid from the Stats read so far. Returns null if the uncertainty exceeds two minutes. */
  readonly timeOfZxid: (zxid: bigint) => number | null;
  /** Whether the session has a connection, or null if the console has no recent data about it. */
  readonly isConnected: (session: bigint) => boolean | null;
  /** Watches a large subtree, so that only its changes are read from then on. Call it before reading the subtree. */
  readonly follow: (path: string) => Promise<void>;
  /** The possible roots of a system that the scans have found. */
  readonly rootsOf: (system: System) => readonly string[];
  /** Yields to the event loop. Call it in long loops. */
  readonly yieldIfDue: () => Promise<void>;
}

/**
 * Reads the tree for a lens. Each path is read at most once per round, shared by all lenses.
 *
 * A limit, a mask, an ACL or a role can leave a znode unread. The reader records that, and the report names it. The
 * plain methods then throw, so that the znode cannot look missing: `ifRead` and `readEach` confine the loss to one part
 * of the report. The methods that begin with `some` return the rest, for znodes that do not depend on each other.
 */
export interface LensReader extends LensTools {
  /** Returns null for each znode that does not exist. */
  readonly znodes: (paths: readonly string[]) => Promise<readonly (Znode | null)[]>;
  readonly stats: (paths: readonly string[]) => Promise<readonly (Stat | null)[]>;
  /** Returns all names, sorted, or none if the znode does not exist. */
  readonly children: (path: string) => Promise<readonly string[]>;
  /** Returns undefined for each znode that is unread. */
  readonly someZnodes: (paths: readonly string[]) => Promise<readonly (Znode | null | undefined)[]>;
  readonly someStats: (paths: readonly string[]) => Promise<readonly (Stat | null | undefined)[]>;
  /** Returns the names that can be read. A name that is not among them may still exist. */
  readonly someChildren: (path: string) => Promise<readonly string[]>;
  /** Records that the lens itself stopped at a limit, at or below this znode, or that it refers to znodes outside the chroot. */
  readonly noteSkipped: (path: string, reason?: 'limit' | 'chroot') => void;
  /** Records a value that is not in the system's format. */
  readonly noteDamaged: (path: string) => void;
  /** Whether the role covers this znode. It reads nothing. */
  readonly mayRead: (path: string) => boolean;
  /** For znodes that only decide a statement about another one. The report must not show their names or values. */
  readonly withoutRole: () => LensReader;
}

/** What a person would name. The findings of one subject form one problem, with its own alert. */
export interface Subject {
  /** `order-service`, `broker 3` or `topic orders`. It is the same in all languages, and in every round. */
  readonly name: string;
  /** The name is that of a Dubbo application or a registered service. */
  readonly isApplication?: boolean;
  /** The application that it belongs to, if it is not one itself. */
  readonly application?: string;
  /** Its znodes, by default the finding's `path`. Roles and alert targets are matched against them. */
  readonly paths?: readonly string[];
}

/** The part of a problem that a role sees if it covers a znode of the subject, but not the whole root. */
export interface Disclosure {
  /** It follows the subject's name, as in "has no provider". It has no figure and no other name. */
  readonly verdict: LocalizedText;
  /** The texts show only the subject's znodes in the root, so a role that covers all of those sees them. */
  readonly isWhole: boolean;
  /** The znodes that show the subject's name. By default, each of its znodes does. */
  readonly namedIn?: readonly string[];
}

export interface Finding {
  /** Identifies the finding within its root, across rounds. */
  readonly kind: string;
  /** By default, the finding is about its root. */
  readonly subject?: Subject;
  /** By default, a role learns only that the subject has a problem, and only from a path that contains its name. */
  readonly disclosure?: Disclosure;
  /** Its subject serves nobody. */
  readonly isDown?: boolean;
  /** The number of consumers, partitions or shards that suffer. It ranks the problems. */
  readonly affected?: number;
  readonly tone: Tone;
  readonly is: LocalizedText;
  /** If its last sentence ends with a colon, that sentence appears only together with the command. */
  readonly next: LocalizedText;
  /** Null if the znodes do not show when it began. */
  readonly since: number | null;
  /** Null if the system has no suitable command. */
  readonly command: Command | null;
  readonly path: string;
  /** The state is normal for a short time, as in an election. It is reported only if the next round finds it again. */
  readonly isBrief?: boolean;
  /**
   * The subtrees that it derives from, and that can show its end. If one of their znodes becomes unread, the finding
   * stays open as unchecked. By default, any znode has that effect.
   */
  readonly from?: readonly string[];
}

/** A check that a graver state rules out. Its open findings stay as unchecked, and it opens none. */
export interface SkippedCheck {
  /** The name of a subject that still exists, or `everySubject`. By default, the check is about the root. */
  readonly subject?: string;
  /** By default, all findings of the subject. */
  readonly kinds?: readonly string[];
  /** It follows "because". It names nothing, because a role may cover only the subject. */
  readonly why: LocalizedText;
}

export interface Fact {
  readonly name: string;
  readonly label: LocalizedText;
  readonly value: LensText;
  /** When it got this value. */
  readonly since?: number;
  readonly path?: string;
  /** An unread znode among these marks the fact as partial. By default, that is any at or below `path`, or else any. */
  readonly from?: Sources;
}

export interface Cell {
  readonly text: LensText;
  readonly path?: string;
  /** A session id. Only users with the `clients` permission see it. */
  readonly session?: bigint;
  readonly at?: number;
  readonly tone?: Tone | 'good';
}

export interface Table {
  readonly name: string;
  readonly label: LocalizedText;
  readonly columns: readonly LocalizedText[];
  readonly rows: readonly (readonly Cell[])[];
  /** The number of all items. `rows` may contain only the first or the worst. */
  readonly total: number;
  /** An unread znode among these marks the table as partial. By default, that is any. */
  readonly from?: Sources;
}

/** Shown before a user deletes or changes a znode. */
export interface Warning {
  /** A path pattern as in roles: `*` is one name, and `/**` is a subtree. */
  readonly at: string;
  readonly tone: 'warn' | 'danger';
  readonly text: LocalizedText;
  /** Most warnings are about losing a znode. This one also applies to a new one. */
  readonly coversCreates?: boolean;
  /** The system's own command for the same purpose. */
  readonly command: Command | null;
  /** A more exact command for one of the paths, such as one with the topic that the path names. */
  readonly commandAt?: (path: string) => Command | null;
}

/** Names that a lens saw in earlier rounds. ZooKeeper deletes empty containers, so the tree cannot show what is missing. */
export type Memory = ReadonlyMap<string, { readonly seenAt: number; readonly emptyAt: number | null }>;

export interface Report {
  /** The name that users know, such as `default.hits` or the name of a Patroni cluster. */
  readonly title: string;
  readonly facts: readonly Fact[];
  readonly findings: readonly Finding[];
  readonly skipped?: readonly SkippedCheck[] | undefined;
  /** Whether a subject has no registration. The end of its problem is then no recovery. */
  readonly isGone?: ((subject: string) => boolean) | undefined;
  readonly tables: readonly Table[];
  /** The most specific first. */
  readonly warnings: readonly Warning[];
  /** Readable names for ids in the tree, by path. */
  readonly names?: ReadonlyMap<string, string>;
  /** All providers and consumers of a Dubbo registry. Requests filter it, because it is too long for a table. */
  readonly directory?: Directory;
  /** The next round gets it back. While it has entries, the root is read even if its znode is gone. */
  readonly memory?: Memory;
  /** The applications of a Dubbo registry's interfaces. The next round gets them back. */
  readonly owners?: Owners | undefined;
  /** The applications that were seen running. That ends their outage, whatever else is unread. */
  readonly serving?: ReadonlySet<string> | undefined;
}

export interface Lens {
  readonly system: System;
  /** The product name, as its project spells it. */
  readonly name: string;
  /**
   * Returns the possible root for a znode with these children: the znode itself, an ancestor, or null. It sees only
   * names, so `report` makes the final decision.
   */
  readonly rootAt: (path: string, names: readonly string[]) => string | null;
  /** For a system whose names can be anything: returns the possible root for one leaf, from its value. */
  readonly rootOfLeaf?: (leaf: Znode) => string | null;
  /** The children of `/` that lead to the system, or by which `rootAt` recognises it there. They are tried if `/` cannot be listed. */
  readonly usualNames: readonly string[];
  /** The children of a root that are not searched for other roots. */
  readonly owns: 'all' | readonly string[];
  /** A root may lose all its children. It is still recognised below a znode with one of these names. */
  readonly emptyBelow?: readonly string[];
  /** For a root with too many sequential children to list: the prefix of their names. */
  readonly numbered?: string;
  /** Other data has the same names. So unread znodes alone are no reason to list a new root for this one. */
  readonly sharesNames?: boolean;
  /** Returns null for a false match. `wasSeen`: the root was recognised earlier, and may have lost its typical znodes. */
  readonly report: (
    reader: LensReader,
    root: string,
    wasSeen: boolean,
    memory: Memory,
    owners?: Owners,
  ) => Promise<Report | null>;
}
