import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ConfigError } from '@/server/config/errors';
import { loadConfig } from '@/server/config/load';
import type { ParsedConfig } from '@/server/config/parse';

let home: string;

beforeEach(() => {
  home = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-ensemble-config-'));
  myid('1');
});

afterEach(() => fs.rmSync(home, { recursive: true }));

const at = (name: string): string => path.join(home, name);
const write = (name: string, text: string): void => fs.writeFileSync(at(name), text);
const myid = (text: string): void => write('myid', text);
const three = 'server.1=h1:1:2\nserver.2=h2:1:2\nserver.3=h3:1:2\n';
const chooseId =
  ' Each member needs its own dataDir, and the number of the line with its address and ports (1, 2, 3). Run this with that number for N: echo N > ~/myid';
const limits = 'initLimit=10\nsyncLimit=5\n';

function load(text: string, flags: readonly string[] = []): ParsedConfig {
  write('zoo.cfg', `dataDir=${home}\n${text}`);
  return loadConfig([...flags, at('zoo.cfg')], {});
}

function faultsOf(text: string, flags: readonly string[] = []): readonly string[] {
  try {
    load(text, flags);
  } catch (error) {
    if (error instanceof ConfigError) return error.faults.map((fault) => fault.replaceAll(home, '~'));
    throw error;
  }
  return [];
}

test('three server lines make an ensemble with Apache’s defaults, frozen and without a warning', () => {
  const { config, warnings } = load(`clientPort=2181\ntickTime=2000\n${limits}${three}`);
  expect(warnings).toEqual([]);
  expect(Object.isFrozen(config.ensemble)).toBe(true);
  expect(config.ensemble?.initial.toText()).toBe(
    'server.1=h1:1:2:participant\nserver.2=h2:1:2:participant\nserver.3=h3:1:2:participant\nversion=0',
  );
  expect(config.ensemble).toMatchObject({
    serverId: 1,
    next: null,
    dynamicConfigFile: null,
    peerType: 'participant',
    standaloneEnabled: true,
    initLimitMs: 20_000,
    syncLimitMs: 10_000,
    initLimitTicks: 10,
    connectToLearnerMasterLimitMs: 20_000,
    leaderConnectDelayDuringRetryMs: 100,
    cnxTimeoutMs: 5000,
    electionPortBindRetry: 3,
    quorumListenOnAllIPs: false,
    minNotificationIntervalMs: 200,
    maxNotificationIntervalMs: 60_000,
    multiAddress: { enabled: false, reachabilityCheckEnabled: true, reachabilityCheckTimeoutMs: 1000 },
    observerMasterPort: 0,
    leaderServes: true,
    commitLogCount: 500,
    snapshotSizeFactor: 0.33,
    forceSnapshotSync: false,
    sasl: null,
  });
});

test('every ensemble setting changes its config field', () => {
  const { config, warnings } = load(`clientPort=2181
tickTime=1000
initLimit=4
syncLimit=2
connectToLearnerMasterLimit=3
peerType=observer
quorumListenOnAllIPs=true
electionAlg=3
multiAddress.enabled=true
multiAddress.reachabilityCheckEnabled=false
multiAddress.reachabilityCheckTimeoutMs=70
observerMasterPort=2191
syncEnabled=true
cnxTimeout=900
electionPortBindRetry=0
tcpKeepAlive=true
leaderServes=no
commitLogCount=600
snapshotSizeFactor=-1
forceSnapshotSync=true
leaderConnectDelayDuringRetryMs=7
observer.reconnectDelayMs=8
observer.election.DelayMs=9
fastleader.minNotificationInterval=10
fastleader.maxNotificationInterval=11
server.1=h1:1:2|g1:1:2:observer
server.2=h2:1:2
server.3=h3:1:2
server.4=h4:1:2
`);
  expect(warnings).toEqual([]);
  expect(config.ensemble).toMatchObject({
    peerType: 'observer',
    initLimitMs: 4000,
    syncLimitMs: 2000,
    connectToLearnerMasterLimitMs: 3000,
    quorumListenOnAllIPs: true,
    multiAddress: { enabled: true, reachabilityCheckEnabled: false, reachabilityCheckTimeoutMs: 70 },
    observerMasterPort: 2191,
    cnxTimeoutMs: 900,
    electionPortBindRetry: 0,
    tcpKeepAlive: true,
    leaderServes: false,
    commitLogCount: 600,
    snapshotSizeFactor: -1,
    forceSnapshotSync: true,
    leaderConnectDelayDuringRetryMs: 7,
    observerReconnectDelayMs: 8,
    observerElectionDelayMs: 9,
    minNotificationIntervalMs: 10,
    maxNotificationIntervalMs: 11,
  });
});

