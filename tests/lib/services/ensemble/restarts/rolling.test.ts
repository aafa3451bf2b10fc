import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { openStep } from '@/lib/services/ensemble/restarts/plan';
import { reason } from '@/lib/services/ensemble/restarts/reasons';
import { Simulated } from './simulated';

let sim: Simulated;
beforeEach(() => void (sim = new Simulated()));

const why = async (...options: Parameters<Simulated['run']>) => (await sim.run(...options)).reason?.is.en;

/** Changes what the command does for the member b. */
function atB(command: Simulated['command']): void {
  const usual = sim.command;
  sim.command = (member) => (member === 'b' ? command(member) : usual(member));
}

test.each([5, 0.2])(
  'restarts observers first and the leader last, with one election (%s s each)',
  async (seconds) => {
    sim.command = async (member) => sim.kill(member, seconds);
    expect((await sim.run()).state).toBe('done');
    expect([sim.order, sim.elections.length]).toEqual(['obca', 1]);
  },
);

test('members that answer only srvr are restarted too', async () => {
  for (const member of Object.values(sim.members))
    member.reports = { uptimeMs: null, elections: null, syncedFollowers: null, quorumSize: null };
  sim.command = async (member) => sim.kill(member, 0.2);
  expect([(await sim.run()).state, sim.order]).toEqual(['done', 'obca']);
});

