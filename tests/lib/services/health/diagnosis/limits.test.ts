import { describe, expect, test } from 'vitest';
import { nextSequence, sequenceMax } from '@/lib/base/sequence-numbers';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { problems as chinese } from '@/lib/i18n/zh-CN/problems';
import { createdStat } from '@/lib/protocol/data';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { LargeZnodes } from '@/lib/services/core/clusters/large-znodes';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { differences } from '@/lib/services/health/diagnosis/evidence/differences';
import { limitProblems, type LimitFacts } from '@/lib/services/health/diagnosis/analysis/limits';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

const day = 86_400_000;
const now = 1_000 * day;
const calm: LimitFacts = { znodes: [], certificates: [], quotas: [], quotasAt: now };
const problems = (facts: Partial<LimitFacts>, trails: readonly MemberTrail[] = []) =>
  limitProblems({ ...calm, ...facts }, trails, jutemaxbufferDefault, now);

function trail(...figures: Partial<ProbeReading>[]): MemberTrail {
  const readings = figures.map((figure, index): ProbeReading => ({
    ...nothingMeasured,
    at: now - (figures.length - index) * 10_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    probeMs: 2,
    fault: null,
    blindSpots: [],
    ...figure,
  }));
  return { name: 'zk1', readings };
}

describe('znodes near a limit', () => {
  const stat = { ...createdStat(1n, 10), numChildren: 3 };

  test('derives the next sequence number from the Stat, even if cversion has wrapped', () => {
    for (const created of [0, 7, 1_073_741_824, 2_100_000_000, sequenceMax]) {
      const numChildren = Math.min(created, 5);
      const cversion = (created * 2 - numChildren) | 0;
      expect(nextSequence({ cversion, numChildren })).toBe(created);
    }
  });

  test.each([
    [1_610_612_735, 0],
    [1_610_612_736, 1],
  ])('a counter at %i gives %i warnings', (created, count) => {
    const large = new LargeZnodes(() => jutemaxbufferDefault);
    large.note('/locks', { ...stat, cversion: (created * 2 - 3) | 0 }, null);
    expect(problems({ znodes: large.list() })).toHaveLength(count);
  });

  test('are detected from Stats that the console already reads, and forgotten when they shrink', () => {
    const large = new LargeZnodes(() => jutemaxbufferDefault);
    large.note('/calm', stat, 100);
    expect(large.list()).toEqual([]);
    large.note('/locks', { ...stat, cversion: (2_100_000_000 * 2 - 3) | 0 }, null, 5);
    large.note('/blob', { ...stat, dataLength: 1_000_000 }, null, 6);
    large.note('/list', { ...stat, numChildren: 40_000 }, 1_040_000, 7);
    expect(large.list().map(({ path, kind, value }) => [path, kind, value])).toEqual([
      ['/locks', 'sequence', 2_100_000_000],
      ['/blob', 'value', 1_000_000],
      ['/list', 'children', 1_040_000],
    ]);
    const found = problems({ znodes: large.list() });
    expect(found.map(({ kind, origin }) => [kind, origin?.place?.path])).toEqual([
      ['sequenceNearEnd', '/locks'],
      ['answerNearLimit', '/list'],
    ]);
    expect(sentenceOf(found[0]!)).toBe('Sequence numbers are running out: 2,100,000,000 of 2,147,483,647');
    large.note('/list', { ...stat, numChildren: 39_000 }, null);
    large.note('/blob', stat, null);
    expect(large.list()).toHaveLength(2);
    large.note('/list', { ...stat, numChildren: 10 }, null);
    large.drop('/locks');
    expect(large.list()).toEqual([]);
  });
});