test('the role in the server list overrides peerType, and two voters cause a warning', () => {
  const { config, warnings } = load(
    `clientPort=2181\n${limits}peerType=observer\nserver.1=h1:1:2\nserver.2=h2:1:2\n`,
  );
  expect(config.ensemble?.peerType).toBe('participant');
  expect(warnings).toEqual([
    'With 2 voters the ensemble tolerates no failure; use at least 3.',
    'peerType=observer conflicts with server.1; participant is used.',
  ]);
});

test('one server line means standalone and needs no myid, unless standaloneEnabled=false', () => {
  fs.rmSync(at('myid'));
  expect(load(`clientPort=2181\nserver.1=h1:1:2\n`).config.ensemble).toBeNull();
  myid('1');
  const alone = load(`${limits}standaloneEnabled=false\nserver.1=h1:1:2;127.0.0.1:2182\n`).config;
  expect(alone).toMatchObject({ clientPort: 2182, clientPortAddress: '127.0.0.1' });
  expect(alone.ensemble?.standaloneEnabled).toBe(false);
});

test('the client port comes from the server’s own line or from clientPort, and both must agree', () => {
  const lines = 'server.1=h1:1:2;127.0.0.1:2182\nserver.2=h2:1:2\nserver.3=h3:1:2\n';
  expect(load(`${limits}${lines}`).config).toMatchObject({
    clientPort: 2182,
    clientPortAddress: '127.0.0.1',
  });
  expect(load(`clientPort=2182\n${limits}${lines}`).config.clientPortAddress).toBe('127.0.0.1');
  expect(faultsOf(`clientPort=2181\n${limits}${lines}`)).toEqual([
    'clientPort says 0.0.0.0:2181, but the line of this server says 127.0.0.1:2182; remove one of them.',
  ]);
  expect(faultsOf(`clientPort=2182\nclientPortAddress=10.0.0.1\n${limits}${lines}`)).toEqual([
    'clientPort says 10.0.0.1:2182, but the line of this server says 127.0.0.1:2182; remove one of them.',
  ]);
  expect(faultsOf(`${limits}${three}`)).toEqual([
    'clientPort is not set: it must be the port clients connect to, usually 2181.',
  ]);
});

test('accepts client addresses on loopback or a wildcard, as Strimzi writes them', () => {
  for (const client of ['127.0.0.1:12181', '2181']) {
    const lines = [1, 2, 3].map((id) => `server.${id}=h${id}:2888:3888:participant;${client}\n`).join('');
    const { config, warnings } = load(`${limits}${lines}`);
    expect(config.clientPort).toBe(Number(client.split(':').at(-1)));
    expect(warnings).toEqual([]);
  }
});

test('only warns about an address that two members share, since Apache’s server accepts it', () => {
  const { warnings } = load(`clientPort=2181\n${limits}${three}server.4=h1:2:3:observer\n`);
  expect(warnings).toEqual(['server.1 and server.4 both use h1:2.']);
});

