import type { BackupSettings } from '@/lib/api/backups';
import type { Check } from '@/lib/api/checks';
import type { clusterColors, ClusterSource } from '@/lib/api/clusters';
import type { Member } from '@/lib/base/connection-string';
import type { Encoding } from '@/lib/base/encodings';
import type { AccessSettings } from './access-settings';
import type { AlertTarget, HeartbeatSettings } from './alert-targets';
import type { ArchiveSettings } from './archive-settings';
import type { AuditSettings } from './audit-schema';
import type { BackupDestination } from './backup-destinations';
import type { ConfigIssue } from './errors';
import type { HistorySettings } from './history-schema';
import type { KerberosSettings } from './kerberos-schema';
import type { LogSettings } from './logs-schema';
import type { ProtobufSettings } from './protobuf-schema';
import type { RestartSettings } from './restart-schema';
import type { Secret } from './secret';
import type { SnapshotSettings } from './snapshot';
import type { SocksSettings, SshSettings } from './tunnel-schema';

export type ClusterColor = (typeof clusterColors)[number];

export interface ClusterTls {
  /** PEM texts. Null means the system's certificate authorities, or no client certificate. */
  readonly ca: string | null;
  readonly cert: string | null;
  readonly key: Secret | null;
  /** The name to verify in the members' certificates. Null uses the member's host. */
  readonly servername: string | null;
}

export interface ClusterCredential {
  /** `digest`, or another scheme that authenticates with one packet. */
  readonly scheme: string;
  /** `user:password` for digest. */
  readonly secret: Secret;
}

/** Each connection authenticates before it sends any request. */
export interface ClusterSasl {
  readonly username: string;
  readonly password: Secret;
}

/** A Prometheus server with the members' metrics history. */
export interface PrometheusSettings {
  /** Without a trailing slash or `/api/v1`. */
  readonly url: string;
  /** The whole Authorization header; null to send none. */
  readonly authorization: Secret | null;
  /** A member's `instance` label. `{host}` is replaced by its host. */
  readonly instance: string;
  /** Overrides `instance`, keyed by the member's `host:port`. */
  readonly instances: Readonly<Record<string, string>>;
  /** Additional label matchers, such as the job. */
  readonly labels: Readonly<Record<string, string>>;
  /** Sent with each query, such as `X-Scope-OrgID` for a tenant of Mimir. */
  readonly headers: Readonly<Record<string, string>>;
  /** Added to each query, such as `max_source_resolution` for Thanos. */
  readonly parameters: Readonly<Record<string, string>>;
}

/**
 * A cluster keeps this object until it is removed or gets another address. A reload updates the other fields in place,
 * so read them when you need them.
 */
export interface ClusterSettings {
  /** Used in URLs. */
  readonly id: string;
  readonly label: string;
  readonly color: ClusterColor;
  /** Free-form tags, such as a team or a region, by which the list of clusters is filtered. */
  readonly labels: Readonly<Record<string, string>>;
  /** Where the cluster is defined. Only those from the `form` can be edited in the browser. */
  readonly source: ClusterSource;
  readonly production: boolean;
  readonly readOnly: boolean;
  /** Changes need a reason, which the journal records. */
  readonly requireReason: boolean;
  /** True for the server that `npm start` launched. */
  readonly bundled: boolean;
  readonly members: readonly Member[];
  readonly chroot: string;
  readonly tls: ClusterTls | null;
  readonly credentials: readonly ClusterCredential[];
  readonly sasl: ClusterSasl | null;
  /** Kerberos credentials, as an alternative to `sasl`. */
  readonly kerberos: KerberosSettings | null;
  readonly ssh: SshSettings | null;
  readonly socks5: SocksSettings | null;
  readonly restart: RestartSettings;
  /** Where the members' logs are. Bundled members need no setting. */
  readonly logs?: LogSettings;
  readonly checks: readonly Check[];
  readonly sessionTimeoutMs: number;
  /** The largest request that the members accept, in bytes. Null detects it from the members. */
  readonly juteMaxBuffer: number | null;
  /** The base URL of each member's AdminServer, with a `{host}` placeholder. Null disables it. */
  readonly adminServer: string | null;
  /** The URL of each member's Prometheus endpoint, in the same format. */
  readonly metricsProvider: string | null;
  readonly prometheus: PrometheusSettings | null;
  /** Read these two through `probeModeOf`. */
  readonly latencyProbe: boolean;
  readonly writeProbe: boolean;
  /** While writes work, a missing member is a warning for this long. */
  readonly memberCriticalAfterSeconds: number;
  /** The schedules from the configuration file, with absolute folders. */
  readonly backups: readonly BackupSettings[];
  /** Protobuf schemas, in addition to those added on the page. */
  readonly protobuf: ProtobufSettings;
  /** The encodings of subtrees, in addition to those declared on the page. */
  readonly encodings: readonly { readonly path: string; readonly encoding: Encoding }[];
  readonly history: HistorySettings;
  readonly snapshot?: SnapshotSettings;
}

/** A cluster of the file that lacks a secret. */
export interface DisabledFileCluster {
  /** Never connect with these settings: their credentials are incomplete. */
  readonly cluster: ClusterSettings;
  readonly missing: readonly ConfigIssue[];
}

export interface ConsoleSettings {
  /** Distinguishes this console from others that send to the same Alertmanager. */
  readonly name?: string | undefined;
  readonly host: string;
  readonly port: number;
  /** Allowed values of the Host header, in addition to loopback names and `host`. */
  readonly allowedHosts: readonly string[];
  /** The path prefix that browsers see, such as `/zk`. Empty for none. */
  readonly basePath: string;
  /** Addresses and blocks (`10.0.0.0/8`) of proxies whose X-Forwarded-Prefix, -Host and -For are trusted. */
  readonly trustedProxies: readonly string[];
  /** The lower-case header in which a proxy sends the user name. Null trusts no header. */
  readonly userHeader: string | null;
  readonly access: AccessSettings;
  readonly audit: AuditSettings;
  readonly mcp: boolean;
  /** Whether clusters can be added in the browser. If absent, `manageBlock` decides. */
  readonly manage?: boolean | { readonly hosts: readonly string[] } | undefined;
  /** Whether the host names of clients are looked up. Absent means no. */
  readonly reverseDns?: boolean;
  /** The absolute path of the data folder. */
  readonly dataDir: string;
  readonly sampleEveryMs: number;
  /** The limit for metrics, history and recorders together. If absent, it follows the volume's size. */
  readonly diskBudgetBytes?: number | undefined;
  /** Folders that schedules created on the page may write to, in addition to the default in the data folder. */
  readonly backupFolders: readonly string[];
  readonly backupDestinations?: readonly BackupDestination[];
  readonly archive?: ArchiveSettings | undefined;
  /** The console stays on standby (standby.ts). */
  readonly isRehearsal?: boolean | undefined;
  /** A restored console takes over even from one that is alive. */
  readonly takesOver?: boolean | undefined;
  readonly alerts: readonly AlertTarget[];
  readonly heartbeat?: HeartbeatSettings | undefined;
  /** The Protobuf schemas of all clusters, for those from the form. */
  readonly protobuf?: ProtobufSettings;
  readonly clusters: readonly ClusterSettings[];
  /** These are not in `clusters`. */
  readonly disabledClusters?: readonly DisabledFileCluster[];
}