describe('the headline of a response near the limit', () => {
  const atZnode = (kind: 'value' | 'children') =>
    problems({
      znodes: [{ path: '/misc/big', kind, value: 998_400, limit: jutemaxbufferDefault, since: now }],
    })[0]!;
  const atMember = () => problems({}, [trail({ largestAnswer: 400 }, { largestAnswer: 998_400 })])[0]!;
  const { words: _words, ...storedEarlier } = atZnode('value');

  test.each([
    ['names a value', atZnode('value'), 'The value of /misc/big', '/misc/big 的数据'],
    ['names a child list', atZnode('children'), 'The child list of /misc/big', '/misc/big 的子节点列表'],
    ['names no znode if a member reported only the size', atMember(), 'A response', '某次响应的大小'],
    [
      'names the path that an earlier release stored',
      storedEarlier,
      'A response for /misc/big',
      '读取 /misc/big 的响应',
    ],
  ])('%s', (_title, problem, en, zh) => {
    expect(sentenceOf(problem)).toBe(`${en} is 975 KiB, and clients accept at most 1,024 KiB by default`);
    expect(sentenceOf(problem, chinese)).toBe(`${zh}达 975 KiB，而客户端默认最多接收 1,024 KiB`);
  });
});

test('warns of a member’s or the console’s certificate expiry relative to its lifetime', () => {
  const near = (lifeDays: number, leftDays: number, member: string | null = 'zk1') =>
    problems({
      certificates: [
        { member, validity: { from: now + (leftDays - lifeDays) * day, to: now + leftDays * day } },
      ],
    });
  expect(near(365, 30)).toEqual([]);
  expect(near(90, 19)).toEqual([]);
  expect(near(1, 0.5)).toEqual([]);
  expect(near(90, 17)).toMatchObject([{ kind: 'certificateNearEnd', tone: 'warn', member: 'zk1' }]);
  expect(near(365, 2)).toMatchObject([{ tone: 'danger', value: 2 * day }]);
  expect(sentenceOf(near(365, 2)[0]!)).toBe('The TLS certificate of zk1 expires in 2 d');
  expect(sentenceOf(near(365, -1, null)[0]!)).toBe('The console’s TLS certificate has expired');
});

test('names the quota that is closest to its limit, for znode count and for data size', () => {
  const quotas = [
    { path: '/a', used: 95, limit: 100, unit: 'znodes' as const },
    { path: '/b', used: 120, limit: 100, unit: 'znodes' as const },
    { path: '/c', used: 950_000, limit: 1_000_000, unit: 'bytes' as const },
    { path: '/d', used: 10, limit: 100, unit: 'bytes' as const },
  ];
  expect(problems({ quotas }).map(({ kind, tone, origin }) => [kind, tone, origin?.place?.path])).toEqual([
    ['quotaZnodesNearLimit', 'danger', '/b'],
    ['quotaDataNearLimit', 'warn', '/c'],
  ]);
});

test.each([
  [95, 'A quota is nearly used up: 95 of 100 znodes'],
  [100, 'A quota is used up: 100 of 100 znodes'],
  [120, 'A quota is exceeded: 120 of 100 znodes'],
])('describes a quota of 100 znodes with %i in use', (used, sentence) => {
  const [problem] = problems({ quotas: [{ path: '/a', used, limit: 100, unit: 'znodes' }] });
  expect(sentenceOf(problem!)).toContain(sentence);
});

test('names a member that recently sent a very large response, but ignores an old one', () => {
  const grew = trail({ largestAnswer: 400 }, { largestAnswer: 1_030_000 }, { largestAnswer: 1_030_000 });
  expect(problems({}, [grew])).toMatchObject([
    { kind: 'answerNearLimit', member: 'zk1', value: 1_030_000, since: now - 20_000 },
  ]);
  expect(problems({}, [trail({ largestAnswer: 1_030_000 }, { largestAnswer: 1_030_000 })])).toEqual([]);
});

test('lists only the metrics that differ greatly from their baselines', () => {
  const trails = [trail({ connections: 515, znodes: 10_000, watches: 3, dataBytes: 50_000_000 })];
  const hour = { at: now - day / 24, figures: { connections: 500, znodes: 9_900, dataBytes: 200_000_000 } };
  const before = { at: now - day, figures: { connections: 14.4, znodes: 9_000, watches: 1 } };
  expect(differences(trails, [hour, before])).toEqual([
    {
      name: 'connections',
      now: 515,
      before: [
        { at: hour.at, value: 500 },
        { at: before.at, value: 14 },
      ],
    },
    { name: 'dataBytes', now: 50_000_000, before: [{ at: hour.at, value: 200_000_000 }] },
  ]);
});
