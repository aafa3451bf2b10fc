import { expect, test } from 'vitest';
import { unread } from '@/lib/services/core/probes/readings/reading';
import { memberMetricsText, requestRates } from '@/lib/services/health/self-monitoring/member-metrics';

const ratesOf = (...rows: [seconds: number, received: number | null, own: number][]) =>
  requestRates(
    rows.map(([seconds, packetsReceived, ownRequests]) => ({
      at: seconds * 1000,
      packetsReceived,
      ownRequests,
    })),
    10_000,
  );

test('the request rates cover one sampling interval, and split it between the clients and the console', () => {
  expect(ratesOf([0, 0, 0], [10, 9_000, 100], [15, 9_030, 105], [20, 9_070, 120])).toEqual({
    clients: 5,
    console: 2,
  });
  expect(ratesOf([0, 100, 0], [10, 110, 11])).toEqual({ clients: 0, console: 1 });
});

test('there is no rate across a reset, an outage or a long gap, or from one reading', () => {
  expect([
    ratesOf([0, 100, 0], [5, 3, 5], [10, 500, 10]),
    ratesOf([0, 100, 0], [5, null, 5], [10, 500, 10]),
    ratesOf([0, 100, 0], [600, 500, 10]),
    ratesOf([0, 100, 0]),
    ratesOf(),
  ]).toEqual([null, null, null, null, null]);
});

test('a probe without a reply is exported as a lower bound, beside no value that was not read', () => {
  const write = { ms: 8_000, source: 'probe', from: 0, to: 8_000, count: 1, atLeast: true } as const;
  const latency = { read: null, write, sync: null, networkMs: null, probeFault: null };
  const text = memberMetricsText([{ cluster: 'a', member: 'zk:1', reading: unread, latency, rates: null }]);
  expect(text.split('\n').filter((line) => !line.startsWith('#'))).toEqual([
    'zoodeck_member_up{cluster="a",member="zk:1"} 0',
    'zoodeck_member_latency_seconds{cluster="a",member="zk:1",operation="write",source="probe"} 8',
    'zoodeck_member_latency_lower_bound{cluster="a",member="zk:1",operation="write",source="probe"} 1',
    '',
  ]);
});