test('the TLS client port comes from the server’s own line or from secureClientPort', () => {
  const lines = 'server.1=h1:1:2;2181;127.0.0.1:2281\nserver.2=h2:1:2;2181;2281\nserver.3=h3:1:2\n';
  const keys = 'ssl.keyStore.location=/k.pem\nssl.trustStore.location=/t.pem\n';
  const { config } = load(`${limits}${lines}${keys}`);
  expect(config).toMatchObject({
    clientPort: 2181,
    clientTls: { securePort: 2281, secureAddress: '127.0.0.1' },
  });
  expect(faultsOf(`secureClientPort=2282\n${limits}${lines}${keys}`)).toEqual([
    'secureClientPort says 0.0.0.0:2282, but the line of this server says 127.0.0.1:2281; remove one of them.',
  ]);
  const secureOnly = lines.replace(';2181;', ';;');
  expect(load(`${limits}${secureOnly}${keys}`).config).toMatchObject({
    clientPort: -1,
    clientTls: { securePort: 2281 },
  });
});

test('clientPort=0 counts as unset, and clientPortAddress requires a port', () => {
  const lines = 'server.1=h1:1:2;127.0.0.1:2182\nserver.2=h2:1:2\nserver.3=h3:1:2\n';
  expect(load(`clientPort=0\n${limits}${lines}`).config.clientPort).toBe(2182);
  expect(faultsOf(`clientPort=0\n${limits}${three}`)).toEqual([
    'clientPort is not set: it must be the port clients connect to, usually 2181.',
  ]);
  for (const unset of ['', 'clientPort=0\n'])
    expect(faultsOf(`${unset}clientPortAddress=127.0.0.1\n${limits}${lines}`)).toEqual([
      'clientPortAddress=127.0.0.1 needs clientPort, which is not set.',
    ]);
});

test.each([
  ['', `~/myid holds "": it must be one whole number from 0 to 255.${chooseId}`],
  ['one', `~/myid holds "one": it must be one whole number from 0 to 255.${chooseId}`],
  ['-1', `~/myid holds "-1": it must be one whole number from 0 to 255.${chooseId}`],
  ['256', `~/myid holds "256": it must be one whole number from 0 to 255.${chooseId}`],
  ['1 2', `~/myid holds "1 2": it must be one whole number from 0 to 255.${chooseId}`],
  ['\n1', `~/myid holds "": it must be one whole number from 0 to 255.${chooseId}`],
  ['7', '~/myid says 7, but the server list has only 1, 2, 3: add a line server.7, or correct myid.'],
])('reports myid %j as an error and writes no files', (text, fault) => {
  myid(text);
  expect(faultsOf(`clientPort=2181\n${limits}${three}`)).toEqual([fault]);
  expect(fs.readdirSync(home).sort()).toEqual(['myid', 'zoo.cfg']);
});

test('rejects the settings for a diskless observer instead of ignoring them', () => {
  myid('1');
  for (const key of ['syncEnabled', 'observer.syncEnabled'])
    expect(faultsOf(`clientPort=2181\n${limits}${three}${key}=false\n`)).toEqual([
      `${key}=false: an observer without log and snapshots is not supported yet; remove it, or set it to true.`,
    ]);
});

test.each(['1\nwritten by hand\n', ' 1', '1 \t', '\ufeff1\r\n'])('myid %j is server 1', (text) => {
  myid(text);
  expect(load(`clientPort=2181\n${limits}${three}`).config.ensemble?.serverId).toBe(1);
});

test('does not report a missing client port if myid is missing, since the server line may set it', () => {
  fs.rmSync(at('myid'));
  expect(faultsOf(`${limits}${three}`)).toEqual([expect.stringContaining('~/myid is missing')]);
});

test('reports a missing myid', () => {
  fs.rmSync(at('myid'));
  expect(faultsOf(`clientPort=2181\n${limits}${three}`)).toEqual([
    `~/myid is missing: it must hold this server's number, the N of its server.N line.${chooseId}`,
  ]);
});

