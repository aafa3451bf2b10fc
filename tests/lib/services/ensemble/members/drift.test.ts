import { expect, test } from 'vitest';
import { driftRows } from '@/lib/services/ensemble/members/drift';
import {
  environmentFromWord,
  factsFromConf,
  factsFromConfiguration,
  fileFromJson,
  hiddenValue,
  membershipFromView,
  propertiesFromJson,
  propertiesInForce,
} from '@/lib/services/ensemble/members/member-facts';

// Compares the settings that members report, in Apache 3.8.0's formats, and finds the differences.

const conf = (id: number, tickTime: number, servers: readonly number[]) =>
  factsFromConf(
    [
      `clientPort=218${id}`,
      `dataDir=/data/zk${id}/version-2`,
      `tickTime=${tickTime}`,
      `serverId=${id}`,
      'membership: ',
      ...servers.map((server) => `server.${server}=zk${server}:2888:3888:participant`),
      'version=100000003',
    ].join('\n'),
  );

const reported = (facts: ReturnType<typeof conf> | null, version = '3.8.0') => ({ version, facts });
const row = (rows: ReturnType<typeof driftRows>, name: string) => rows.find((one) => one.name === name);

test('flags a shared setting that differs, but not per-member ports, folders and IDs', () => {
  const rows = driftRows([reported(conf(1, 2000, [1, 2])), reported(conf(2, 3000, [1, 2]))]);
  expect(row(rows, 'tickTime')).toEqual({
    group: 'config',
    name: 'tickTime',
    values: ['2000', '3000'],
    differs: true,
  });
  for (const name of ['clientPort', 'dataDir', 'serverId'])
    expect(row(rows, name)).toMatchObject({ group: 'own', differs: false });
  expect(row(rows, 'version')).toMatchObject({
    group: 'version',
    values: ['3.8.0', '3.8.0'],
    differs: false,
  });
});

test('flags a server line that one member lacks, and ignores a member without data', () => {
  const rows = driftRows([
    reported(conf(1, 2000, [1, 2, 3])),
    reported(conf(2, 2000, [1, 2])),
    reported(null),
  ]);
  expect(row(rows, 'server.3')).toMatchObject({
    values: ['zk3:2888:3888:participant', '', null],
    differs: true,
  });
  expect(row(rows, 'server.1')).toMatchObject({ differs: false });
  expect(row(rows, 'tickTime')).toMatchObject({ values: ['2000', '2000', null], differs: false });
});

test('lists a version difference first', () => {
  const rows = driftRows([reported(conf(1, 2000, [])), reported(conf(2, 2000, []), '3.9.2')]);
  expect(rows[0]).toMatchObject({ name: 'version', differs: true });
});

test('maps the AdminServer’s settings to the names that conf uses', () => {
  const { settings } = factsFromConfiguration({
    client_port: 2181,
    tick_time: 2000,
    max_client_cnxns: 60,
    command: 'configuration',
    error: null,
  });
  expect([...settings]).toEqual([
    ['clientPort', '2181'],
    ['tickTime', '2000'],
    ['maxClientCnxns', '60'],
  ]);
  const view = membershipFromView({
    current_config: {
      1: {
        server_addresses: ['zk1:2888'],
        election_addresses: ['zk1:3888'],
        client_address: '',
        learner_type: 'participant',
      },
    },
  });
  expect([...view]).toEqual([['server.1', 'zk1:2888:3888:participant']]);
});

test('masks secrets in the configuration file and in system properties', () => {
  const file = fileFromJson({
    initial_configuration: 'ssl.keyStore.password=hunter2\ntickTime=2000\nserver.1=zk1:2888:3888\n# c=d',
  });
  expect([...file]).toEqual([
    ['ssl.keyStore.password', hiddenValue],
    ['tickTime', '2000'],
  ]);
  const properties = propertiesFromJson({
    'zookeeper.DigestAuthenticationProvider.superDigest': 'super:abc=',
    'zookeeper.ssl.trustStore.passwordPath': '/etc/secret',
    'jute.maxbuffer': '4194304',
    'user.dir': '/',
  });
  expect(properties.get('zookeeper.DigestAuthenticationProvider.superDigest')).toBe(hiddenValue);
  expect(properties.get('zookeeper.ssl.trustStore.passwordPath')).toBe(hiddenValue);
  expect(properties.get('jute.maxbuffer')).toBe('4194304');
  expect(properties.has('user.dir')).toBe(false);
});

test('an unset jute.maxbuffer is reported as the default, so that it can be compared', () => {
  const limitOf = (reply: object) => propertiesInForce(reply).get('jute.maxbuffer');
  expect(limitOf({ 'java.version': '17', 'jute.maxbuffer': '4194304' })).toBe('4194304');
  expect(limitOf({ 'java.version': '17' })).toBe('1048575');
  expect(limitOf({ command: 'system_properties', error: 'refused' })).toBe(undefined);
});

test('keeps only the relevant environment properties', () => {
  const environment = environmentFromWord(
    'Environment:\njava.version=17.0.15\njava.class.path=/a:/b\nos.memory.max=123MB\nuser.dir=/tmp\n',
  );
  expect([...environment]).toEqual([
    ['java.version', '17.0.15'],
    ['os.memory.max', '123MB'],
  ]);
});
