import { expect, test } from 'vitest';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { fatalPhrase } from '@/server/node/fatal-phrase';
import { logRefusal } from '@/server/node/refusal-log';
import { RunFailure, withCredentials } from '@/server/node/server-failure';
import { BurstLog } from '@/server/runtime/burst-log';
import { createLog } from '@/server/runtime/log';
import { diskError } from '@/server/storage/errors';
import { LimitedLog } from '@/server/transport/limited-log';
import { readStore } from '@/server/transport/tls-stores';
import { handlerPhrases, leaderPhrases } from '@/server/zab/phrases';

/** How the console reads the events that `interop/log-findings` cannot provoke on both servers. */

const kindsIn = (text: string): string[] => analyseLog(text, Date.now()).messages.map(({ kind }) => kind);
const kindsOf = (message: string): string[] => kindsIn(`2027-01-03T10:00:00.000Z ERROR ${message}`);

function thrownBy(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  return expect.unreachable();
}

test.each([
  ['ENOSPC', 'diskFull'],
  ['EDQUOT', 'diskFull'],
  ['EIO', 'diskError'],
  ['ESTALE', 'diskError'],
  ['EMFILE', 'openFiles'],
  ['EACCES', 'noAccess'],
  ['EROFS', 'noAccess'],
])('a fatal %s is %s, at the start and later', (code, kind) => {
  const error = diskError('Writing', '/data/log.1', Object.assign(new Error(code), { code }));
  for (const failure of [error, new RunFailure(error.message, 1, { cause: error })])
    expect(kindsOf(`${fatalPhrase(failure)} ${failure.message}`)).toEqual([kind]);
});

test.each([
  ['ssl.keyStore.location', 'KeyManager'],
  ['ssl.quorum.trustStore.location', 'TrustManager'],
])('an unreadable %s is about credentials', (key, name) => {
  const store = { location: '/no/such/store', password: '', type: 'PEM' } as const;
  const phrase = fatalPhrase(thrownBy(() => withCredentials(() => readStore(key, store))));
  expect([phrase, kindsOf(phrase)]).toEqual([
    expect.stringContaining(`Failed to create ${name}`),
    ['credentials'],
  ]);
});

test.each([
  ['outOfMemory', fatalPhrase(thrownBy(() => new ArrayBuffer(2 ** 52)))],
  ['fatal', fatalPhrase(new TypeError('a bug'))],
  ['zxidRollover', leaderPhrases.rollover],
  ['syncTimeout', leaderPhrases.epochNotAcknowledged],
  ['syncTimeout', leaderPhrases.notSynced([3])],
  ['followerAhead', handlerPhrases.ahead],
  ['lostLearner', handlerPhrases.silent],
])('finds %s in: %s', (kind, phrase) => expect(kindsOf(phrase)).toEqual([kind]));

test.each([
  [
    'diskFull',
    'Writing the transaction log /data/log.1 failed: the disk is full; free space on it and start the server again.',
  ],
  [
    'largeRequest',
    'WARN A connection was closed: a frame of 1500000 bytes is outside 0 to 1048575. client=10.0.0.9:40000',
  ],
  [
    'slowDisk',
    'WARN Writing and syncing 1 transactions to /data took 1200 ms, above fsync.warningthresholdms of 1000',
  ],
])('finds %s in the log of an earlier release', (kind, line) => expect(kindsIn(line)).toEqual([kind]));

test('a client can neither forge a finding nor flood the log with its scheme', () => {
  const lines: string[] = [];
  const log = createLog((line) => void lines.push(line));
  const refusals = new LimitedLog(log, () => 0);
  const schemes = ['JavaScript heap out of memory', ': IOException: No space left on device'];
  for (const [host, text] of schemes.entries())
    for (let port = 1; port < 100; port += 1) {
      const client = { remoteAddress: `10.0.0.${host}`, io: { remotePort: port } };
      const refusal = { kind: 'unknownScheme', scheme: `${text} ${port}`, known: ['ip'] } as const;
      logRefusal(client, refusal, new BurstLog(log), refusals);
    }
  expect(lines.map(kindsIn)).toEqual([['loginRefused'], ['loginRefused']]);
});
