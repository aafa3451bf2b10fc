/** The hand-written part of docs/reference/settings.md and docs/zoodeck.schema.json. Run `npm run docs:settings` after a change. */

type Descriptions = Readonly<Record<string, string>>;

const below = (parent: string, descriptions: Descriptions): Descriptions =>
  Object.fromEntries(Object.entries(descriptions).map(([key, text]) => [`${parent}.${key}`, text]));

const secret = (what: string): Descriptions => ({
  secretEnv: `Environment variable that holds ${what}.`,
  secretFile: `File that holds ${what}, instead of \`secretEnv\`.`,
});

const scope = (what: string): Descriptions => ({
  clusters: `Ids of the clusters that ${what} applies to; all clusters if omitted.`,
  paths: `Path patterns that ${what} applies to, such as \`/app/order-*/**\`; the whole tree if omitted.`,
});

const certificate: Descriptions = {
  cert: 'PEM file with the client certificate; requires `key`.',
  key: 'PEM file with the private key of `cert`.',
};

const sasl: Descriptions = { username: 'User name for DIGEST-MD5.', ...secret('the password') };

const kerberos: Descriptions = {
  principal: 'Client principal; optional if the keytab contains only one.',
  keytab: 'Keytab file, which must be readable by the user who runs the console.',
  ticketCache: 'Ticket cache file, or `true` for the tickets that `kinit` obtained.',
  jaas: 'JAAS file of a Java client to take the login from.',
  section: 'Section of the JAAS file.',
  krb5Conf: 'Kerberos configuration file to use instead of `/etc/krb5.conf`.',
  service: "First component of the members' principals.",
  serverPrincipal: "The members' full principal, in which `_HOST` is replaced by the host name.",
  realm: "The members' realm, if `[domain_realm]` in `krb5.conf` does not define it.",
  canonicalize: '`true` uses the host name from a reverse lookup, and `false` only the name in `connect`.',
};

const protobuf: Descriptions = {
  files: '`.proto` files, folders that contain them, or descriptor sets.',
  messages: 'Message name for each path and its subtree; `*` matches any one name.',
};

