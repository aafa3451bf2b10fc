import { expect, test } from 'vitest';
import { parseConfig, type ParsedConfig } from '@/server/config/parse';
import { parseProperties } from '@/lib/base/properties';

const least = 'dataDir=/data\nclientPort=2181\n';

function parse(text: string, properties: Record<string, string> = {}): ParsedConfig {
  return parseConfig({
    name: 'zoo.cfg',
    file: 'zoo.cfg',
    settings: parseProperties(text),
    properties: new Map(Object.entries(properties)),
  });
}

// Value syntax: both the forms that Java accepts and the forms that users commonly write.

test('accepts negative maxClientCnxns, purgeInterval and listen backlog, as Apache does', () => {
  const { config } = parse(
    `${least}maxClientCnxns=-1\nautopurge.purgeInterval=-1\nclientPortListenBacklog=-5\n`,
  );
  expect(config).toMatchObject({
    maxClientCnxns: -1,
    autopurgePurgeIntervalHours: -1,
    clientPortListenBacklog: -5,
  });
});

test.each([
  ['24', 24],
  ['30m', 0.5],
  ['1D', 24],
  ['1800s', 0.5],
  ['3600000ms', 1],
  ['2h', 2],
  ['0', 0],
])('autopurge.purgeInterval=%s is %d hours, as in ZooKeeper 3.10 and later', (value, hours) => {
  const { config } = parse(`${least}autopurge.purgeInterval=${value}\n`);
  expect(config.autopurgePurgeIntervalHours).toBeCloseTo(hours, 12);
});

test.each([
  ['leaderServes', 'true', {}, []],
  ['forceSync', 'true', { forceSync: true }, []],
  ['forceSync', 'no', { forceSync: false }, []],
  ['forceSync', 'false', { forceSync: true }, ['counts as yes', 'write no if you mean that']],
  ['forceSync', 'NO', { forceSync: true }, ['counts as yes', 'write no']],
  ['skipACL', 'false', { skipAcl: false }, []],
  ['skipACL', 'yes', { skipAcl: true }, []],
  ['skipACL', 'true', { skipAcl: false }, ['counts as no', 'write yes']],
  ['skipACL', 'Yes', { skipAcl: false }, ['counts as no', 'write yes']],
  ['digest.enabled', 'no', { digestEnabled: false }, []],
  ['digest.enabled', 'yes', { digestEnabled: false }, ['counts as false', 'write true']],
  ['enforceQuota', 'True', { enforceQuota: true }, []],
  ['audit.enable', 'yes', { audit: null }, ['counts as false', 'write true']],
])('interprets %s=%s as Apache’s server does', (key, value, expected, reported) => {
  const { config, warnings } = parse(`${least}${key}=${value}\n`);
  expect(config).toMatchObject(expected);
  expect(warnings).toHaveLength(reported.length === 0 ? 0 : 1);
  for (const words of reported) expect(warnings[0]).toContain(words);
});

test.each([
  ['fsync.warningthresholdms=1s', { fsyncWarningThresholdMs: 1_000 }],
  ['nio.sessionlessCnxnTimeout=30S', { sessionlessTimeoutMs: 30_000 }],
  ['nio.sessionlessCnxnTimeout=500ms', { sessionlessTimeoutMs: 500 }],
  ['admin.enableServer=true\nadmin.idleTimeout=30m', { adminServer: { idleTimeoutMs: 1_800_000 } }],
  ['snapCount=0x186A0', { snapCount: 100_000 }],
  ['snapCount=+5', { snapCount: 5 }],
  ['maxCnxns=#1f', { maxCnxns: 31 }],
  ['maxCnxns=', { maxCnxns: 0 }],
  ['digest.enabled=', { digestEnabled: false }],
  ['skipACL=', { skipAcl: false }],
  ['connection_throttle_drop_increase=2e-2', { throttle: { sessions: { dropIncrease: 0.02 } } }],
])('parses %s as intended', (line, expected) => {
  const { config, warnings } = parse(`${least}${line}\n`);
  expect(config).toMatchObject(expected);
  expect(warnings).toEqual(line === 'digest.enabled=' ? [expect.stringContaining('counts as false')] : []);
});

test('a leading 0 means octal (with a warning) for system properties but not for zoo.cfg keys', () => {
  const { config, warnings } = parse(`${least}tickTime=02000\nmaxCnxns=0100\n`);
  expect(config).toMatchObject({ tickTimeMs: 2000, maxCnxns: 64 });
  expect(warnings).toEqual([
    "maxCnxns=0100 counts as 64, as with Apache's server: a 0 in front makes it octal.",
  ]);
});