test('with a grace period, a command may restart its member late or not at all', async () => {
  const delays = fc.array(fc.option(fc.integer({ min: 0, max: 19 })), { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(delays, fc.boolean(), async (seconds, hasOnlySrvr) => {
      sim = new Simulated();
      if (hasOnlySrvr)
        for (const member of Object.values(sim.members))
          member.reports = { uptimeMs: null, elections: null, syncedFollowers: null, quorumSize: null };
      const due = new Map<string, number>();
      sim.command = async (member) => {
        expect(due.size).toBe(0);
        const delay = seconds[sim.commands.length - 1] ?? null;
        if (delay !== null) due.set(member, sim.now + delay * 1000);
        return { graceEndsAt: sim.now + 20_000 };
      };
      sim.eachSecond = () => {
        for (const [member, at] of due) if (at <= sim.now && due.delete(member)) sim.kill(member, 5);
      };
      // The grace period is longer than the time that a member may take.
      const { state, steps } = await sim.run({ returnSeconds: 10 });
      expect([state, due.size, sim.commands.flatMap(({ down }) => down)]).toEqual(['done', 0, []]);
      expect(steps.map(({ attempt }) => attempt!.isRestarted)).toEqual(seconds.map((one) => one !== null));
    }),
    { numRuns: 30 },
  );
});

test('waits a minute after an election, and restarts the new leader last', async () => {
  sim.elect('b');
  await sim.run();
  expect(sim.commands[0]!.at - sim.elections[0]!).toBeGreaterThanOrEqual(60_000);
  expect(sim.order).toBe('oacb');
});

test.each<[string, Partial<ProbeReading>, string]>([
  ['a', { syncedFollowers: 1 }, 'counts 1 of 2 followers'],
  ['a', { learners: 4, syncedObservers: 1 }, 'sending a snapshot'],
  ['c', { zxid: '0x100000001' }, 'c is behind'],
  ['c', { role: 'looking' }, 'c does not serve'],
  ['c', { role: 'leader' }, 'exactly one leader'],
])('nothing restarts while %s reports %o', async (member, reports, text) => {
  sim.members[member]!.reports = reports;
  expect(await why()).toMatch(new RegExp(`not ready after 10 minutes.*${text}`));
  expect(sim.order).toBe('');
});

test('followers of a leader that has written nothing yet are not behind', async () => {
  sim.eachSecond = () => (sim.members['a']!.reports = sim.leader === 'a' ? { zxid: '0x200000000' } : {});
  expect((await sim.run()).state).toBe('done');
});

test.each<[Partial<ProbeReading>, string]>([
  [{ version: '3.6.3' }, 'b came back with version 3.6.3 instead of 3.8.0'],
  [{ role: 'standalone' }, 'b came back as a standalone server'],
  [{ znodes: 5 }, 'b came back with data that differs'],
  [{ zxid: '0x100000001' }, 'b is not back after 120 s. b is behind'],
  [{ latencyAvg: 900 }, 'b is not back after 120 s. Requests take 900 ms'],
])('a member that returns with %o stops the plan', async (reports, text) => {
  atB(async () => {
    sim.kill('b', 5);
    sim.members['b']!.reports = reports;
  });
  expect(await why()).toContain(text);
  expect(sim.order).toBe('ob');
});

test('an upgrade requires the new version of each member', async () => {
  sim.command = async (member) => {
    sim.kill(member, 5);
    if (member !== 'c') sim.members[member]!.reports = { version: '3.9.7' };
  };
  expect(await why({ version: '3.9' })).toBe('c came back with version 3.8.0 instead of 3.9');
});

test('changed settings stop the plan until they are allowed', async () => {
  atB(async () => {
    sim.kill('b', 5);
    sim.members['b']!.settings = { tickTime: '500', newInThisRelease: '1' };
  });
  expect(await why()).toBe('b came back with a different configuration: tickTime 2000 → 500, server.1 a → –');
  expect([(await sim.run({ newSettings: true })).state, sim.order]).toEqual(['done', 'obca']);
});

test('keeps waiting for a member that did not return each time the plan is resumed', async () => {
  atB(async () => sim.kill('b'));
  for (let round = 0; round < 3; round += 1) expect(await why()).toBe('b is not back after 120 s. b is down');
  expect(sim.order).toBe('ob');
  sim.kill('b', 30);
  expect([(await sim.run()).state, sim.order]).toEqual(['done', 'obca']);
});

test.each<[string, Simulated['command']]>([
  ['b still runs its old process', async () => {}],
  ['command for b has not ended', () => new Promise(() => sim.kill('b', 5))],
  ['c went down, and it was not its turn', async () => sim.kill('c', 5)],
  ['c restarted or left the ensemble', async () => sim.kill('c', 0.2)],
  ['left the ensemble', async () => sim.elect('c')],
])('a wrong command stops the plan: %s', async (text, command) => {
  atB(command);
  expect(await why()).toContain(text);
  expect(sim.order).toBe('ob');
});

test('a command that failed runs again when the plan continues', async () => {
  atB(async () => (sim.order === 'ob' ? { fault: reason('failed', { message: 'no' }) } : sim.kill('b', 5)));
  expect((await sim.run()).state).toBe('stopped');
  expect([(await sim.run()).state, sim.order]).toEqual(['done', 'obbca']);
});

test('saves a step before its command, and does not repeat a command that may still take effect', async () => {
  atB(async () => {
    expect(openStep(sim.saved)?.member).toBe('b');
    const late = sim.now + 30_000;
    sim.eachSecond = () => sim.now === late && sim.kill('b', 5);
    sim.rolling.stop(reason('interrupted'), sim.now);
  });
  expect((await sim.run()).state).toBe('stopped');
  expect([(await sim.run()).state, sim.order]).toEqual(['done', 'obca']);
});

test('a manual restart has no time limit', async () => {
  sim.saved.way = 'person';
  sim.command = async (member) => {
    const late = sim.now + 900_000;
    sim.eachSecond = () => {
      if (sim.now !== late) return;
      expect(sim.rolling.plan.reason?.is.en).toBe(`Restart ${member} now`);
      sim.kill(member, 100);
    };
  };
  expect((await sim.run()).state).toBe('done');
});

test('whatever fails, no command runs while a member is down or within a minute of an election', async () => {
  const fault = fc.tuple(
    fc.nat(200),
    fc.constantFrom('a', 'b', 'c', 'o', 'console'),
    fc.constantFrom(0.2, 3, 40, 200),
  );
  await fc.assert(
    fc.property(fc.array(fault, { maxLength: 8 }), async (faults) => {
      sim = new Simulated();
      const began = sim.now;
      sim.eachSecond = () => {
        for (const [, who, seconds] of faults.filter(([at]) => sim.now === began + at * 1000))
          if (who === 'console') sim.rolling.stop(reason('interrupted'), sim.now);
          else sim.kill(who, seconds);
      };
      for (let round = 0; round < 20 && sim.saved.state !== 'done'; round += 1) await sim.run();
      expect([sim.saved.state, [...sim.order].sort().join('')]).toEqual(['done', 'abco']);
      for (const { at, down } of sim.commands) {
        expect(down).toEqual([]);
        expect(sim.elections.filter((election) => election <= at && at - election < 60_000)).toEqual([]);
      }
    }),
    { seed: 7, numRuns: 150 },
  );
});

test('digest mismatches stop the plan only if the data differs, not if counted during loading', async () => {
  const world = fc.record({
    loaded: fc.nat(2_000),
    differs: fc.boolean(),
    isBusy: fc.boolean(),
    seconds: fc.constantFrom(0.2, 5),
  });
  await fc.assert(
    fc.property(world, async ({ loaded, differs, isBusy, seconds }) => {
      sim = new Simulated();
      let count: number | null = null;
      const report = () => (sim.members['b']!.reports = { digestMismatches: count ?? 0 });
      sim.transact = () => {
        sim.zxid += 1n;
        if (count !== null && differs) count += 1;
        report();
      };
      if (isBusy) sim.eachSecond = sim.transact;
      atB(async () => {
        sim.kill('b', seconds);
        count = loaded + (differs ? 1 : 0);
        report();
      });
      report();
      const plan = await sim.run();
      expect([plan.state, plan.reason?.cause]).toEqual(differs ? ['stopped', 'data'] : ['done', undefined]);
    }),
    { numRuns: 30 },
  );
});

test('stops the plan if no transaction can verify the digest mismatches', async () => {
  sim.transact = () => {};
  atB(async () => {
    sim.kill('b', 5);
    sim.members['b']!.reports = { digestMismatches: 3 };
  });
  expect(await why()).toContain(
    'b is not back after 120 s. b counted digest mismatches while it loaded its data (3)',
  );
  expect(sim.order).toBe('ob');
});

test.each([
  ['only while it catches up', ['b'], 2, undefined],
  ['at every transaction', ['b'], Infinity, 'data'],
  ['at every transaction, like the others', ['b', 'o'], Infinity, 'leaderData'],
])('a member that counts mismatches %s', async (_, names, times, cause) => {
  let count = 0;
  let isRestarted = false;
  const report = () => names.forEach((name) => (sim.members[name]!.reports = { digestMismatches: count }));
  sim.transact = () => {
    sim.zxid += 2n;
    if (isRestarted && count < times) count += 1;
    report();
  };
  atB(async () => {
    sim.kill('b', 5);
    isRestarted = true;
  });
  report();
  const plan = await sim.run();
  expect([plan.state, plan.reason?.cause]).toEqual([cause === undefined ? 'done' : 'stopped', cause]);
  expect(count).toBeGreaterThanOrEqual(2);
});