const cluster: Descriptions = {
  id: 'Unique name for URLs and roles, made of lowercase letters, digits and hyphens.',
  label: 'Name shown on the pages; the id if omitted.',
  connect: 'Connection string, such as `zk1:2181,zk2:2181/app`.',
  labels: 'Tags such as `team: search`. The list of clusters can be filtered by them.',
  color: 'Color of the cluster on the pages; if omitted, red for production and blue otherwise.',
  production: 'Marks the cluster as production, so that changes need more confirmation.',
  readOnly: 'Makes the console reject every change to the cluster.',
  requireReason: 'Requires a reason for every change, which the history stores.',
  sessionTimeoutMs: "Timeout of the console's ZooKeeper session, in milliseconds.",
  juteMaxBuffer: "The members' `jute.maxbuffer` in bytes, for members whose AdminServer does not report it.",
  adminServer: "URL of each member's AdminServer, with one port or one for each, or `false`.",
  metricsProvider: "URL of each member's Prometheus endpoint, with one port or one for each, or `false`.",
  latencyProbe: 'Times a read and a `sync` on each member for each sample, over one connection per member.',
  writeProbe:
    'Also times a transaction that changes no znode. A read-only cluster is never probed with writes.',
  memberCriticalAfterSeconds:
    'How long a missing member is a warning while writes work. `0` makes it critical at once.',

  tls: 'Connects over TLS; `true` uses the default certificate authorities and no client certificate.',
  ...below('tls', {
    ca: 'PEM file with the certificate authorities to trust.',
    ...certificate,
    servername: "Host name to expect in the members' certificates.",
  }),
  auth: "Credentials for the console's session, as with `addauth`.",
  ...below('auth[]', {
    scheme: 'Authentication scheme, such as `digest`.',
    ...secret('the credential, such as `user:password`'),
  }),
  sasl: 'Authenticates with SASL DIGEST-MD5.',
  ...below('sasl', sasl),
  kerberos:
    'Authenticates with Kerberos instead of `sasl`; requires one of `keytab`, `ticketCache` and `jaas`.',
  ...below('kerberos', kerberos),

  ssh: 'Reaches the members through SSH.',
  ...below('ssh', {
    jump: "Jump hosts in order, each `user@host:port` or an SSH alias; the `ProxyJump` of each member's host if omitted.",
    keyFile:
      'Private key; if omitted, `IdentityFile`, or else `id_ed25519`, `id_ecdsa` and `id_rsa` in `~/.ssh`.',
    ...secret("the key's passphrase"),
    agent: 'Whether to use the SSH agent, or its socket; if omitted, it is used unless `keyFile` is set.',
    config: 'Whether to read `~/.ssh/config` and `/etc/ssh/ssh_config`, or another file to read instead.',
    knownHosts: 'File of host keys; `~/.ssh/known_hosts` and `/etc/ssh/ssh_known_hosts` if omitted.',
  }),
  socks5: 'Reaches the members through a SOCKS5 proxy; a string is short for `proxy`.',
  ...below('socks5', {
    proxy: 'Address of the proxy as `host:port`; the default port is 1080.',
    username: 'User name at the proxy; requires a password.',
    ...secret('the password'),
  }),

  restart: 'How a rolling restart restarts one member.',
  ...below('restart', {
    run: 'Command as a list of arguments; requires `over`.',
    over: "Where the command runs: on the member's host, or on the console's machine.",
    user: 'SSH user, with `over: ssh`.',
    port: 'SSH port, with `over: ssh`.',
    webhook: 'Webhook to call instead of a command; a string is short for `url`.',
    ...below('webhook', { url: 'URL of the webhook.', ...secret('the URL') }),
    returnSeconds: 'Time allowed for one member, from its command until it serves again.',
    calmSeconds: 'Minimum time since the last election before a member is restarted.',
  }),

  logs: "Where the members' logs are; a string is short for `file`.",
  ...below('logs', {
    file: 'Log file. It may contain `{name}`, `{host}`, `{port}` and `{id}`.',
    run: 'Command that prints the end of the log, as a list of arguments, instead of `file`.',
    over: "Where the file is, or the command runs: on the member's host, or on the console's machine.",
    user: 'SSH user, with `over: ssh`.',
    port: 'SSH port, with `over: ssh`.',
    timeZone: 'Time zone of timestamps that name none.',
  }),

  checks: 'Conditions that znodes must meet.',
  ...below('checks[]', {
    name: 'Name shown in problems and alerts.',
    path: 'Znodes to check; `*` matches each child.',
    severity: 'Severity of a failure; `note` sends no alert.',
    expect: 'The conditions, of which at least one is required.',
    ...below('expect', {
      exists: 'Whether the znode must exist; the key without a value means `true`.',
      children: "Number of children, such as `3`, `'>=3'` or `2..5`.",
      value: 'Conditions on the value; a single value is short for `is`.',
      'value.json': 'JSON path of the field to check, such as `$.state`.',
      'value.is': 'The value must equal this.',
      'value.isNot': 'The value must not equal this.',
      'value.contains': 'The value must contain this text.',
      ageBelow: 'Maximum time since the value was set, such as `90s` or `5m`.',
      sameAs: 'Subtree that must be equal, such as `staging:/app`.',
      everyoneCan: 'The most that ACLs may let any client do, at the znode and below it.',
    }),
  }),

  prometheus: 'Prometheus server that provides older metrics of the members.',
  ...below('prometheus', {
    url: 'Base URL of the Prometheus server.',
    scheme: 'How the secret is sent: as a bearer token, or as `user:password`.',
    ...secret('the token or `user:password`'),
    instance: "Pattern of each member's `instance` label.",
    instances: '`instance` label by `host:port`, for members that the pattern does not fit.',
    labels: 'Additional labels that the series must have.',
    headers: 'HTTP headers sent with each query.',
    parameters: 'Parameters added to each query.',
  }),

  backups: 'Backup schedules.',
  ...below('backups[]', {
    name: 'Name of the schedule; required if two schedules have the same paths.',
    paths: 'Subtrees to back up.',
    exclude:
      'Subtrees to leave out on purpose, as path patterns such as `/apps/*/secrets`. They raise no alert, and a restore never deletes them.',
    when: 'Schedule, such as `daily at 02:30`, `every 6 hours` or a cron expression. `manually` runs it only on request.',
    timeZone: "Time zone of `when`, such as `Europe/Berlin`; the console's time zone if omitted.",
    folder: 'Existing folder for the files; required without `destination`.',
    destination: 'Name of the entry of `backupDestinations` that receives the files.',
    keep: 'Number of files to keep.',
  }),

  encodings:
    '[Encoding](../use/values.md#encodings) of the values for each path and its subtree, such as `/legacy: gbk`.',

  protobuf: 'Protobuf messages for this cluster only.',
  ...below('protobuf', protobuf),

  history: 'Records the changes of all clients.',
  ...below('history', {
    recorder:
      '`true` starts the recorder and `false` forbids it; if omitted, the Changes page decides. With `false`, watches keep their values in memory.',
    days: 'Number of days to keep changes.',
    bytes: 'Maximum disk space for changes, in bytes.',
    restore: 'Snapshots and logs for point-in-time recovery; if omitted, the Backups page decides.',
    ...below('restore', {
      hours: 'Number of hours that can be restored.',
      bytes: 'Maximum disk space for snapshots and logs, in bytes.',
    }),
    quorum: "The members' quorum addresses, such as `zk1:2888`, if the members do not report them.",
    subtrees: 'Subtrees to watch if the recorder cannot follow a leader; the whole tree if omitted.',
    auditLogs:
      "The members' audit log files, which add the user of each session; a file name may contain `*`.",
    tls: 'TLS for the quorum port, for members with `sslQuorum=true`.',
    ...below('tls', {
      ca: 'PEM file with the certificate authorities to trust.',
      ...certificate,
      checkNames: "Whether the members' certificates must contain their host names.",
    }),
    sasl: 'DIGEST-MD5 for the quorum port, for members with `quorum.auth.enableSasl=true`.',
    ...below('sasl', sasl),
    kerberos:
      "Kerberos for the quorum port, instead of `sasl`; the principal's host must be that of a member.",
    ...below('kerberos', kerberos),
  }),
};

