import { expect, test } from 'vitest';
import { memberView } from '@/lib/services/core/probes/readings/member-row';
import type { MemberSources } from '@/lib/services/core/probes/quorum/observations';
import { listFromConf } from '@/lib/services/core/probes/membership/own-list';
import { availabilityOf } from '@/lib/services/core/probes/quorum/quorum';
import { type ProbeReading, unread } from '@/lib/services/core/probes/readings/reading';
import { restartRefusals } from '@/lib/services/ensemble/members/restart-advice';
import { unsafeLists } from '@/lib/services/health/diagnosis/detectors/members/tolerance';
import { Random } from '../../../../../sim/random';
import { factsWith, rowOf } from '../../../../../support/facts';
import { canSplit, confOf, randomResize, type Resize, survives, toleranceOf, votingIds } from './resize';

/** `RESIZE_SEEDS=20000` runs more seeds. */
const seeds = Number(process.env.RESIZE_SEEDS ?? 200);
const now = 1_000;
const nameOf = (id: number): string => `zk${id}:2181`;

function sourceOf(resize: Resize, id: number, hasMntr: boolean): MemberSources {
  const list = resize.lists.get(id)!;
  const ids = votingIds(resize);
  const role = id === resize.leader ? 'leader' : ids.includes(id) ? 'follower' : 'observer';
  const counts = {
    syncedFollowers: ids.length - 1,
    nonVotingFollowers: ids.filter((other) => !list.voters.includes(other)).length,
  };
  const reading: ProbeReading = {
    ...unread,
    at: now,
    up: true,
    role,
    source: 'srvr',
    fault: null,
    ...(hasMntr && { quorumSize: list.voters.length, ...(role === 'leader' && counts) }),
  };
  const row = rowOf({ name: nameOf(id), readings: [reading] });
  return { member: { host: `zk${id}`, port: 2181 }, row, list: listFromConf(confOf(id, list), now) };
}

function statementsOf(resize: Resize, listed: readonly number[], hasMntr: boolean) {
  const sources = listed.map((id) => sourceOf(resize, id, hasMntr));
  const availability = availabilityOf(sources, null);
  const { quorum } = availability;
  const members = availability.members.map(({ row, id }) =>
    memberView(row, now, { serverId: id, lag: null }),
  );
  const facts = { members, quorum, config: sources[0]!.list!.config, newestTerm: null, now };
  return {
    quorum,
    differ: availability.lists.state === 'different',
    problems: unsafeLists(factsWith({ now, trails: [], availability })),
    mayRestart: listed.filter((id) => restartRefusals(facts, nameOf(id), 0).length === 0),
  };
}

test('in generated resizes, the tolerance, the needed members and a split are those of a model of the election', () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= seeds; seed += 1) {
    const random = new Random(seed);
    const resize = randomResize(random);
    if (resize === null) continue;
    const story = JSON.stringify({ seed, ...resize, lists: [...resize.lists] });
    const all = [...resize.lists.keys()];
    const canLose = toleranceOf(resize);
    const needed = votingIds(resize).filter((id) => !survives(resize, [id]));
    const { quorum, differ, problems, mayRestart } = statementsOf(resize, all, true);
    const named = problems.find(({ kind }) => kind === 'neededVoter')?.words?.['members'] ?? '';
    const isSplit = problems.some(({ kind }) => kind === 'twoQuorums');
    expect(quorum.canLose, story).toBe(canLose);
    expect(named, story).toBe(differ ? needed.map(nameOf).join(', ') : '');
    expect(isSplit, story).toBe(canSplit(resize));
    const spare = all.filter((id) => !needed.includes(id));
    // With equal lists, a voter that the connection string omits may prevent any restart.
    expect(mayRestart, story).toEqual(differ ? spare : spare.filter((id) => mayRestart.includes(id)));
    if (differ) seen.add(resize.change).add(isSplit ? 'split' : needed.length > 0 ? 'needed' : 'safe');

    // With less to go on, it may promise less, but never more.
    const some = all.filter((id) => id === all[0] || random.chance(0.8));
    const { quorum: partial } = statementsOf(resize, some, random.chance(0.5));
    if (partial.assumes?.includes('sameLists') !== true)
      expect(partial.canLose ?? partial.canLoseAtLeast ?? 0, `${story} ${some.join()}`).toBeLessThanOrEqual(
        canLose,
      );
  }
  expect([...seen].sort().join()).toBe('demotes,grows,needed,replaces,safe,shrinks,split,weighs');
}, 600_000);
