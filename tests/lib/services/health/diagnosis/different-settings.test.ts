import { expect, test } from 'vitest';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { driftRows } from '@/lib/services/ensemble/members/drift';
import { factsFromConf } from '@/lib/services/ensemble/members/member-facts';
import { isDue, lastingRows, type SettingsRound } from '@/lib/services/ensemble/members/settings-monitor';
import { advanceMemberRow, firstRow, type MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { factsWith } from '../../../../support/facts';

/** Settings that must be equal on all members, as `conf` reports them. */

const now = 1_000_000;
const names = ['zk1', 'zk2', 'zk3'];
const servers = ['server.1=zk1:2888:3888:participant', 'server.2=zk2:2888:3888:participant'];
const conf = (tickTime: number, more: readonly string[] = [], lines = servers) =>
  ['clientPort=2181', `tickTime=${tickTime}`, ...more, 'membership: ', ...lines, 'version=0'].join('\n');

const reading = (at: number, more: Partial<ProbeReading> = {}): ProbeReading => ({
  ...nothingMeasured,
  at,
  up: true,
  role: 'follower',
  source: 'mntr',
  probeMs: 2,
  fault: null,
  blindSpots: [],
  ...more,
});

/** Null is a member that does not report its settings. */
const rowsOf = (texts: readonly (string | null)[]) =>
  driftRows(texts.map((text) => ({ version: null, facts: text === null ? null : factsFromConf(text) })));

function reported(texts: readonly (string | null)[], startedAt: readonly (number | null)[] = []) {
  const trails = names.map((name, index) => {
    const started = startedAt[index] ?? null;
    const before =
      started === null ? [] : [reading(started - 5_000, { up: false, role: 'down', silence: 'refused' })];
    return { name, readings: [...before, reading(started ?? now - 5_000), reading(now)] };
  });
  const settings = { members: names, rows: rowsOf(texts), since: now - 9_000 };
  return diagnose(factsWith({ now, trails, settings })).map(({ kind, member, words }) => {
    const { what, own, others, rest, setting } = words!;
    return [kind, member, what, setting, own, others, rest];
  });
}

test('names the member that differs and the most important differing setting', () => {
  const three = [conf(2000, ['initLimit=10']), conf(500, ['initLimit=2']), conf(2000, ['initLimit=10'])];
  expect(reported(three)).toEqual([
    ['settingsDiffer', 'zk2', 'value', 'tickTime', '500', '2000', 'initLimit'],
  ]);
  expect(reported([conf(2000), conf(500), null])).toEqual([
    ['settingsDiffer', null, 'all', 'tickTime', 'zk1 2000, zk2 500', '', ''],
  ]);
});

test('reports a missing server line or a different role, but not another name for a host', () => {
  const line = (...lines: string[]) => conf(2000, [], lines);
  expect(reported([conf(2000), conf(2000), line(servers[0]!)])).toMatchObject([
    ['settingsDiffer', 'zk3', 'line', 'server.2', '', 'participant', ''],
  ]);
  const observer = line(servers[0]!, 'server.2=zk2:2888:3888:observer');
  expect(reported([observer, conf(2000), conf(2000)])).toEqual([
    ['settingsDiffer', 'zk1', 'line', 'server.2', 'observer', 'participant', ''],
  ]);
  expect(
    reported([line('server.1=0.0.0.0:2888:3888:participant', servers[1]!), conf(2000), conf(2000)]),
  ).toEqual([]);
});

test('reports nothing during a rolling settings change or if too few members report', () => {
  const mixed = [conf(3000), conf(2000), conf(2000)];
  expect(reported(mixed, [now - 60_000])).toEqual([]);
  expect(reported(mixed, [now - 130_000])).toHaveLength(1);
  expect(reported([null, conf(2000), null])).toEqual([]);
});

test('reads settings from a new or restarted member, every ten minutes, and to confirm a difference', () => {
  const serving = names.map((name): MemberRow => advanceMemberRow(firstRow(name, 0), reading(now)).row);
  const round = (at: number, texts: readonly string[], asked = names): SettingsRound => ({
    at,
    asked: new Set(asked),
    rows: rowsOf(texts),
  });
  const same = [conf(2000), conf(2000), conf(2000)];
  expect(isDue(undefined, undefined, serving, now)).toBe(true);
  expect(isDue(undefined, round(now - 20_000, same), serving, now)).toBe(false);
  expect(isDue(undefined, round(now - 600_000, same), serving, now)).toBe(true);
  expect(isDue(undefined, round(now - 20_000, same, ['zk1', 'zk2']), serving, now)).toBe(true);
  expect(isDue(undefined, round(now - 5_000, same, ['zk1', 'zk2']), serving, now)).toBe(false);
  const started = serving.map((row) => ({ ...row, starts: [now - 15_000] }));
  expect(isDue(undefined, round(now - 20_000, same), started, now)).toBe(true);
  const other = round(now - 20_000, [conf(500), conf(2000), conf(2000)]);
  expect(isDue(round(now - 40_000, same), other, serving, now)).toBe(true);
  expect(lastingRows(round(now - 40_000, same), other)).toEqual([]);
  expect(isDue(other, other, serving, now)).toBe(false);
  expect(lastingRows(other, other)).toMatchObject([{ name: 'tickTime' }]);
});
