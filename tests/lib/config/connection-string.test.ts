import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatConnectionString, memberName, parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';

describe('connection strings', () => {
  test.each([
    ['zk1', [{ host: 'zk1', port: 2181 }], ''],
    [
      ' zk1:2182 , ZK2:2183/app/ ',
      [
        { host: 'zk1', port: 2182 },
        { host: 'zk2', port: 2183 },
      ],
      '/app',
    ],
    ['[2001:db8::1]:2181/a/b', [{ host: '2001:db8::1', port: 2181 }], '/a/b'],
    ['127.0.0.1:2181/', [{ host: '127.0.0.1', port: 2181 }], ''],
  ])('parses %j', (text, members, chroot) => {
    expect(parseConnectionString(text)).toEqual({ members, chroot });
  });

  test.each([
    ['', 'no member is named'],
    ['/app', 'no member is named'],
    ['zk1:0', '"zk1:0" has port 0, which is not between 1 and 65535'],
    ['zk1:65536', '"zk1:65536" has port 65536, which is not between 1 and 65535'],
    ['zk1:x', '"zk1:x" is not host:port'],
    ['zk1 zk2', '"zk1 zk2" is not host:port'],
    ['zk1:2181,ZK1', 'zk1:2181 is named twice'],
    ['zk1: 2181', '"zk1: 2181" is not host:port'],
    ['-x:1,zk1', '"-x:1" is not host:port'],
    ['::1', '"::1" is not host:port; write an IPv6 address in brackets, as in [::1]:2181'],
    [
      'server.1=zk1:2888:3888;2181',
      '"zk1:2888:3888" has the ports that members use among themselves; write zk1 and the port for clients',
    ],
    ['zk1/a//b', 'the chroot "/a//b" holds an empty name (//)'],
    ['zk1/a/../b', 'the chroot "/a/../b" holds a relative name (. or ..)'],
    [
      Array.from({ length: 101 }, (_, index) => `zk${index}`).join(),
      '101 members are named, at most 100 are allowed',
    ],
  ])('rejects %j with a reason', (text, reason) => {
    expect(parseConnectionString(text)).toBe(reason);
  });

  test('formatting and parsing round-trip', async () => {
    const host = fc.oneof(fc.domain(), fc.ipV4(), fc.ipV6());
    const member = fc.record({
      host: host.map((name) => name.toLowerCase()),
      port: fc.integer({ min: 1, max: 65_535 }),
    });
    const members = fc.uniqueArray(member, { minLength: 1, maxLength: 9, selector: memberName });
    const chroot = fc
      .array(fc.stringMatching(/^[a-z0-9]+$/), { maxLength: 3 })
      .map((names) => names.map((name) => `/${name}`).join(''));
    await fc.assert(
      fc.property(members, chroot, (named, below) => {
        const connection = { members: named, chroot: below };
        expect(parseConnectionString(formatConnectionString(connection))).toEqual(connection);
      }),
    );
  });
});

test('accepts the same chroot after every member, and suggests a fix if they differ', () => {
  expect(parseConnectionString('a:1/kafka,b:2/kafka')).toEqual({
    members: [
      { host: 'a', port: 1 },
      { host: 'b', port: 2 },
    ],
    chroot: '/kafka',
  });
  expect(parseConnectionString('a:1/kafka,b:2/other')).toBe(
    'the chroot must appear only once, at the end: a:1,b:2/kafka',
  );
  expect(parseConnectionString('a:1/kafka,b:2')).toBe(
    'the chroot must appear only once, at the end: a:1,b:2/kafka',
  );
  expect(parseConnectionString('a:1/one,two')).toMatchObject({ chroot: '/one,two' });
  expect(parseConnectionString('a:1,b/one,two/three')).toMatchObject({ chroot: '/one,two/three' });
});

const written = (text: string): string => {
  const connection = parseConnectionString(text);
  return typeof connection === 'string' ? connection : formatConnectionString(connection);
};

