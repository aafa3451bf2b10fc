import { expect, test } from 'vitest';
import { parseProperties } from '@/lib/base/properties';
import { faultsOf, least, parse } from './parse-text';

test('properties are read as Java reads them', () => {
  const text = [
    '# a comment',
    '  ! another = one',
    'plain=value with blanks  ',
    'colon : spaced',
    'blank only',
    'long = first, \\',
    '   second',
    'escaped\\=key=tab\\tend',
    'path=C:\\\\dir',
    'unicode=\\u00e9',
    'empty=',
    'lonely',
    'twice=1',
    'twice=2',
    'even=ends in one\\\\',
    'next=own line',
  ].join('\r\n');
  expect(Object.fromEntries(parseProperties(text))).toEqual({
    plain: 'value with blanks  ',
    colon: 'spaced',
    blank: 'only',
    long: 'first, second',
    'escaped=key': 'tab\tend',
    path: 'C:\\dir',
    unicode: 'é',
    empty: '',
    lonely: '',
    twice: '2',
    even: 'ends in one\\',
    next: 'own line',
  });
});

test('a minimal zoo.cfg gives Apache’s defaults, frozen and without a warning', () => {
  const { config, warnings } = parse(least);
  expect(warnings).toEqual([]);
  expect(Object.isFrozen(config)).toBe(true);
  expect(config).toMatchObject({
    dataDir: '/data',
    dataLogDir: '/data',
    clientPort: 2181,
    clientPortAddress: null,
    tickTimeMs: 3000,
    minSessionTimeoutMs: 6000,
    maxSessionTimeoutMs: 60_000,
    maxClientCnxns: 60,
    juteMaxBufferBytes: 1_048_575,
    preAllocSizeBytes: 67_108_864,
    snapCount: 100_000,
    snapSizeLimitBytes: 4_294_967_296,
    forceSync: true,
    fsyncWarningThresholdMs: 1000,
    globalOutstandingLimit: 1000,
    autopurgeSnapRetainCount: 3,
    fourLetterWords: new Set(['srvr']),
  });
});

test('every supported key changes its config field, in the correct unit', () => {
  const { config, warnings } = parse(`
dataDir=/data
dataLogDir=/logs
clientPort=2182
clientPortAddress=[::1]
clientPortListenBacklog=128
tickTime=2000
minSessionTimeout=1000
maxSessionTimeout=90000
maxClientCnxns=0
maxCnxns=5
autopurge.snapRetainCount=5
autopurge.purgeInterval=24
snapCount=1000
preAllocSize=64
snapSizeLimitInKb=10
txnLogSizeLimitInKb=20
forceSync=no
fsync.warningthresholdms=50
snapshot.compression.method=gz
snapshot.trust.empty=true
datadir.autocreate=false
digest.enabled=false
closeSessionTxn.enabled=false
globalOutstandingLimit=10
unreadEventsLimitInKb=512
unreadLimitInKb=8192
clientTcpKeepAlive=true
nio.sessionlessCnxnTimeout=500
skipACL=yes
enforceQuota=true
4lw.commands.whitelist=mntr, conf ,ruok
DigestAuthenticationProvider.digestAlg=SHA-256
DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=
`);
  expect(warnings).toEqual([]);
  expect(config).toMatchObject({
    dataLogDir: '/logs',
    clientPort: 2182,
    clientPortAddress: '::1',
    clientPortListenBacklog: 128,
    tickTimeMs: 2000,
    minSessionTimeoutMs: 1000,
    maxSessionTimeoutMs: 90_000,
    maxClientCnxns: 0,
    maxCnxns: 5,
    autopurgeSnapRetainCount: 5,
    autopurgePurgeIntervalHours: 24,
    snapCount: 1000,
    preAllocSizeBytes: 65_536,
    snapSizeLimitBytes: 10_240,
    txnLogSizeLimitBytes: 20_480,
    forceSync: false,
    fsyncWarningThresholdMs: 50,
    snapshotCompression: 'gz',
    snapshotTrustEmpty: true,
    dataDirAutocreate: false,
    digestEnabled: false,
    closeSessionTxnEnabled: false,
    globalOutstandingLimit: 10,
    unreadEventBytesMax: 524_288,
    unreadBytesMax: 8_388_608,
    clientTcpKeepAlive: true,
    sessionlessTimeoutMs: 500,
    skipAcl: true,
    enforceQuota: true,
    fourLetterWords: new Set(['mntr', 'conf', 'ruok']),
    digestAlgorithm: 'sha256',
    superDigest: 'super:xQJmxLMiHGwaqBvst5y6rkB6HQs=',
  });
});

