import { expect, test } from 'vitest';
import { parseCons } from '@/lib/services/core/command-output/connections';
import { namespaceCounts } from '@/lib/services/core/command-output/namespace-reads';
import {
  countsOf,
  requestsByClient,
  requestsByNamespace,
  type ConnectionList,
  type MemberNamespaces,
} from '@/lib/services/health/load/attribution';
import { Random } from '../../../../sim/random';

interface Connection {
  readonly host: string;
  readonly port: number;
  readonly session: bigint;
  readonly est: number;
  member: string;
  received: number;
  /** Its requests since the last reading, and whether its counter shows them. */
  sent: number;
  isExact: boolean;
}

const members = ['a', 'b', 'c'];
const ownSession = 0x7fffffffffffff01n;

/** Three members whose clients connect, send, move and leave, and whose counters are reset. */
class Model {
  connections: Connection[] = [];
  /** All requests since the last reading, by host. */
  readonly sent = new Map<string, number>();
  private time = 0;

  constructor(private readonly random: (below: number) => number) {
    this.open('10.0.0.1', ownSession);
  }

  private open(host: string, session: bigint): void {
    const member = members[this.random(3)]!;
    const port = 4_000 + this.random(3);
    const connection = { host, port, session, member, est: this.time, received: 0, sent: 0, isExact: true };
    this.connections.push(connection);
    this.send(connection, 1);
  }

  private send(connection: Connection, count: number): void {
    connection.received += count;
    if (connection.session === ownSession) return;
    connection.sent += count;
    this.sent.set(connection.host, (this.sent.get(connection.host) ?? 0) + count);
  }

  step(): void {
    this.time += 1;
    const what = this.random(40);
    const one = this.connections[this.random(this.connections.length)]!;
    if (what < 4) this.open(`10.0.0.${1 + this.random(5)}`, 0x8000000000000000n + BigInt(this.time));
    else if (what < 8 && one.session !== ownSession) {
      this.connections = this.connections.filter((other) => other !== one);
      if (what < 6) this.open(one.host, one.session);
    } else if (what === 8) {
      for (const other of this.connections)
        if (other.member === one.member) Object.assign(other, { received: 0, isExact: false });
    } else this.send(one, this.random(500));
  }

  cons(member: string): string {
    const line = ({ host, port, received, session, est }: Connection) =>
      ` /${host}:${port}[1](queued=0,recved=${received},sent=0,sid=0x${session.toString(16)},est=${est})\n`;
    const lines = this.connections.filter((one) => one.member === member).map(line);
    return `${lines.join('')} /10.0.0.9:1[0](queued=0,recved=1,sent=0)\n`;
  }
}

test('a host gets at most what it sent, and at least what its open connections counted', () => {
  let exactPeriods = 0;
  for (let seed = 1; seed <= 15; seed += 1) {
    const source = new Random(seed);
    const random = (below: number) => source.int(0, below - 1);
    const model = new Model(random);
    let before = new Map<string, ConnectionList>();
    for (let period = 0; period < 25; period += 1) {
      for (let steps = random(12); steps > 0; steps -= 1) model.step();
      const after = new Map<string, ConnectionList>();
      for (const member of members) {
        const text = model.cons(member);
        const fate = random(15);
        const isWhole = fate !== 1;
        const reply = isWhole ? text : text.slice(0, random(text.length));
        if (fate !== 0) after.set(member, { connections: parseCons(reply, !isWhole), isWhole });
      }
      const counts = new Map([...before].map(([member, list]) => [member, countsOf(list)]));
      const found = requestsByClient(counts, after, (id) => id === ownSession);
      const isRead = ({ member }: Connection) => before.get(member)?.isWhole && after.get(member)?.isWhole;
      for (const host of new Set([...model.sent.keys(), ...found.map(({ name }) => name)])) {
        const { count = 0, sessions } = found.find(({ name }) => name === host) ?? {};
        const known = model.connections.filter((one) => one.host === host && one.isExact && isRead(one));
        const least = known.reduce((sum, { sent }) => sum + sent, 0);
        const most = model.sent.get(host) ?? 0;
        expect(count, `seed ${seed}`).toBeGreaterThanOrEqual(least);
        expect(count, `seed ${seed}`).toBeLessThanOrEqual(most);
        if (least !== most || least === 0) continue;
        exactPeriods += 1;
        const busiest = known.find((one) => `0x${one.session.toString(16)}` === sessions![0]![0]);
        expect(busiest?.sent, `seed ${seed}`).toBe(Math.max(...known.map(({ sent }) => sent)));
      }
      before = after;
      model.sent.clear();
      for (const one of model.connections) Object.assign(one, { sent: 0, isExact: true });
    }
  }
  expect(exactPeriods).toBeGreaterThan(150);
});

test('an old connection that another member behind the same address lists is not new', () => {
  const list = (text: string): ConnectionList => ({ connections: parseCons(text), isWhole: true });
  const before = countsOf(list(' /10.0.0.1:1[1](queued=0,recved=5,sid=0x1,est=2000)\n'));
  const after = list(' /10.0.0.2:1[1](queued=0,recved=900000,sid=0x2,est=1000)\n');
  expect(requestsByClient(new Map([['a', before]]), new Map([['a', after]]), () => false)).toEqual([]);
});

const namespaces = (
  keys: Record<string, number>,
  rest: Partial<MemberNamespaces> = {},
): MemberNamespaces => ({
  ...namespaceCounts(new Map(Object.entries(keys).map(([key, value]) => [key, String(value)]))),
  isLeader: false,
  isWhole: true,
  startedAt: 0,
  at: 10,
  ...rest,
});

test('reads add up over the members, writes count once, and a member that was reset is named', () => {
  const reads = 'cnt_my_app_read_per_namespace';
  const writes = 'cnt_my_app_write_per_namespace';
  const labelled = 'read_per_namespace_count{key="my_app"}';
  const before = new Map([
    ['follower', namespaces({ [reads]: 10, [writes]: 1 })],
    ['leader', namespaces({ [labelled]: 5, [writes]: 90 })],
    ['reset', namespaces({ [reads]: 50 })],
    ['restarted', namespaces({ [reads]: 1 })],
    ['truncated', namespaces({}, { isWhole: false })],
  ]);
  const after = new Map([
    ['follower', namespaces({ [reads]: 30, [writes]: 100, cnt_new_read_per_namespace: 3 })],
    ['leader', namespaces({ [labelled]: 12, [writes]: 100 }, { isLeader: true })],
    ['reset', namespaces({ [reads]: 4 })],
    ['restarted', namespaces({ [reads]: 9 }, { startedAt: 11 })],
    ['truncated', namespaces({ [reads]: 7_000 })],
  ]);
  expect(requestsByNamespace(before, after)).toEqual({
    entries: [
      { name: 'my_app', count: 37, writes: 10 },
      { name: 'new', count: 3 },
    ],
    gaps: [
      ['reset', 'reset'],
      ['restarted', 'reset'],
    ],
  });
  expect(requestsByNamespace(new Map(), after).entries).toBeNull();
});
