import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble, type EnsembleMember } from '../../support/ensemble-members';
import { linesOf, untilFirst } from '../../support/first-lines';
import { until } from '../../support/wait';

/** A member restarts with another ensemble's data, and then in a crash loop. */

let ensemble: MixedEnsemble;
let host: ServicesHost;
let follower: EnsembleMember;
beforeAll(async () => {
  ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'] });
  host = startServices([
    cluster(
      'shop',
      ensemble.members.map(({ port }) => port),
    ),
  ]);
  const leader = await ensemble.leader();
  follower = ensemble.members.find((member) => member !== leader)!;
});
afterAll(async () => {
  await host?.stop();
  await ensemble?.stop();
});

const untilCalm = () =>
  until('nothing is wrong', async () => ((await linesOf('shop')).length === 0 ? true : undefined));

test('reports a member that cannot join with its data, and clears after the data is removed', async () => {
  expect(await linesOf('shop')).toEqual([]);
  await follower.halt();
  await untilFirst('shop', 'memberDown');
  const data = path.join(follower.dataDir, 'version-2');
  for (const name of ['acceptedEpoch', 'currentEpoch']) await writeFile(path.join(data, name), '9');
  await follower.start();
  const line = await untilFirst('shop', 'notJoined');
  expect(line.english).toMatch(`${follower.address} restarted`);
  expect(line.problem.candidates).toContainEqual(
    expect.objectContaining({ cause: 'foreignData', status: 'possible' }),
  );
  expect(line.problem.tone).toBe('warn');
  expect(line.english).not.toContain('move its data away');
  expect(line.chinese).toContain('至今未加入集群');
  expect((await linesOf('shop')).map(({ problem }) => problem.kind)).toEqual(['notJoined']);
  await follower.halt();
  await rm(data, { recursive: true });
  await follower.start();
  await untilCalm();
});

test('a crash-looping member is one problem, whether it is running or not', async () => {
  const kinds = async () => (await linesOf('shop')).map(({ problem }) => problem.kind);
  for (let times = 0; times < 3; times += 1) {
    await follower.kill();
    await until('the console sees that it ended', async () =>
      (await kinds()).length > 0 ? true : undefined,
    );
    await follower.start();
    await follower.serving();
    await until('the console sees that it runs', async () =>
      (await kinds()).includes('memberDown') ? undefined : true,
    );
  }
  const line = await untilFirst('shop', 'crashLoop');
  expect(line.english).toMatch(new RegExp(`^${follower.address} restarted [3-5] times in .*Check its log`));
  expect(line.chinese).toMatch(/重启了 [3-5] 次/);
  await follower.kill();
  await until('the console reads it while it is down', async () => {
    const [first, ...rest] = await linesOf('shop');
    expect([first?.problem.kind, ...rest]).toEqual(['crashLoop']);
    return host !== undefined && !follower.running ? true : undefined;
  });
});
