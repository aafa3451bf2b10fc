/** What a Dubbo registry's report remembers about the applications of its interfaces. */

/** A reference without a provider that is not explained by the outage of an application. */
export interface UnmetReference {
  readonly subject: string;
  readonly tone: 'warn' | 'danger';
  readonly since: number;
  /** It is not a step of a shutdown, so it remains a problem of its own if the application stops. */
  readonly isLasting: boolean;
}

export interface Ownership {
  /** The interface's znode. */
  readonly path: string;
  /** Empty if they are unknown. */
  readonly applications: readonly string[];
  /** Where a user can read their names: the interface's znode, its mapping or its definitions. */
  readonly namedIn: string;
  /** The applications that offered each key. `anyKey` stands for all that are not listed. */
  readonly offers: ReadonlyMap<string, readonly string[]>;
  /** By key. */
  readonly unmet: ReadonlyMap<string, UnmetReference>;
  readonly seenAt: number;
}

export interface Owners {
  /** By name. */
  readonly interfaces: ReadonlyMap<string, Ownership>;
  /** The applications with an enabled provider or a usable instance. */
  readonly running: ReadonlySet<string>;
  /** The applications that have not run since consumers needed them, with the first and last time at which they did. */
  readonly missed: ReadonlyMap<string, { readonly from: number; readonly to: number }>;
}

export const anyKey = '';
