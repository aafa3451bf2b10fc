import type { Sources } from '../unread';

/** The providers and consumers of a registry, with only the fields that its lists show. */

export interface Registered {
  readonly path: string;
  readonly interface: string;
  readonly application: string;
  readonly host: string;
  readonly address: string;
  readonly group: string;
  readonly version: string;
  /** Null for a consumer, and for a provider that is registered only by application. */
  readonly weight: string | null;
  readonly isEnabled: boolean;
}

export interface InterfaceSummary {
  readonly name: string;
  readonly path: string;
  readonly providers: number;
  readonly consumers: number;
  readonly versions: string[];
  readonly rules: number;
  readonly isUnserved: boolean;
  /** One of its counts may be too low. */
  readonly isPartial: boolean;
}

export interface Directory {
  /** Those without a provider come first. */
  readonly interfaces: readonly InterfaceSummary[];
  readonly providers: readonly Registered[];
  readonly consumers: readonly Registered[];
  /** Where the instances of its applications are registered. */
  readonly instanceFolders: readonly string[];
  /** An unread znode among these marks the lists as incomplete. */
  readonly from: Sources;
}
