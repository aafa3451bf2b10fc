import type { BackupSettings } from '@/lib/api/backups';
import type { Check } from '@/lib/api/checks';
import type { clusterColors } from '@/lib/api/clusters';
import type { Member } from '@/lib/base/connection-string';
import type { AccessSettings } from './access-settings';
import type { AlertTarget } from './alert-targets';
import type { AuditSettings } from './audit-schema';
import type { HistorySettings } from './history-schema';
import type { KerberosSettings } from './kerberos-schema';
import type { ProtobufSettings } from './protobuf-schema';
import type { RestartSettings } from './restart-schema';
import type { Secret } from './secret';
import type { SocksSettings, SshSettings } from './tunnel-schema';

/** The console's settings once everything is read and checked: what services work from. */

export type ClusterColor = (typeof clusterColors)[number];

export interface ClusterTls {
  /** PEM texts; null where the system's authorities or no client certificate are meant. */
  readonly ca: string | null;
  readonly cert: string | null;
  readonly key: Secret | null;
  /** The name the members' certificates are checked against; null for the host dialled. */
  readonly servername: string | null;
}

export interface ClusterCredential {
  /** `digest`, or another scheme whose authentication is one packet. */
  readonly scheme: string;
  /** `user:password` for digest. */
  readonly secret: Secret;
}

/** Proven once a connection, before anything is asked on it. */
export interface ClusterSasl {
  readonly username: string;
  readonly password: Secret;
}

/** A Prometheus server that keeps the members' history. */
export interface PrometheusSettings {
  /** Without a slash at the end or `/api/v1`. */
  readonly url: string;
  /** The whole Authorization header; null to send none. */
  readonly authorization: Secret | null;
  /** The label `instance` of a member, with `{host}` in place of its host. */
  readonly instance: string;
  /** By `host:port` of the member, where the pattern does not fit. */
  readonly instances: Readonly<Record<string, string>>;
  /** Further labels that its series have, such as the job. */
  readonly labels: Readonly<Record<string, string>>;
  /** Sent with each query, such as `X-Scope-OrgID` for a tenant of Mimir. */
  readonly headers: Readonly<Record<string, string>>;
  /** Added to each query, such as `max_source_resolution` for Thanos. */
  readonly parameters: Readonly<Record<string, string>>;
}

export interface ClusterSettings {
  /** Stands in URLs. */
  readonly id: string;
  readonly label: string;
  readonly color: ClusterColor;
  readonly production: boolean;
  readonly readOnly: boolean;
  /** Changes are taken only with a reason, which the journal keeps. */
  readonly requireReason: boolean;
  /** True for the server that `npm start` brought up. */
  readonly bundled: boolean;
  readonly members: readonly Member[];
  readonly chroot: string;
  readonly tls: ClusterTls | null;
  readonly credentials: readonly ClusterCredential[];
  /** As whom to authenticate by SASL DIGEST-MD5; null for nobody. */
  readonly sasl: ClusterSasl | null;
  /** As whom to authenticate by Kerberos, in place of a password. */
  readonly kerberos: KerberosSettings | null;
  readonly ssh: SshSettings | null;
  readonly socks5: SocksSettings | null;
  readonly restart: RestartSettings;
  readonly checks: readonly Check[];
  readonly sessionTimeoutMs: number;
  /** The largest request that the members take, in bytes; null to learn it from them. */
  readonly juteMaxBuffer: number | null;
  /** Base URL of each member's AdminServer with `{host}` in place of the host; null to never ask it. */
  readonly adminServer: string | null;
  /** URL of each member's Prometheus endpoint, likewise. */
  readonly metricsProvider: string | null;
  readonly prometheus: PrometheusSettings | null;
  /** Backups that the configuration file asks for; folders are absolute. */
  readonly backups: readonly BackupSettings[];
  /** By which protobuf in values is read, besides what was set up on the page. */
  readonly protobuf: ProtobufSettings;
  readonly history: HistorySettings;
}

export interface ConsoleSettings {
  readonly host: string;
  readonly port: number;
  /** Host names, besides loopback's and `host`, that requests may carry. */
  readonly allowedHosts: readonly string[];
  /** The sub-path browsers see, such as `/zk`; empty for none. */
  readonly basePath: string;
  /** Addresses and blocks (`10.0.0.0/8`) of proxies whose X-Forwarded-Prefix, -Host and -For are believed. */
  readonly trustedProxies: readonly string[];
  /** The request header in which a proxy names the person, in lower case; null to believe none. */
  readonly userHeader: string | null;
  readonly access: AccessSettings;
  readonly audit: AuditSettings;
  /** Whether `/api/mcp` answers assistants. */
  readonly mcp: boolean;
  /** Absolute path of the folder everything is kept under. */
  readonly dataDir: string;
  readonly sampleEveryMs: number;
  /** Where backups that are set up on the page may be written, besides the data folder's own place. */
  readonly backupFolders: readonly string[];
  readonly alerts: readonly AlertTarget[];
  readonly clusters: readonly ClusterSettings[];
}