/** One sentence for each setting, by its path. `[]` is an item of a list. */
export const descriptions: Descriptions = {
  host: 'Address that the console listens on; `::` for all of IPv4 and IPv6.',
  port: 'Port that the console listens on.',
  data: "Folder for the console's data; if omitted, `./data` in a checkout and the user's data folder otherwise.",
  allowedHosts:
    'Host names that browsers may use, in addition to loopback names, `host` and the host of `publicUrl`.',
  basePath: 'Sub-path of the console behind a proxy, such as `/zk`; the path of `publicUrl` if omitted.',
  trustedProxies:
    'IP addresses or blocks, such as `10.0.0.0/8`, whose forwarding and login headers are trusted.',
  userHeader:
    'Header in which a proxy sends the user name for the history and the audit log. It is not a login; for that, use `login.proxy`.',
  publicUrl: 'URL of the console in browsers; required for `login.oidc`.',
  requireLogin: 'Refuses to start without `login`, unless the console listens only on a loopback address.',
  manage:
    'Allows [adding clusters in the browser](../deploy/add-cluster.md). If omitted, it is on only for a console on loopback without a login or trusted proxy.',
  'manage.hosts': 'Name patterns, IP addresses and CIDR blocks that these clusters may connect to.',
  mcp: 'Enables the MCP endpoint for AI assistants.',
  reverseDns: 'Looks up the host names of [clients](../use/clients.md) in DNS.',
  sampleEverySeconds: "Interval between samples of the members' metrics.",
  name: 'Name of this console in the `console` label of Alertmanager. The default is its host name and port.',
  archive: "Scheduled, encrypted archives of the console's own data.",
  ...below('archive', {
    destination: 'Name of the entry of `backupDestinations` that receives the archives.',
    folder: 'Folder that receives the archives, instead of a destination. Its subfolder `name` must exist.',
    name: 'Subfolder for the archives. Each console needs its own.',
    key: 'Keys from `zoodeck archive-key`, one per line. The first encrypts, and all decrypt.',
    ...below('key', secret('the keys')),
    when: 'When an archive is saved, in the same words as a backup schedule.',
    timeZone: "Time zone of `when`. The default is the system's.",
    keep: 'Number of archives to keep.',
    restore: 'Whether a console with an empty data folder restores the newest good archive at start.',
  }),
  diskBudgetMegabytes:
    'The [limit](../deploy/disk.md) for metrics, history and recorders together, in MiB. Without it, the console deletes for space only when the disk is almost full.',
  backupFolders: 'Additional folders that schedules created on the Backups page may write to.',
  backupDestinations: 'S3-compatible buckets that schedules may upload to.',
  ...below('backupDestinations[]', {
    name: 'Name by which schedules refer to it.',
    endpoint: 'URL of the server, without the bucket.',
    region:
      'Region for signatures. If omitted: that of an Amazon endpoint, `AWS_REGION` with a web identity, or `us-east-1`.',
    bucket: 'Name of an existing bucket.',
    prefix: 'Folder in the bucket; each cluster gets a folder below it.',
    pathStyle: 'Puts the bucket in the path of URLs; `false` puts it in the host name.',
    ca: "PEM file with the CA of the server's certificate; the system's CAs if omitted.",
    accessKeyId: 'Source of the access key id. Without keys, the destination uses a web identity.',
    'accessKeyId.secretEnv': 'Environment variable with the access key id.',
    'accessKeyId.secretFile': 'File with the access key id.',
    secretAccessKey: 'Source of the secret key.',
    'secretAccessKey.secretEnv': 'Environment variable with the secret key.',
    'secretAccessKey.secretFile': 'File with the secret key.',
    sessionToken: 'Source of the session token, for temporary credentials.',
    'sessionToken.secretEnv': 'Environment variable with the session token.',
    'sessionToken.secretFile': 'File with the session token.',
    webIdentity: 'Overrides the variables of a [web identity](../operate/backups.md#with-a-role).',
    'webIdentity.roleArn': 'Role to assume; `AWS_ROLE_ARN` if omitted.',
    'webIdentity.tokenFile': 'File with the token; `AWS_WEB_IDENTITY_TOKEN_FILE` if omitted.',
    'webIdentity.sessionName': "Name of the role's session; `AWS_ROLE_SESSION_NAME` or `zoodeck` if omitted.",
    'webIdentity.stsEndpoint':
      "URL of STS; `AWS_ENDPOINT_URL_STS` if omitted, or Amazon's for a bucket there.",
    'webIdentity.ca':
      "PEM file with the CA of STS; the destination's `ca` if omitted, except for Amazon's default.",
    encryption: "Server-side encryption; the bucket's default if omitted.",
    kmsKeyId: 'Key for `aws:kms`.',
    timeoutSeconds: 'Time for the server to respond, or to receive one part of 8 MiB.',
  }),

  login: 'Login methods; without this key, everyone who reaches the console has all permissions.',
  ...below('login', {
    users: 'Enables local users, which `zoodeck user` manages.',
    proxy: 'Accepts users that a proxy has authenticated; requires `trustedProxies`.',
    'proxy.userHeader': 'Header with the user name.',
    'proxy.groupsHeader': 'Header with the groups.',
    'proxy.groupsSeparator':
      'Character between the groups; if omitted, a vertical bar for `x-authentik-groups` and a comma otherwise.',
    oidc: 'Enables login with OpenID Connect.',
    ...below('oidc', {
      issuer: "The provider's issuer URL, which must use https unless it is a loopback address.",
      clientId: 'Client id registered at the provider.',
      ...secret('the client secret'),
      groupsClaim:
        'Claim with a group, a list of groups or the role object of Zitadel; dots select nested claims, and names may contain dots.',
      userClaim: 'Claim with the user name; choose one that users cannot change themselves.',
      scopes: 'Scopes to request, which must include `openid`.',
      label: "Name on the login button; the provider's host if omitted.",
    }),
    ldap: 'Enables login with LDAP or Active Directory.',
    ...below('ldap', {
      url: 'Address of the directory, as `ldaps://host:port` or `ldap://host:port`.',
      base: 'Base DN of searches.',
      bindDn: 'DN of the account that searches the directory; requires a password.',
      ...secret('the password of `bindDn`'),
      userFilter: "Filter that finds a user's entry by `{user}`; the login fails if two entries match.",
      groupFilter:
        "Filter that finds a user's groups by `{dn}` or `{user}`, in addition to the `memberOf` attribute.",
      ca: 'PEM file with the certificate authorities to trust.',
      startTls: 'Upgrades an `ldap://` connection to TLS before it is used.',
    }),
  }),

  roles: 'Grants permissions to users, groups and tokens; requires `login`.',
  ...below('roles[]', {
    name: 'Name of the role.',
    who: 'Who has the role: `*`, `user:NAME`, `group:NAME` or `token:NAME`.',
    on: 'Limits the role to clusters and paths.',
    ...below('on', scope('the role')),
    can: 'Permissions that the role grants.',
  }),
  masked: 'Znodes whose values are hidden until a user with `reveal` shows them; requires `login`.',
  ...below('masked[]', scope('masking')),
  approval: 'Znodes whose changes need approval by a second person; requires `login`.',
  ...below('approval[]', scope('approval')),

  audit: 'Retention and forwarding of the audit log.',
  ...below('audit', {
    keepDays: 'Number of days to keep entries.',
    keepLines: 'Maximum number of entries; the oldest are removed first.',
    to: 'Targets that also receive each entry.',
    'to[].syslog':
      'A syslog server as `udp://`, `tcp://` or `tls://host:port`, or a socket such as `/dev/log`.',
  }),

  alerts: 'Targets that receive alerts.',
  ...below('alerts[]', {
    type: 'Kind of target.',
    name: 'Name shown on the Alerts page and in metrics; the type if omitted.',
    url: 'URL of the webhook, or of Alertmanager.',
    urls: 'URLs of all instances of a highly available Alertmanager.',
    ...secret("the URL if there is no `url`, or else the password or Alertmanager's bearer token"),
    clusters: 'Ids of the clusters to report; all clusters if omitted.',
    paths: 'Limits the target to the problems of these znodes, with the patterns of roles.',
    applications: 'Limits the target to the problems of these applications; a name may end with `*`.',
    least: 'Lowest severity to send.',
    to: 'Recipients; required for `email`.',
    from: 'Sender; required for `email`.',
    smtp: 'Mail server as `smtp://host:port` or `smtps://host:port`; required for `email`.',
    username: 'User name at the mail server or at Alertmanager.',
    requireTls:
      'True refuses a relay without TLS, as `username` does; false also accepts an invalid certificate.',
  }),

  heartbeat: 'A URL that the console requests while it works, so that another system notices when it stops.',
  ...below('heartbeat', {
    url: 'URL to request.',
    ...secret('the URL'),
    method: 'HTTP method.',
    everySeconds: 'Time between requests.',
  }),

  protobuf: 'Protobuf messages for all clusters.',
  ...below('protobuf', protobuf),

  clusters: 'Clusters to show; without any, the bundled ensemble starts.',
  ...below('clusters[]', cluster),
};

