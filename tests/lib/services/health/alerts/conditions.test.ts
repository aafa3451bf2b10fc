import { afterAll, beforeAll, expect, test } from 'vitest';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as metrics from '@/app/api/metrics/route';
import { callRoute, cluster, type ServicesHost, startServices } from '../../../../support/console-host';
import { type FakeMember, startFakeMember } from '../../../../support/fake-member';
import { freePort } from '../../../../support/ports';

let looking: FakeMember;
let downPort: number;
let host: ServicesHost;
beforeAll(async () => {
  looking = await startFakeMember(() => 'This ZooKeeper instance is not currently serving requests\n');
  downPort = await freePort();
  host = startServices([cluster('c', [looking.member.port, downPort])]);
});
afterAll(async () => {
  await host.stop();
  await looking.stop();
});

test('the Prometheus endpoint exports down members and a missing leader as problems', async () => {
  await callRoute(overview.GET, 'GET', 'c');
  const request = new Request('http://127.0.0.1:3000/api/metrics', { headers: { host: '127.0.0.1:3000' } });
  const text = await (await metrics.GET(request, { params: Promise.resolve({}) })).text();
  const problem = (kind: string, member: string) =>
    `zoodeck_problem{cluster="c",kind="${kind}",member="${member}",tone="danger"} 1`;
  expect(text).toContain(problem('memberDown', `127.0.0.1:${downPort}`));
  expect(text).toContain(problem('noLeader', ''));
});