test('all errors are reported at once, each with its key, its limit and the value seen', () => {
  expect(
    faultsOf(`
clientPort=99999
tickTime=fast
maxClientCnxns=3000000000
forceSync=maybe
digest.enabled=1
minSessionTimeout=5000
maxSessionTimeout=4000
snapshot.compression.method=lz4
DigestAuthenticationProvider.superDigest=secret
DigestAuthenticationProvider.digestAlg=CRC-7
`),
  ).toEqual([
    'clientPort=99999: must be from 0 to 65535.',
    'tickTime=fast: must be a whole number from 1 to 1000000000.',
    'maxClientCnxns=3000000000: must be from -2147483647 to 2147483647.',
    'forceSync=maybe: must be yes or no.',
    'digest.enabled=1: must be true or false.',
    'snapshot.compression.method=lz4: must be gz, snappy or empty.',
    'DigestAuthenticationProvider.superDigest: must be super:<base64 of the digest of super:password>.',
    'DigestAuthenticationProvider.digestAlg=CRC-7: unknown digest algorithm. Use SHA1, SHA-256 or SHA3-256.',
    'dataDir is not set: it must name the folder that holds the data.',
    'minSessionTimeout (5000 ms) must not be above maxSessionTimeout (4000 ms).',
  ]);
});

test.each([
  ['oraclePath=/oracle', /an oracle quorum is not supported/],
  ['electionAlg=2', /must be 3; it is the only election algorithm/],
  [
    'admin.enableServer=true\nadmin.forceHttps=true',
    /^admin\.forceHttps=true needs ssl\.quorum\.keyStore\.location/,
  ],
  ['secureClientPortAddress=127.0.0.1', /needs secureClientPort, which is not set/],
  ['secureClientPort=2281\nssl.clientAuth=none', /^secureClientPort needs ssl\.keyStore\.location/],
  [
    'client.portUnification=true\nssl.keyStore.location=/k.pem',
    /^client\.portUnification=true needs ssl\.trustStore\.location.*ssl\.clientAuth=none\.$/,
  ],
  ['ssl.crl=true', /checking revocation lists is not supported/],
  ['ssl.ocsp=true', /querying OCSP responders is not supported/],
  ['ssl.authProvider=mine', /only x509 is supported/],
  ['authProvider.1=org.example.Sasl', /a Java class cannot be loaded here; org\.apache/],
  ['sasl.serverconfig=Mine', /needs a JAAS file: set -Djava\.security\.auth\.login\.config/],
  ['sessionRequireClientSASLAuth=true', /the scheme sasl is not available; set authProvider\.1=/],
  ['enforce.auth.enabled=true', /needs enforce\.auth\.schemes, which is not set/],
  ['enforce.auth.enabled=true\nenforce.auth.schemes=ip, x509', /the scheme x509 is not available/],
  ['metricsProvider.className=com.example.Mine', /must be .*DefaultMetricsProvider or .*PrometheusMetrics/],
  ['connection_throttle_drop_increase=2', /must be a number from 0 to 1/],
  ['audit.enable=true\naudit.impl.class=org.example.Mine', /a Java class cannot be loaded here; remove it/],
  ['SASLAuthenticationProvider.superPassword=${SUPER}', /superPassword is an unresolved placeholder/],
])('rejects %s instead of ignoring it', (line, reason) => {
  expect(faultsOf(`${least}${line}\n`)).toEqual([expect.stringMatching(reason)]);
});

test('accepts ensemble-only keys and settings of disabled features without a warning', () => {
  const { warnings } = parse(
    `${least}initLimit=10\nsyncLimit=5\nadmin.enableServer=false\nadmin.serverPort=8080\nquorum.cnxn.threads.size=20\nsslQuorum=false\nleaderServes=yes\n`,
  );
  expect(warnings).toEqual([]);
});

test('starts inside a Markdown fence, as Apache’s server does, and names it', () => {
  const { warnings } = parse(`~~~properties\n${least}~~~\n`);
  expect(warnings).toEqual([
    expect.stringMatching(/^~~~properties is ignored: the text is inside a Markdown code fence/),
    expect.stringMatching(/^~~~ is ignored: /),
  ]);
});

