import { afterEach, expect, test } from 'vitest';
import * as overviewRoute from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import { verdictOf } from '@/lib/api/verdict';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { type EnsembleOptions, MixedEnsemble } from '../support/ensemble-members';
import { linesOf } from '../support/first-lines';
import type { ServerKind } from '../support/member';
import { until } from '../support/wait';

/** Real members whose server lists differ, or have changed. Stopping a member shows whether the console was right. */

let ensemble: MixedEnsemble;
let host: ServicesHost | undefined;

afterEach(async () => {
  await host?.stop();
  host = undefined;
  await ensemble?.stop();
});

async function start(kind: ServerKind, size: number, options: Partial<EnsembleOptions>): Promise<void> {
  const kinds = Array.from({ length: size }, () => kind);
  ensemble = await MixedEnsemble.start({ kinds, isSteady: true, ...options });
}

async function startConsole(ids: readonly number[]): Promise<void> {
  await host?.stop();
  host = startServices([
    cluster(
      'shop',
      ids.map((id) => ensemble.member(id).port),
    ),
  ]);
}

const overview = async (): Promise<OverviewResponse> =>
  (await callRoute(overviewRoute.GET, 'GET', 'shop')).body as OverviewResponse;

const untilOverview = (what: string, holds: (seen: OverviewResponse) => boolean): Promise<OverviewResponse> =>
  until(what, async () => {
    const seen = await overview();
    return holds(seen) ? seen : undefined;
  });

const has = (wanted: string) => (seen: OverviewResponse) => seen.problems.some(({ kind }) => kind === wanted);

const fiveLines = (): Record<string, string> =>
  Object.fromEntries(ensemble.members.map((one) => [`server.${one.id}`, one.line().split(';')[0]!]));
const heavyLeader = (): Record<string, string> => ({ 'group.1': '1:2:3', 'weight.3': '3' });

async function restartWith(ids: readonly number[], lines: Record<string, string>): Promise<void> {
  const members = ids.map((id) => ensemble.member(id));
  await Promise.all(members.map((one) => one.kill()));
  for (const one of members) one.change(lines);
  await Promise.all(members.map((one) => one.start()));
  await ensemble.allServing();
}

test.each<[string, ServerKind, boolean, () => Record<string, string>]>([
  ['five server lines, and only srvr', 'apache', true, fiveLines],
  ['other weights', 'apache', false, heavyLeader],
  ['five server lines on 3.5', 'apache 3.5', false, fiveLines],
  ['five server lines on our server', 'zoodeck', false, fiveLines],
])('the leader is needed if both followers have %s', async (_, kind, isStock, linesFor) => {
  await start(kind, 5, { joiners: [4, 5], isStock });
  await startConsole([1, 2, 3]);
  const before = await untilOverview('a spare voter', ({ quorum }) => quorum.canLose === 1);
  expect(before.quorum.assumes ?? []).not.toContain('sameLists');
  await restartWith([1, 2], linesFor());
  const leader = ensemble.member(3);
  await untilOverview('the running console names the leader', ({ problems }) =>
    problems.some(({ kind: found, member }) => found === 'neededVoter' && member === leader.address),
  );

  await startConsole([1, 2, 3]);
  const seen = await untilOverview('a new console names it', (one) => {
    expect(one.quorum.canLose ?? one.quorum.canLoseAtLeast ?? 0).toBe(0);
    return has('neededVoter')(one);
  });
  expect(seen.quorum.needed).toEqual([leader.address]);
  const line = (await linesOf('shop')).find(({ problem }) => problem.kind === 'neededVoter')!;
  expect(line.english).toContain(`writes ${isStock ? 'may' : 'can'} stop if ${leader.address} fails`);
  expect(line.chinese).toContain(`${leader.address} 一旦故障`);

  await leader.kill();
  const followers = [ensemble.member(1), ensemble.member(2)];
  // An election that can succeed takes less than a second.
  await untilOverview('no leader', ({ problems, refreshedAt }) =>
    problems.some(({ kind: found, since }) => found === 'noLeader' && refreshedAt - since > 5_000),
  );
  expect(await Promise.all(followers.map((one) => one.role()))).toEqual([null, null]);
});

test('with the new members running, a voter may fail, but the lists allow two quorums', async () => {
  await start('apache', 5, { joiners: [4, 5] });
  await restartWith([4, 5], fiveLines());
  await restartWith([1], fiveLines());
  await startConsole([1, 2, 3, 4, 5]);
  const seen = await untilOverview('two quorums', has('twoQuorums'));
  expect(seen.quorum).toMatchObject({ canLose: 1, needed: [] });
  const names = (...ids: number[]) => ids.map((id) => ensemble.member(id).address).join(', ');
  expect(seen.problems.find(({ kind }) => kind === 'twoQuorums')!.words).toEqual({
    own: names(2, 3),
    others: names(1, 4, 5),
  });
  await ensemble.member(3).kill();
  await ensemble.leader();
});

test.each<[string, boolean]>([
  ['only srvr', true],
  ['all words', false],
])('a member that reconfig has removed is not an outage, with %s', async (_, isStock) => {
  await start('apache', 4, {
    isStock,
    clientPortInLine: true,
    config: { reconfigEnabled: true, skipACL: 'yes' },
  });
  await startConsole([1, 2, 3, 4]);
  await untilOverview('four voters', ({ quorum }) => quorum.votersUp === 4);
  const gone = ensemble.member(1);
  await ensemble.client([4]).reconfig({ leaving: '1' });
  const running = await untilOverview('a note', ({ notes }) =>
    notes.some(({ kind }) => kind === 'notInEnsemble'),
  );
  expect(running.quorum).toMatchObject({ voters: 3, removed: [gone.address] });

  await gone.kill();
  const connect = [2, 3, 4].map((id) => ensemble.member(id).address).join(',');
  for (const isNewConsole of [false, true]) {
    if (isNewConsole) await startConsole([1, 2, 3, 4]);
    const seen = await untilOverview(
      'a warning',
      (one) => has('notInEnsemble')(one) && one.quorum.canLose === 1,
    );
    expect(seen.problems.filter(({ member }) => member === gone.address)).toMatchObject([
      { kind: 'notInEnsemble', tone: 'warn', words: { connect } },
    ]);
    expect(seen.quorum).toMatchObject({ voters: 3, votersUp: 3, unlisted: [] });
    // A figure that rests on an assumption is shown with the evidence.
    expect([verdictOf(seen).detail, 'assumes' in seen.quorum]).toEqual(
      isStock ? [null, true] : ['safe', false],
    );
  }
});
