import type { NameRule } from '@/lib/sasl/kerberos/auth-to-local';
import type { AdminServerConfig, EnsembleConfig, HttpPort, LoginConfig, TlsConfig } from './ensemble-config';

export type { AdminServerConfig, EnsembleConfig } from './ensemble-config';
import type { PauseSettings } from '@/server/runtime/pause-monitor';

/**
 * The frozen configuration of one server, read once from zoo.cfg and -D properties. Names follow zoo.cfg.
 * `config/parse` creates it, and checks the bounds given here.
 */
export interface ServerConfig {
  /** The path of zoo.cfg, or null if the settings came from elsewhere (tests, `PORT DATADIR` arguments). */
  readonly file: string | null;
  /** The content of that file at startup. */
  readonly fileText: string | null;
  /** The -D properties, plus the other keys of zoo.cfg with a `zookeeper.` prefix, as in Apache. */
  readonly systemProperties: ReadonlyMap<string, string>;
  /** Holds `version-2/snapshot.*`; absolute. */
  readonly dataDir: string;
  /** Holds `version-2/log.*`; absolute, equal to `dataDir` unless set. */
  readonly dataLogDir: string;
  /** 0 lets the system choose (for tests). −1 means that clients can use only the TLS port. */
  readonly clientPort: number;
  /** Null means all addresses. */
  readonly clientPortAddress: string | null;
  /** Null if client TLS is off. */
  readonly clientTls: ClientTlsConfig | null;
  /** −1 uses the system's default. */
  readonly clientPortListenBacklog: number;
  readonly clientTcpKeepAlive: boolean;
  /** The connection limit per source address. 0 means no limit. */
  readonly maxClientCnxns: number;
  /** The total connection limit. 0 means no limit. */
  readonly maxCnxns: number;
  readonly sessionlessTimeoutMs: number;
  readonly tickTimeMs: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  /** Longest frame accepted (jute.maxbuffer). */
  readonly juteMaxBufferBytes: number;
  readonly globalOutstandingLimit: number;
  /** Events that a client may leave unread before its connection is closed. */
  readonly unreadEventBytesMax: number;
  /** The limit on unread data over all clients. Above it, the connections with the most are closed first. */
  readonly unreadBytesMax: number;
  readonly throttle: ThrottleConfig;

  readonly preAllocSizeBytes: number;
  /** The size limit of a log file. −1 means no limit. */
  readonly txnLogSizeLimitBytes: number;
  readonly forceSync: boolean;
  readonly fsyncWarningThresholdMs: number;
  readonly snapCount: number;
  /** Log bytes between snapshots; 0 or below turns the limit off. */
  readonly snapSizeLimitBytes: number;
  readonly snapshotCompression: 'none' | 'gz' | 'snappy';
  readonly snapshotTrustEmpty: boolean;
  readonly dataDirAutocreate: boolean;
  readonly dbAutocreate: boolean;
  /** Without dbAutocreate, an empty member still starts a new ensemble once every voter reports that it is empty. */
  readonly dbInitializeWhenAllEmpty: boolean;
  readonly digestEnabled: boolean;
  readonly closeSessionTxnEnabled: boolean;
  /** Valid snapshots to keep, at least 3. */
  readonly autopurgeSnapRetainCount: number;
  /** 0 turns purging off. */
  readonly autopurgePurgeIntervalHours: number;

  /** Four-letter words allowed (srvr always is), or 'all'. */
  readonly fourLetterWords: ReadonlySet<string> | 'all';

  readonly skipAcl: boolean;
  readonly enforceQuota: boolean;
  /** Node's name of the hash behind the digest scheme: sha1 unless set. */
  readonly digestAlgorithm: string;
  /** `super:<base64 hash>`, or null if there is no super user. */
  readonly superDigest: string | null;
  readonly auth: AuthConfig;
  /** Null without a JAAS file. */
  readonly clientSasl: ClientSaslConfig | null;

  /** Whether TTL znodes are enabled, and in which format. Must be the same on all servers. */
  readonly extendedTypes: 'off' | 'on' | 'emulate353';
  readonly containerCheckIntervalMs: number;
  readonly containersPerMinuteMax: number;
  /** How long a container may wait for its first child. 0 means forever. */
  readonly containerNeverUsedMaxMs: number;

