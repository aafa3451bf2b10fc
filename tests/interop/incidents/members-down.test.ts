import { afterAll, beforeAll, expect, test } from 'vitest';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf, untilFirst } from '../../support/first-lines';

/** Members end, one after the other: the first line says which, how that is known, and what it means for writes. */

let ensemble: MixedEnsemble;
let host: ServicesHost;
beforeAll(async () => {
  ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'] });
  host = startServices([
    cluster(
      'shop',
      ensemble.members.map(({ port }) => port),
    ),
  ]);
});
afterAll(async () => {
  await host?.stop();
  await ensemble?.stop();
});

test('each member that ended is named, and then the lost majority', async () => {
  expect(await linesOf('shop')).toEqual([]);
  const leader = await ensemble.leader();
  const [one, other] = ensemble.members.filter((member) => member !== leader);
  await one!.kill();
  const down = await untilFirst('shop', 'memberDown');
  expect(down.english).toContain(
    `${one!.address} is down: its port refuses connections. No process is listening there.`,
  );
  expect(down.chinese).toContain(`${one!.address} 不可用：其端口拒绝连接`);
  await other!.kill();
  const lost = await untilFirst('shop', 'noLeader');
  expect(lost.english).toContain('Writes fail: only 1 of 3 voters are up. Missing:');
  for (const member of [one!, other!]) expect(lost.english).toContain(member.address);
  await one!.start();
  await untilFirst('shop', 'memberDown');
});
