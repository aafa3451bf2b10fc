import { expect, test } from 'vitest';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { createLog } from '@/server/runtime/log';

function ours(message: string): string {
  let line = '';
  createLog((text) => (line = text)).info(message, { ms: 3 });
  return line;
}
const apaches = (message: string): string =>
  `2027-01-03 10:00:00,000 [myid:1] - INFO  [LearnerHandler-/10.0.0.2:50000:o.a.z.s.q.LearnerHandler@806] - ${message}\n`;
const kindsIn = (text: string): string[] => analyseLog(text, Date.now()).messages.map(({ kind }) => kind);

test.each([
  [
    'learnerSync',
    'Synchronizing with Learner sid: 2 maxCommittedLog=0x5 minCommittedLog=0x1 lastProcessedZxid=0x5 peerLastZxid=0x3',
  ],
  ['sentDiff', 'Sending DIFF zxid=0x5 for peer sid: 2'],
  ['sentDiff', 'Sending TRUNC zxid=0x5  for peer sid: 2'],
  ['sentDiff', 'Sending TRUNC to follower zxidToSend=0x5 for peer sid:2'],
  ['sentSnapshot', 'Sending snapshot last zxid of peer is 0x0, zxid of leader is 0x5'],
  ['diffSync', 'Getting a diff from the leader 0x5'],
  ['fullSync', 'Getting a snapshot from leader 0x5'],
  ['truncated', 'Truncating log to get in sync with the leader 0x5'],
  ['purge', 'Purge task started.'],
  ['purgedFile', 'Removing file: /data/version-2/log.1'],
  ['purgeCompleted', 'Purge task completed.'],
])('recognises %s in both formats: %s', (kind, message) => {
  expect([kindsIn(ours(message)), kindsIn(apaches(message))]).toEqual([[kind], [kind]]);
});

test('a purge that is not scheduled is not a purge', () => {
  expect(kindsIn(apaches('Purge task is not scheduled.'))).toEqual([]);
});

test('the count of missing lines is not an event of their kind', () => {
  const message =
    'Lines were left out, because the limit is 300 of a kind per minute. kind="Expiring session"';
  expect(kindsIn(ours(message))).toEqual(['linesLeftOut']);
});

test('recognises a refused client in the log of Zoodeck 0.7.0', () => {
  const line =
    '2027-01-03T10:00:00.000Z WARN A connection was closed: the client has seen a later zxid than this server. (4 more like it since the last line.) client=10.0.0.7:50000';
  expect(kindsIn(line)).toEqual(['clientAhead']);
});

test('recognises a refused client once in a line with the phrases of 0.7.0 and 0.8.0', () => {
  const message =
    'Refusing session(0x0) request for client /10.0.0.7:50000 as it has seen zxid 0x9 our last zxid is 0x1 client must try another server. A connection was closed: the client has seen a later zxid than this server.';
  expect(kindsIn(ours(message))).toEqual(['clientAhead']);
});