test('initLimit and syncLimit default to 10 and 5 ticks', () => {
  const { config } = load(`clientPort=2181\ntickTime=1000\n${three}`);
  expect(config.ensemble).toMatchObject({ initLimitMs: 10_000, syncLimitMs: 5000 });
});

test.each([
  [`${limits}${three}server.2=h9:1:2\n`, ['server.2 is set more than once, with different values.']],
  [`${limits}${three}server.4=h4:1:2;h4:1\n`, ['server.4 uses h4:1 twice.']],
  [
    `${limits}server.1=h1:1:2|g1:1:2\nserver.2=h2:2:3\n`,
    ['server.1 has 2 addresses; more than one needs multiAddress.enabled=true.'],
  ],
  [`${limits}server.1=h1:1:2:observer\n`, ['The server list has no participant; at least one is needed.']],
  [
    `${limits}server.1=h1:1:2\nserver.2=h2:1:2:observer\n`,
    ['The server list has one participant and observers; that needs standaloneEnabled=false.'],
  ],
  [
    'standaloneEnabled=false\n',
    ['standaloneEnabled=false needs server lines with at least one participant; there are none.'],
  ],
  [
    `${limits}${three}fastleader.minNotificationInterval=70000\n`,
    [
      'fastleader.minNotificationInterval (70000 ms) must not be above fastleader.maxNotificationInterval (60000 ms).',
    ],
  ],
  [`${limits}${three}initLimit=0\n`, ['initLimit=0: must be at least 1 tick for a member of an ensemble.']],
  [`${limits}${three}peerType=leader\n`, ['peerType=leader: must be participant or observer.']],
  [
    `${limits}${three}snapshotSizeFactor=many\n`,
    ['snapshotSizeFactor=many: must be a number such as 0.33, or below 0 for never.'],
  ],
  [
    `${limits}${three}sslQuorum=true\n`,
    [
      'sslQuorum=true needs ssl.quorum.keyStore.location, which is not set.',
      'sslQuorum=true needs ssl.quorum.trustStore.location, which is not set.',
    ],
  ],
  [
    `${limits}${three}quorum.auth.enableSasl=true\n`,
    [
      'quorum.auth.enableSasl=true needs a JAAS file: set -Djava.security.auth.login.config=FILE in SERVER_JVMFLAGS.',
    ],
  ],
  [
    `${limits}${three}quorum.auth.serverRequireSasl=true\n`,
    ['quorum.auth.serverRequireSasl=true needs quorum.auth.learnerRequireSasl=true.'],
  ],
  [
    `${limits}${three}dynamicConfigFile=/no/such\n`,
    ['server.1 cannot be combined with dynamicConfigFile=/no/such: it belongs in that file.'],
  ],
  ['dynamicConfigFile=/no/such\n', ['dynamicConfigFile=/no/such cannot be read: it does not exist.']],
])('reports %j as an error', (text, faults) => {
  expect(faultsOf(`clientPort=2181\n${text}`)).toEqual(faults);
});

test('reads the quorum TLS and SASL settings, including a password file', () => {
  write('secret', 'from a file\n');
  const { config, warnings } = load(
    `clientPort=2181\n${limits}${three}sslQuorum=true\nssl.quorum.keyStore.location=/k.jks\nssl.quorum.keyStore.password=p\nssl.quorum.trustStore.location=/t\nssl.quorum.trustStore.type=pem\nssl.quorum.trustStore.passwordPath=${at('secret')}\nssl.quorum.clientAuth=want\nssl.quorum.hostnameVerification=false\nssl.quorum.enabledProtocols=TLSv1.2, TLSv1.3\nquorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\nquorum.auth.server.saslLoginContext=S\n`,
    ['-Djava.security.auth.login.config=/jaas.conf'],
  );
  expect(warnings).toEqual([]);
  expect(config.ensemble?.tls).toMatchObject({
    sslQuorum: true,
    portUnification: false,
    keyStore: { location: '/k.jks', password: 'p', type: 'JKS' },
    trustStore: { location: '/t', password: 'from a file', type: 'PEM' },
    clientAuth: 'want',
    hostnameVerification: false,
    clientHostnameVerification: false,
    protocols: ['TLSv1.2', 'TLSv1.3'],
    ciphers: null,
  });
  expect(config.ensemble?.sasl).toEqual({
    learnerRequireSasl: true,
    serverRequireSasl: false,
    learnerLoginContext: 'QuorumLearner',
    serverLoginContext: 'S',
    loginConfig: { file: '/jaas.conf', properties: config.systemProperties },
    takesPasswords: true,
    servicePrincipal: 'zkquorum/localhost',
    canonicalizesHosts: false,
  });
});

