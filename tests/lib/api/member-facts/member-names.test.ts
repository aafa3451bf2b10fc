import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { memberName } from '@/lib/base/connection-string';
import { shortMemberNames } from '@/lib/api/member-facts/member-names';

/** Each member is `host`, `host/port` or `host/port/id`. */
const namesOf = (members: string) =>
  Object.values(
    shortMemberNames(
      members.split(' ').map((member) => {
        const [host = '', port = '2181', serverId = null] = member.split('/');
        return { host, port: Number(port), serverId };
      }),
    ),
  ).join(' ');

test.each([
  ['zk1.example.com zk2.example.com zk3.example.org', 'zk1 zk2 zk3'],
  ['zk-0.zk-hs.prod.svc/2181/1 zk-1.zk-hs.prod.svc/2181/2', 'zk-0 zk-1'],
  ['prod-kafka-zookeeper-0.hs prod-kafka-zookeeper-1.hs', 'zookeeper-0 zookeeper-1'],
  ['ip-10-120-1-23.ec2.internal ip-10-120-2-7.ec2.internal', 'ip-10-120-1-23 ip-10-120-2-7'],
  ['zk.east.example.com zk.west.example.com', 'zk.east zk.west'],
  ['zookeeper.example.com', 'zookeeper'],
  ['10.0.0.7/2181/3 10.0.0.8/2181/1', 'zk3 zk1'],
  ['localhost/2181/1 localhost/2182/2', 'zk1 zk2'],
  ['fd00::1/2181/9223372036854775807 fd00::2/2281', 'zk9223372036854775807 [fd00::2]:2281'],
  ['10.0.0.7 10.0.0.8/2181/2', '10.0.0.7 zk2'],
  ['box/2181 box/2182', 'box:2181 box:2182'],
  ['10.0.0.7/2181/0', '10.0.0.7'],
  ['10.0.0.7/2181/1 10.0.0.8/2181/1 10.0.0.9/2181/3', '10.0.0.7:2181 10.0.0.8:2181 zk3'],
  ['zk2.example.com/2181/1 10.0.0.8/2181/2', 'zk2.example.com:2181 10.0.0.8:2181'],
])('%s are named %s', (members, names) => {
  expect(namesOf(members)).toBe(names);
});

test('names are distinct, and do not depend on the order of the connection string', async () => {
  const label = fc.constantFrom(
    'zk',
    'zk1',
    'zk2',
    'production-zk-a',
    'production-zk-1',
    'production-1',
    'east',
  );
  const member = fc.record({
    host: fc.oneof(
      fc.array(label, { minLength: 1, maxLength: 3 }).map((labels) => labels.join('.')),
      fc.constantFrom('10.0.0.1', '10.0.0.2', '::1', 'localhost'),
    ),
    port: fc.constantFrom(2181, 2182),
    serverId: fc.constantFrom(null, '1', '2', '3'),
  });
  await fc.assert(
    fc.property(fc.uniqueArray(member, { selector: memberName, maxLength: 5 }), (members) => {
      const names = shortMemberNames(members);
      expect(Object.keys(names)).toEqual(members.map(memberName));
      expect(new Set(Object.values(names).filter(Boolean)).size).toBe(members.length);
      expect(shortMemberNames(members.toReversed())).toEqual(names);
    }),
    { numRuns: 2_000 },
  );
});