test.each([
  ['Kafka', 'zookeeper.connect=a:1,b:2/kafka/', 'a:1,b:2/kafka'],
  ['Solr', 'ZK_HOST="a:1, b:2/solr"', 'a:1,b:2/solr'],
  ['Mesos', 'zk://a:1,b:2/mesos', 'a:1,b:2/mesos'],
  ['Dubbo', 'zookeeper://a:1?backup=b:2,c:3&timeout=9', 'a:1,b:2,c:3'],
  [
    'Dubbo',
    'zookeeper://a:1/org.apache.dubbo.registry.RegistryService?application=shop&backup=b:2',
    'a:1,b:2',
  ],
  ['Pulsar', 'zk:a:1,b:2/pulsar', 'a:1,b:2/pulsar'],
  ['BookKeeper', 'zk+hierarchical://a:1;b:2/ledgers', 'a:1,b:2/ledgers'],
  ['HBase', 'a,b,c:2182:/hbase', 'a:2182,b:2182,c:2182/hbase'],
  ['a list', 'a:1 b:2;\nc,', 'a:1,b:2,c:2181'],
  ['a host named zookeeper', 'zookeeper:2181', 'zookeeper:2181'],
  ['a host named zk', 'zk:2181:/hbase', 'zk:2181/hbase'],
  ['a chroot with an @', 'a:1/x@y', 'a:1/x@y'],
  ['a line of YAML', 'dubbo.registry.address: zookeeper://a:1', 'a:1'],
  ['Docker Compose', "ZK: 'a:1,b:2/x'", 'a:1,b:2/x'],
  ['a shell', 'export ZK=10.0.0.1:1', '10.0.0.1:1'],
  ['a command', 'zkCli.sh -server a:1/x', 'a:1/x'],
  ['an option', '--zookeeper=a:1', 'a:1'],
  ['a list of Python', "['a:1', 'b:2']", 'a:1,b:2'],
  ['a list of YAML', '- a:1\n- "b:2"\n', 'a:1,b:2'],
  ['a scheme at each member', 'zk://a:1,zk://b:2/x', 'a:1,b:2/x'],
  ['a Chinese keyboard', '“a：1，b：2、c：3”', 'a:1,b:2,c:3'],
  ['a Chinese keyboard', 'zookeeper：//10。0。0。1：1?backup=b：2，c：3', '10.0.0.1:1,b:2,c:3'],
  ['a Chinese keyboard', 'zk://a：1/订单：旧，新。', 'a:1/订单：旧，新。'],
  ['Spring Cloud', 'spring.cloud.zookeeper.connect-string: a:1，b:2', 'a:1,b:2'],
  ['a page with zero-width spaces', 'a:1,\u200bb:2 /x', 'a:1,b:2/x'],
  ['Hive', 'jdbc:hive2://a:1,b:2/default;x=y', 'jdbc:hive2:// is not a ZooKeeper address; write a:1,b:2'],
  ['MySQL', 'jdbc:mysql://db:3306/shop?password=x', 'jdbc:mysql:// is not a ZooKeeper address'],
  ['a page', 'http://a:8080/commands', 'http:// is not a ZooKeeper address; write a:8080'],
])('a connection string copied from %s: %j', (_, text, wanted) => {
  expect(written(text)).toBe(wanted);
});

test.each([
  'zk://ops:s3cret@a:1,b:2/x',
  'zk://ops:s3@/,cret@a:1,b:2/x',
  'ops:s3cret@a:1,b:2/x',
  'zookeeper://a:1/x?backup=b:2&username=ops&password=s3cret',
])('never echoes the password in %j', (text) => {
  expect(withoutPassword(text)).not.toMatch(/s3|cret/);
  expect(written(text)).toMatch(/^set the user and password as credentials, not here; write a:1,b:2\/?x?/);
  expect(written(text)).not.toMatch(/s3|cret/);
});

const pasted = (text: string): string => {
  const connection = parseConnectionString(text, { isPasted: true });
  return typeof connection === 'string' ? connection : formatConnectionString(connection);
};