test('members come from the dynamic file, whose name ends in their version', () => {
  write('members.1f', three);
  const { config } = load(`clientPort=2181\n${limits}dynamicConfigFile=${at('members.1f')}\n`);
  expect(config.ensemble?.initial.version).toBe(0x1fn);
  expect(config.ensemble?.dynamicConfigFile).toBe(at('members.1f'));
  expect(config.ensemble?.initial.servers.size).toBe(3);
});

test.each([
  ['', '~/m.1 names no server: it is empty or half-written.'],
  [
    'server.1=h1:1',
    '~/m.1: server.1=h1:1: "h1:1" does not have the form host:quorumPort:electionPort[:role][;[host:]clientPort][;[host:]secureClientPort].',
  ],
  [
    `${three}version=1\n`,
    '~/m.1: version does not belong in it; the version is the suffix of the file name.',
  ],
  [
    `${three}clientPort=1\n`,
    '~/m.1: clientPort=1: only server.N, group.N, weight.N and version belong here.',
  ],
  [`${three}server.3=x:1:2\n`, '~/m.1: server.3 is set more than once, with different values.'],
])('reports a dynamic file containing %j as an error', (text, fault) => {
  write('m.1', text);
  const faults = faultsOf(`clientPort=2181\n${limits}dynamicConfigFile=${at('m.1')}\n`);
  expect(faults[0]).toBe(fault);
});

const grouped = `${three}group.1=1:2:3\nweight.1=2\n`;

test.each([
  ['as they are', grouped],
  ['with other spaces and line ends', grouped.replaceAll('=', ' : ').replaceAll('\n', ' \t\r\n')],
  ['with escapes', grouped.replaceAll(':', '\\:')],
])('lines that are repeated %s count once', (_name, again) => {
  const members = (text: string) => load(text).config.ensemble?.initial.toText();
  const common = `clientPort=2181\n${limits}`;
  const once = members(common + grouped);
  expect(once).toContain('weight.1=2');
  expect(members(common + grouped + common + again)).toBe(once);
  write('members', grouped + again);
  expect(members(`${common}dynamicConfigFile=${at('members')}\n`.repeat(2))).toBe(once);
  write('zoo.cfg.dynamic.next', `${grouped}version=20\n${again}version=20`);
  expect(load(common + grouped).config.ensemble?.next?.voters.size).toBe(3);
});

test('loads a proposed config, skips one not newer than the committed config, and reports an empty one', () => {
  write('m.1f', three);
  const text = `clientPort=2181\n${limits}dynamicConfigFile=${at('m.1f')}\n`;
  write('zoo.cfg.dynamic.next', `${three}version=20`);
  expect(load(text).config.ensemble?.next?.version).toBe(0x20n);
  write('zoo.cfg.dynamic.next', `${three}version=1f`);
  expect(load(text).config.ensemble?.next).toBeNull();
  write('zoo.cfg.dynamic.next', '');
  expect(faultsOf(text)).toEqual([
    '~/zoo.cfg.dynamic.next names no server: it is empty or half-written; remove it if no reconfig was under way.',
  ]);
});