  /** Null for a standalone server. */
  readonly ensemble: EnsembleConfig | null;
  readonly reconfigEnabled: boolean;
  /** Whether a member that has no quorum serves reads to clients that allow it. */
  readonly readOnlyModeEnabled: boolean;
  readonly localSessionsEnabled: boolean;
  readonly localSessionsUpgradingEnabled: boolean;

  /** Null if the AdminServer is off. */
  readonly adminServer: AdminServerConfig | null;
  /** The ports of the Prometheus endpoint. Empty if it is off. */
  readonly prometheus: readonly HttpPort[];
  /** Null if the audit log is off. */
  readonly audit: AuditConfig | null;
  readonly pauses: PauseSettings;
}

export interface AuditConfig {
  /** An absolute path. Rotated files add `.1`, `.2` and so on. */
  readonly file: string;
  readonly fileBytesMax: number;
  /** How many rotated files are kept, at least 1. */
  readonly backups: number;
}

export interface AuthConfig {
  /** The enabled schemes, out of ip, digest, sasl, x509, key and ensemble. */
  readonly schemes: ReadonlySet<string>;
  /** The names that the ensemble scheme accepts. Without them, it accepts any name. */
  readonly ensembleNames?: readonly string[];
  /** A connection must authenticate with one of these before any request. Null if this is not enforced. */
  readonly enforcedSchemes: ReadonlySet<string> | null;
  /** The certificate subject of the super user, or null. */
  readonly x509SuperUser: string | null;
  readonly saslSuperUsers: ReadonlySet<string>;
  /** An ACL id that every SASL user matches (letAnySaslUserDoX), or null. */
  readonly saslAnyUser: string | null;
  /** Whether a client whose SASL login fails stays connected, unauthenticated. */
  readonly allowSaslFailedClients: boolean;
}

export interface ClientTlsConfig {
  /** Null if TLS shares clientPort with plain connections. */
  readonly securePort: number | null;
  /** Null means all addresses. */
  readonly secureAddress: string | null;
  /** Whether clientPort accepts both TLS and plain connections. */
  readonly portUnification: boolean;
  /** The limit on concurrent handshakes per port. */
  readonly handshakesMax: number;
  readonly tls: TlsConfig;
}

export interface ClientSaslConfig {
  readonly loginConfig: LoginConfig;
  readonly section: string;
  /** Whether the section was configured explicitly, so that it must exist. */
  readonly isSectionRequired: boolean;
  /** The password of the SASL user `super`, if it is configured separately. */
  readonly superPassword: string | null;
  /** `fips-mode=true` disables passwords: silently (`ignored`), or with an error if SASL was requested (`refused`). */
  readonly passwords: 'accepted' | 'ignored' | 'refused';
  /** How Kerberos principals are mapped to user names. */
  readonly names: {
    readonly rules: readonly NameRule[];
    readonly removesHost: boolean;
    readonly removesRealm: boolean;
  };
}

/** Limits on the requests and sessions of all clients together. */
export interface ThrottleConfig {
  /** The limit on requests in flight. Further requests wait. 0 means no limit. */
  readonly requestsMax: number;
  /** Requests that waited longer are rejected with THROTTLEDOP. 0 disables this. */
  readonly opWaitMs: number;
  /** Whether requests that became stale while waiting are dropped. */
  readonly dropsStale: boolean;
  /** Whether a request is stale once its connection is closed. */
  readonly isStaleUnconnected: boolean;
  /** Whether a request is stale once it has waited longer than its session timeout. */
  readonly isStaleOverdue: boolean;
  /** Requests above this size count as large. A value below 1 disables this. */
  readonly largeRequestBytes: number;
  /** The limit on the total size of large requests in flight. */
  readonly largeRequestsBytesMax: number;
  /** The limit on operations per multiRead. A value below 1 means no limit. */
  readonly multiReadOpsMax: number;
  readonly multiReadReplyBytesMax: number;
  /** See server/session/session-throttle. */
  readonly sessions: {
    readonly tokens: number;
    readonly fillCount: number;
    readonly fillTimeMs: number;
    readonly freezeTimeMs: number;
    readonly dropIncrease: number;
    readonly dropDecrease: number;
    readonly decreaseRatio: number;
    readonly costs: { readonly global: number; readonly local: number; readonly renewed: number };
  };
}
