import { afterAll, beforeAll, expect, test } from 'vitest';
import { startMember, type Member, useNewestApache } from '../support/member';
import { runKazoo } from '../support/python';

useNewestApache();

// kazoo, the Python client, must get the same replies from our server as from Apache's. Each script prints its results.
let apache: Member;
let ours: Member;

beforeAll(async () => {
  [apache, ours] = await Promise.all([startMember('apache'), startMember('zoodeck')]);
});
afterAll(async () => {
  await Promise.all([apache?.stop(), ours?.stop()]);
});

for (const script of ['nodes.py', 'watches.py', 'sessions.py']) {
  test(`kazoo ${script}`, async () => {
    const [expected, actual] = await Promise.all([
      runKazoo(script, [apache.address]),
      runKazoo(script, [ours.address]),
    ]);
    expect(actual).toBe(expected);
  });
}
