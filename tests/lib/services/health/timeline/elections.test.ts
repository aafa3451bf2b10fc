import { expect, onTestFinished, test } from 'vitest';
import type { MemberRole } from '@/lib/api/overview';
import { openDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { TermStore } from '@/lib/services/core/databases/terms';
import { EnsembleHistory } from '@/lib/services/core/probes/leaders/ensemble-history';
import { advanceMemberRow, firstRow, type MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { readTimeline } from '@/lib/services/health/timeline/timeline';

const start = 1_700_000_000_000;

/** The roles of zk1 and zk2 at a second, in an epoch. `ledMs` is what a leader reports in mntr. */
type Round = readonly [second: number, epoch: number, zk1: MemberRole, zk2: MemberRole, ledMs?: number];

function readingOf([second, epoch, , , ledMs]: Round, role: MemberRole): ProbeReading {
  const read = { ...unread, at: start + second * 1_000, role };
  if (role === 'down') return { ...read, silence: 'refused' };
  const zxid = role === 'looking' ? null : `0x${(BigInt(epoch) << 32n).toString(16)}`;
  return { ...read, up: true, zxid, leaderUptimeMs: role === 'leader' ? (ledMs ?? null) : null };
}

/** Each list of rounds is one run of the console. */
function electionsAfter(runs: readonly (readonly Round[])[]): string[] {
  const metrics = openDatabase(':memory:');
  const journal = openDatabase(':memory:', journalMigrations);
  onTestFinished(() => [metrics, journal].forEach((db) => db.close()));
  for (const rounds of runs) {
    const history = new EnsembleHistory('main', new TermStore(metrics));
    const rows = new Map<string, MemberRow>();
    for (const round of rounds)
      for (const [name, role] of Object.entries({ zk1: round[2], zk2: round[3] })) {
        const reading = readingOf(round, role);
        const { row, events } = advanceMemberRow(rows.get(name) ?? firstRow(name, reading.at), reading);
        rows.set(name, row);
        history.add(name, reading);
        for (const event of events) new EventStore(metrics).add('main', event);
      }
  }
  const { entries } = readTimeline({ metrics, journal }, 'main', { range: '6h' }, start + 3_600_000);
  return entries.flatMap((entry) =>
    entry.kind === 'leader' ? `${entry.term.leader} at ${(entry.at - start) / 1_000}` : [],
  );
}

const first: Round = [0, 1, 'leader', 'follower'];

test.each<[string, Round[][]]>([
  ['a new cluster', [[first, [10, 1, 'leader', 'follower']]]],
  ['a short stop of the console', [[first], [[20, 2, 'follower', 'leader']]]],
  ['a long stop of the console', [[first], [[900, 2, 'follower', 'leader']]]],
  ['a long sleep of its host', [[first, [900, 2, 'follower', 'leader']]]],
  [
    'a port-forward that opens late',
    [
      [
        [0, 1, 'down', 'down'],
        [10, 1, 'leader', 'follower'],
      ],
    ],
  ],
  ['a long loss of the network', [[first, [10, 1, 'down', 'down'], [900, 2, 'follower', 'leader']]]],
])('the first sight of a leader after %s is not an election', (_, runs) => {
  expect(electionsAfter(runs)).toEqual([]);
});

test.each<[string, Round[], string]>([
  ['a failover', [first, [10, 2, 'down', 'leader']], 'zk2 at 10'],
  ['the same leader in a new epoch', [first, [10, 2, 'leader', 'follower']], 'zk1 at 10'],
  ['two elections between readings', [first, [10, 3, 'follower', 'leader']], 'zk2 at 10'],
  ['a long outage', [first, [10, 1, 'down', 'looking'], [900, 2, 'follower', 'leader']], 'zk2 at 900'],
  [
    'a leader that ends one',
    [first, [10, 1, 'down', 'looking'], [900, 2, 'leader', 'follower']],
    'zk1 at 900',
  ],
  [
    'the first election',
    [
      [0, 0, 'looking', 'looking'],
      [10, 1, 'leader', 'follower'],
    ],
    'zk1 at 10',
  ],
  ['a start that the leader reports', [[100, 1, 'leader', 'follower', 60_000]], 'zk1 at 40'],
])('%s is marked', (_, rounds, mark) => {
  expect(electionsAfter([rounds])).toEqual([mark]);
});
