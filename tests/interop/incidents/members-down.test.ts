import { afterAll, beforeAll, expect, test } from 'vitest';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf, untilFirst } from '../../support/first-lines';
import { until } from '../../support/wait';

/**
 * Members are killed one after the other. The first problem must say which member, how the console knows, and what it
 * means for writes.
 */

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

test('reports each member that is killed, and then the lost quorum', async () => {
  expect(await linesOf('shop')).toEqual([]);
  const leader = await ensemble.leader();
  const [one, other] = ensemble.members.filter((member) => member !== leader);
  await one!.kill();
  const down = await until('the leader confirms it', async () => {
    const line = await untilFirst('shop', 'memberDown');
    return line.problem.words?.['known'] === 'no' ? undefined : line;
  });
  expect(down.english).toContain(
    `${one!.address} does not answer: its port refuses connections. Check whether its process is running, and read its log.`,
  );
  expect(down.chinese).toContain(`${one!.address} 无响应：端口拒绝连接`);
  await other!.kill();
  const lost = await until('both are missed', async () => {
    const line = await untilFirst('shop', 'noLeader');
    return line.problem.words?.['lost'] === 'yes' ? line : undefined;
  });
  expect(lost.english).toContain('Writes fail: only 1 of 3 voters are up. Missing:');
  for (const member of [one!, other!]) expect(lost.english).toContain(member.address);
  await one!.start();
  await untilFirst('shop', 'memberDown');
});