/** The sections of the reference. A setting belongs to the section with the longest matching key, or else to the first. */
export const sections: readonly { title: string; page: string; keys: readonly string[] }[] = [
  { title: 'Console', page: '../deploy/configuration.md#the-console', keys: [] },
  { title: 'Login', page: '../deploy/login-providers.md', keys: ['login'] },
  {
    title: 'Roles, masking and approval',
    page: '../deploy/access.md',
    keys: ['roles', 'masked', 'approval'],
  },
  { title: 'Audit log', page: '../deploy/audit.md', keys: ['audit'] },
  { title: 'Alerts', page: '../operate/alerts.md', keys: ['alerts', 'heartbeat'] },
  { title: 'Clusters', page: '../deploy/configuration.md#clusters', keys: ['clusters'] },
  { title: 'Kerberos', page: '../deploy/kerberos.md', keys: ['clusters[].kerberos'] },
  { title: 'SSH and SOCKS5', page: '../deploy/jump-hosts.md', keys: ['clusters[].ssh', 'clusters[].socks5'] },
  {
    title: 'Prometheus',
    page: '../deploy/configuration.md#metrics-of-the-members',
    keys: ['clusters[].prometheus'],
  },
  { title: 'Recorder', page: '../use/recorder.md', keys: ['clusters[].history'] },
  {
    title: 'Backups',
    page: '../operate/backups.md',
    keys: ['backupFolders', 'backupDestinations', 'clusters[].backups'],
  },
  { title: 'Archives of the console', page: '../deploy/takeover.md', keys: ['archive'] },
  { title: 'Checks', page: '../operate/checks.md', keys: ['clusters[].checks'] },
  { title: 'Logs', page: '../operate/logs.md', keys: ['clusters[].logs'] },
  { title: 'Rolling restarts', page: '../operate/restarts.md', keys: ['clusters[].restart'] },
  {
    title: 'Protobuf',
    page: '../deploy/configuration.md#protobuf-messages',
    keys: ['protobuf', 'clusters[].protobuf'],
  },
];

