import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { parseMntr, parseSrvr } from '@/lib/services/core/command-output/state';
import { fromMonitor, fromSrvr } from '@/lib/services/core/probes/readings/reading';

const version = '3.8.0-zoodeck-0.1.0, built on 2026-01-01 00:00 UTC';
const answerChars = 100_000;

test.each([
  ['mntr', () => fromMonitor(parseMntr(`zk_version\t${version}\nzk_x\t${'x'.repeat(answerChars)}\n`))],
  [
    'srvr',
    () =>
      fromSrvr(
        parseSrvr(`Zookeeper version: ${version}\nZxid: 0x1234567890abcdef\n${'x'.repeat(answerChars)}`),
      ),
  ],
])('a stored reading does not retain the %s response in memory', (_, read) => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc');
  read();
  collect();
  const before = process.memoryUsage().heapUsed;
  const kept = Array.from({ length: 300 }, read);
  collect();
  const grown = process.memoryUsage().heapUsed - before;
  expect(kept.at(-1)?.version).toBe('3.8.0-zoodeck-0.1.0');
  expect(grown).toBeLessThan((kept.length * answerChars) / 10);
});