test.each([
  'kafka-topics.sh --zookeeper ADDRESS --list',
  '$ bin/kafka-topics.sh --describe --topic orders \\\n  --zookeeper ADDRESS \\\n  --if-exists',
  'kafka-configs.sh --zk-tls-config-file tls.properties --zookeeper="ADDRESS" --describe',
  'kafka-acls.sh --authorizer-properties zookeeper.connect=ADDRESS --list',
  'zookeeper-shell.sh ADDRESS ls /brokers/ids',
  'docker exec -it zk zkCli.sh -timeout 5000 -server ADDRESS ls /',
  'zkCli.sh -server ADDRESS | grep x',
  'bin/solr start -c -z ADDRESS -p 8983',
  'java -Xmx1g -DzkHost=ADDRESS -jar start.jar',
  'SOLR_OPTS="-DzkHost=ADDRESS"',
  'export ZK=ADDRESS; ./run.sh',
  'ZK=ADDRESS ./run.sh',
  'ZK_HOST="ADDRESS" # production',
  '- KAFKA_ZOOKEEPER_CONNECT=ADDRESS',
  'zookeeper.connect=ADDRESS   # was old:2181/kafka',
  'zookeeper.connect=ADDRESS ; production',
  '# The ensemble\r\nzookeeper.connect=ADDRESS\r\nzookeeper.session.timeout.ms=18000\r\n',
  "connect: 'ADDRESS' # it's production",
  '"zkHost": "ADDRESS",',
  'zk = "ADDRESS"; // production',
  'ADDRESS # production',
  '<value>ADDRESS</value>',
  '<dubbo:registry address="zookeeper://ADDRESS" />',
  `connect-string: \${ZK:ADDRESS}`,
  'ADDRESS --list',
  'ADDRESS ls /',
  'ADDRESS (production)',
  'ADDRESS（生产）',
  '`ADDRESS`',
  'jdbc:solr://ADDRESS?collection=books',
  'url=jdbc:drill:schema=dfs;zk=ADDRESS;tries=2',
])('finds the address in the pasted line %j', (line) => {
  for (const address of ['a:1', 'a:1/kafka', '10.0.0.1:1,b.example:2/x/y', '[::1]:1,b:2/订单'])
    expect(pasted(line.replace('ADDRESS', address))).toBe(address);
});

test.each([
  ['zookeeper.connect=a\\:1,\\\n    b\\:2/\\u8BA2', 'a:1,b:2/订'],
  ['a\\:1/x', 'a:1/x'],
  ['address=zookeeper\\://a\\:1?backup\\=b\\:2', 'a:1,b:2'],
  ['jdbc:phoenix:a,b:2182:/hbase-secure:me@EXAMPLE.ORG:/etc/me.keytab', 'a:2182,b:2182/hbase-secure'],
  ['jdbc:phoenix:a:/hbase;autocommit=true', 'a:2181/hbase'],
  ['jdbc:phoenix+zk:a\\:1,b\\:2::/hbase', 'a:1,b:2/hbase'],
  ['jdbc:hive2://a:1,b:2/db;serviceDiscoveryMode=zooKeeper;zooKeeperNamespace=hs2', 'a:1,b:2/hs2'],
  [
    'jdbc:solr://a:1/solr?password=s3cret',
    'set the user and password as credentials, not here; write a:1/solr',
  ],
  ['- a:1 # first\n- b:2 # second', 'a:1,b:2'],
  ['a\nb\nc', '"a\nb\nc" is not host:port'],
  ['a:1\nb:2/x', 'a:1,b:2/x'],
  ['ZK=a:1/x, b:2/x', 'a:1,b:2/x'],
  ['a:1/my app', 'a:1/my app'],
  ['-server "a:1/my app #2" ls /', 'a:1/my app #2'],
  [
    'zookeeper.connect=a:1/kafka production',
    'a chroot with spaces needs quotes around the address; write a:1/kafka',
  ],
])('the pasted text %j gives %j', (text, wanted) => {
  expect(pasted(text)).toBe(wanted);
});

test.each(['a:1/team #2', 'a:1/app (old)', 'a:1/x -z y', 'a:1/x\\:y', 'a:1/x;'])(
  'a program or a file keeps the whole chroot of %j',
  (text) => expect(written(text)).toBe(text),
);

test('a pasted command with Kafka brokers is refused', () => {
  expect(pasted('kafka-topics.sh --bootstrap-server a:9092 --list')).toBe(
    'this names Kafka brokers; use zookeeper.connect from their configuration',
  );
});
