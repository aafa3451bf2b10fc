import type { HostPort, LearnerType, QuorumConfig, ServerId } from '@/server/quorum/contract';

/**
 * The settings of an ensemble member. `config/ensemble` creates them, and checks the bounds given here. Limits that
 * zoo.cfg gives in ticks are in milliseconds.
 */
export interface EnsembleConfig {
  /** From `dataDir/myid`, 0 to 255; one of `initial.servers`. */
  readonly serverId: ServerId;
  /** The server lines of zoo.cfg or of its dynamic file. */
  readonly initial: QuorumConfig;
  /** From `zoo.cfg.dynamic.next`: proposed before the last stop and not known to be committed. */
  readonly next: QuorumConfig | null;
  /** The dynamic file that `initial` was read from, or null. */
  readonly dynamicConfigFile: string | null;
  /** This member's type in the server list, which overrides the `peerType` key. */
  readonly peerType: LearnerType;
  readonly standaloneEnabled: boolean;
  /** Whether a leader also needs the voters of the server lists before its own. */
  readonly safeResizeEnabled: boolean;

  readonly initLimitMs: number;
  readonly syncLimitMs: number;
  readonly initLimitTicks: number;
  readonly syncLimitTicks: number;
  /** How long a learner tries to connect to its leader. */
  readonly connectToLearnerMasterLimitMs: number;
  readonly leaderConnectDelayDuringRetryMs: number;
  readonly cnxTimeoutMs: number;
  /** The number of attempts to bind the election port. 0 means unlimited. */
  readonly electionPortBindRetry: number;
  readonly quorumListenOnAllIPs: boolean;
  readonly tcpKeepAlive: boolean;
  readonly minNotificationIntervalMs: number;
  readonly maxNotificationIntervalMs: number;

  readonly multiAddress: MultiAddressConfig;
  /** The port on which a follower serves observers, and at which an observer looks for masters. 0 disables it. */
  readonly observerMasterPort: number;
  /** The size of the transactions that an observer master retains for lagging observers. */
  readonly observerMasterSizeLimitBytes: number;
  /** Upper bound of a random wait before an observer looks for a leader again. */
  readonly observerReconnectDelayMs: number;
  readonly observerElectionDelayMs: number;
  readonly leaderServes: boolean;

  /** Committed transactions kept in memory for learners, at least 500. */
  readonly commitLogCount: number;
  /** A learner is synced from logs up to this share of the snapshot's size. A negative value disables that. */
  readonly snapshotSizeFactor: number;
  readonly forceSnapshotSync: boolean;
  /** Learners synced at the same time. */
  readonly maxConcurrentSnapSyncs: number;
  readonly maxConcurrentDiffSyncs: number;

  readonly tls: QuorumTlsConfig;
  /** Null if quorum.auth.enableSasl is off. */
  readonly sasl: QuorumSaslConfig | null;
}

export interface MultiAddressConfig {
  readonly enabled: boolean;
  readonly reachabilityCheckEnabled: boolean;
  readonly reachabilityCheckTimeoutMs: number;
}

export type TlsVersion = 'TLSv1.2' | 'TLSv1.3';

export type TlsPrefix = 'ssl.quorum.' | 'ssl.' | 'metricsProvider.ssl.';

export interface TlsConfig {
  /** Used in error messages. */
  readonly prefix: TlsPrefix;
  readonly keyStore: StoreConfig | null;
  /** Null means that no peer is trusted. */
  readonly trustStore: StoreConfig | null;
  /** The certificate for outgoing connections. Null means that of `keyStore`. */
  readonly clientKeyStore: StoreConfig | null;
  /** The trust store for incoming connections. Null means `trustStore`. */
  readonly serverTrustStore: StoreConfig | null;
  readonly clientAuth: 'need' | 'want' | 'none';
  /** Whether a server's certificate must name the host or address that was dialled. */
  readonly hostnameVerification: boolean;
  /** Whether a client's certificate must name the host or address that it connects from. */
  readonly clientHostnameVerification: boolean;
  /** Whether reverse DNS may be used to match an address with a certificate's name. */
  readonly allowReverseDnsLookup: boolean;
  /** At least one, lowest first. */
  readonly protocols: readonly TlsVersion[];
  /** OpenSSL's names; null leaves the choice to Node. */
  readonly ciphers: readonly string[] | null;
  readonly handshakeDetectionTimeoutMs: number;
  readonly reloadCertFiles: boolean;
}

export interface QuorumTlsConfig extends TlsConfig {
  /** Whether this member dials with TLS. */
  readonly sslQuorum: boolean;
  /** Whether it accepts both TLS and plain connections. */
  readonly portUnification: boolean;
}

export interface StoreConfig {
  readonly location: string;
  /** The file's content, if it was already read. `location` is then only a label. */
  readonly text?: string;
  readonly password: string;
  readonly type: 'JKS' | 'PEM' | 'PKCS12';
}

export interface QuorumSaslConfig {
  readonly learnerRequireSasl: boolean;
  readonly serverRequireSasl: boolean;
  /** Sections of the JAAS file. */
  readonly learnerLoginContext: string;
  readonly serverLoginContext: string;
  readonly loginConfig: LoginConfig;
  /** False with `fips-mode=true`, which allows only Kerberos. */
  readonly takesPasswords: boolean;
  /** The members' Kerberos principal. `_HOST` is replaced with each member's host. */
  readonly servicePrincipal: string;
  /** Whether `_HOST` is the canonical name of the host in the server line. */
  readonly canonicalizesHosts: boolean;
}

/** A JAAS file, and the properties that its values may refer to. */
export interface LoginConfig {
  /** -Djava.security.auth.login.config. */
  readonly file: string;
  readonly properties: ReadonlyMap<string, string>;
}

export interface HttpPort {
  readonly address: HostPort;
  /** Null means plain HTTP only. */
  readonly tls: { readonly config: TlsConfig; readonly plainToo: boolean } | null;
}

export interface AdminServerConfig extends HttpPort {
  /** Begins with a slash. */
  readonly commandUrl: string;
  readonly idleTimeoutMs: number;
  /** Whether the snapshot and restore commands are enabled. Each runs at most once per `rateLimitMs`. */
  readonly snapshotEnabled: boolean;
  readonly restoreEnabled: boolean;
  readonly rateLimitMs: number;
  /** Whether the caller's address is the last one in X-Forwarded-For, which a proxy adds. */
  readonly usesForwardedFor: boolean;
}
