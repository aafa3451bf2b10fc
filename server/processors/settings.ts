import type { SessionThrottleSettings } from '@/server/session/session-throttle';

export interface PipelineSettings {
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  readonly globalOutstandingLimit: number;
  /** The number of servers that share that limit. */
  readonly limitShares: () => number;
  readonly throttle: {
    /** The number of outstanding requests at which further ones wait. 0 means no limit. */
    readonly requestsMax: number;
    /** Requests that waited longer than this are rejected. 0 means no limit. */
    readonly opWaitMs: number;
    /** Whether stale requests are dropped and their connections closed. Otherwise they are only counted. */
    readonly dropsStale: boolean;
    /** Whether a request is stale once its connection is closed. */
    readonly isStaleUnconnected: boolean;
    /** Whether a request is stale once it has waited longer than its session timeout. */
    readonly isStaleOverdue: boolean;
    readonly largeRequestBytes: number;
    readonly largeRequestsBytesMax: number;
    /** The maximum number of operations in a multiRead. Below 1 means no limit. */
    readonly multiReadOpsMax: number;
    readonly multiReadReplyBytesMax: number;
    readonly sessions: SessionThrottleSettings;
  };
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly digestEnabled: boolean;
  readonly closeSessionTxnEnabled: boolean;
  readonly skipAcl: boolean;
  readonly enforceQuota: boolean;
  readonly reconfigEnabled: boolean;
  /** Whether a local session becomes global when it creates an ephemeral znode. */
  readonly localSessionsUpgradingEnabled: boolean;
  readonly digestAlgorithm: string;
  readonly superDigest: string | null;
  readonly auth: AuthSettings;
  /** Creates beyond this many znodes fail with QUOTAEXCEEDED. See `znodesMax` of the node store. */
  readonly znodesMax: number;
}

export interface AuthSettings {
  /** The schemes that have a provider, out of ip, digest, sasl, x509, key and ensemble. */
  readonly schemes: ReadonlySet<string>;
  /** The names that the ensemble scheme accepts. Without them, it accepts any name. */
  readonly ensembleNames?: readonly string[];
  /** A connection must authenticate with one of these before any other request. Null if that is not enforced. */
  readonly enforcedSchemes: ReadonlySet<string> | null;
  readonly x509SuperUser: string | null;
  readonly saslSuperUsers: ReadonlySet<string>;
  readonly saslAnyUser: string | null;
  readonly allowSaslFailedClients: boolean;
}

export interface SaslMechanism {
  /** Starts one connection's exchange. Each client token yields an answer, and the last also yields the user name. */
  begin(): (
    token: Buffer,
  ) => { readonly answer: Buffer | null; readonly user: string | null } | { readonly fault: string };
}