test('warns about unknown keys, keys without effect and values raised to their minimum', () => {
  const { config, warnings } = parse(
    `${least}snapCuont=5\nnio.numWorkerThreads=4\nautopurge.snapRetainCount=1\nsnapCount=0\njute.maxbuffer=5\n4lw.commands.whitelist=ruok,nope\n`,
  );
  expect(warnings).toEqual([
    'snapCuont is not a known setting; it is ignored.',
    'nio.numWorkerThreads has no meaning for this server; it is ignored.',
    'autopurge.snapRetainCount=1 is below 3, which is used instead.',
    'snapCount=0 is below 2, which is used instead.',
    'jute.maxbuffer has no effect in zoo.cfg; set it with -Djute.maxbuffer=5 in SERVER_JVMFLAGS.',
    '4lw.commands.whitelist: nope is not a four-letter word of this server.',
  ]);
  expect(config).toMatchObject({ autopurgeSnapRetainCount: 3, snapCount: 2, juteMaxBufferBytes: 1_048_575 });
});

test('reads system properties by their full names, and zoo.cfg overrides them', () => {
  const properties = {
    'jute.maxbuffer': '4194304',
    'zookeeper.snapCount': '7',
    'zookeeper.forceSync': 'no',
    'fsync.warningthresholdms': '20',
    'java.net.preferIPv4Stack': 'true',
    'zookeeper.4lw.commands.whitelist': '*',
  };
  const { config, warnings } = parse(`${least}snapCount=9\n`, properties);
  expect(warnings).toEqual([]);
  expect(config).toMatchObject({
    juteMaxBufferBytes: 4_194_304,
    snapCount: 9,
    forceSync: false,
    fsyncWarningThresholdMs: 20,
    fourLetterWords: 'all',
  });
  expect(faultsOf(least, { 'zookeeper.ssl.crl': 'true', 'zookeeper.snapCount': 'x' })).toEqual([
    'zookeeper.ssl.crl=true: checking revocation lists is not supported; remove it.',
    'zookeeper.snapCount=x: must be a whole number from -2147483647 to 2147483647.',
  ]);
});

test('the AdminServer is off by default', () => {
  expect(parse(least).config.adminServer).toBeNull();
  const asked = parse(
    `${least}admin.enableServer=true\nadmin.serverAddress=[::1]\nadmin.serverPort=8081\nadmin.commandURL=/c\nadmin.idleTimeout=5\nadmin.restore.enabled=false\nadmin.rateLimiterIntervalInMS=7\n`,
  );
  expect(asked.warnings).toEqual([]);
  expect(asked.config.adminServer).toEqual({
    address: { host: '::1', port: 8081 },
    commandUrl: '/c',
    idleTimeoutMs: 5,
    snapshotEnabled: true,
    restoreEnabled: false,
    rateLimitMs: 7,
    usesForwardedFor: false,
    tls: null,
  });
  expect(parse(`${least}admin.enableServer=true\n`).config.adminServer).toEqual({
    address: { host: '0.0.0.0', port: 8080 },
    commandUrl: '/commands',
    idleTimeoutMs: 30_000,
    snapshotEnabled: true,
    restoreEnabled: true,
    rateLimitMs: 300_000,
    usesForwardedFor: false,
    tls: null,
  });
  expect(faultsOf(`${least}admin.commandURL=commands\n`)).toEqual([
    'admin.commandURL=commands: must begin with a slash, as /commands does.',
  ]);
});

test('reads read-only mode from its system property, and local sessions and reconfig from zoo.cfg', () => {
  const { config } = parse(
    `${least}reconfigEnabled=true\nlocalSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n`,
    { 'readonlymode.enabled': 'true' },
  );
  expect(config).toMatchObject({
    reconfigEnabled: true,
    localSessionsEnabled: true,
    localSessionsUpgradingEnabled: true,
    readOnlyModeEnabled: true,
    ensemble: null,
  });
});

test('a setting that was removed is ignored with a warning', () => {
  const { config, warnings } = parse(`${least}readBatching=true\n`, { 'zookeeper.readBatching': 'false' });
  expect(warnings).toEqual([
    'zookeeper.readBatching is not a known setting; it is ignored.',
    'readBatching is not a known setting; it is ignored.',
  ]);
  expect(config).not.toHaveProperty('readBatching');
});