/** Option, environment variable and description. A test compares the names with `zoodeck --help`. */
export const startOptions: readonly (readonly [string | null, string | null, string])[] = [
  ['--config <file>', 'ZOODECK_CONFIG', 'Configuration file, in YAML or JSON.'],
  ['--connect <members>', 'ZOODECK_CONNECT', 'Adds a cluster with this connection string and the id `main`.'],
  [
    '--cluster-settings <yaml>',
    'ZOODECK_CLUSTER_SETTINGS',
    '[Settings](../deploy/configuration.md#clusters-without-an-entry) for the bundled ensemble and `--connect`.',
  ],
  ['--host <address>', 'ZOODECK_HOST', 'Overrides `host`.'],
  ['--port <number>', 'ZOODECK_PORT', 'Overrides `port`.'],
  ['--data <folder>', 'ZOODECK_DATA', 'Overrides `data`.'],
  ['--base-path <path>', 'ZOODECK_BASE_PATH', 'Overrides `basePath`.'],
  [null, 'ZOODECK_ALLOWED_HOSTS', 'Adds to `allowedHosts`; separate the names with commas.'],
  [null, 'ZOODECK_TRUSTED_PROXIES', 'Adds to `trustedProxies`; separate the addresses with commas.'],
  [null, 'ZOODECK_REQUIRE_LOGIN', 'Overrides `requireLogin`: `true` or `false`.'],
  [null, 'ZOODECK_REVERSE_DNS', 'Overrides `reverseDns`: `1` or `0`.'],
  [null, 'ZOODECK_LATENCY_PROBE', '`latencyProbe` for the bundled ensemble and `--connect`: `1` or `0`.'],
  [null, 'ZOODECK_WRITE_PROBE', '`writeProbe` for the bundled ensemble and `--connect`: `1` or `0`.'],
  [null, 'ZOODECK_SAMPLE_SECONDS', 'Overrides `sampleEverySeconds`.'],
  [null, 'ZOODECK_HEARTBEAT_URL', 'Turns on the heartbeat, and overrides its URL.'],
  [null, 'ZOODECK_ARCHIVE_FOLDER', 'Overrides `archive.folder`, and turns on archives.'],
  [null, 'ZOODECK_ARCHIVE_KEY', 'The keys of the archives. Overrides `archive.key`.'],
  [null, 'ZOODECK_LOG_LEVEL', '`debug`, `info` (the default), `warn` or `error`.'],
  [
    '--single',
    'ZOODECK_SINGLE',
    'Starts one standalone server instead of the bundled ensemble; set the variable to `1`.',
  ],
  [
    '--server-port <number>',
    'ZOODECK_SERVER_PORT',
    'First client port of the [bundled ensemble](../use/bundled.md).',
  ],
  ['--peer-port <number>', 'ZOODECK_PEER_PORT', 'First quorum port of the bundled ensemble.'],
  [
    '--with-server',
    null,
    'Starts the bundled ensemble, with the id `local`, even if other clusters are configured.',
  ],
  [
    '--rehearsal',
    'ZOODECK_REHEARSAL',
    'Starts a read-only [rehearsal](../deploy/takeover.md#rehearse-a-takeover).',
  ],
  [
    '--takeover',
    'ZOODECK_TAKEOVER',
    'After a restore, [takes over](../deploy/takeover.md#only-one-console-is-current) even from a console that is running.',
  ],
  [
    '--browser',
    'ZOODECK_BROWSER',
    'Opens the console in a browser. This is the default of a [portable build](../deploy/install.md#without-node).',
  ],
  ['--no-browser', null, 'Opens no browser.'],
  ['--dev', null, 'Runs the console in development mode; only in a checkout.'],
];
