import type { ServerId } from '@/server/quorum/contract';

/** What Apache's leaders and learners log for the same events. Operators and their alerts search for these words. */

const shutdown = 'Shutdown called. For the reason';
const sids = (serverIds: Iterable<ServerId>): string =>
  `only synced with sids: [ [${[...serverIds].sort((a, b) => a - b).join(', ')}] ].`;

export const leaderPhrases = {
  noEpoch: 'Unexpected exception: InterruptedException: Timeout while waiting for epoch from quorum.',
  epochNotAcknowledged:
    'Unexpected exception: InterruptedException: Timeout while waiting for epoch to be acked by quorum.',
  notSynced: (synced: Iterable<ServerId>): string =>
    `${shutdown} Waiting for a quorum of followers, ${sids(synced)}`,
  quorumLost: (left: Iterable<ServerId>): string =>
    `${shutdown} Not sufficient followers synced, ${sids(left)}`,
  rollover: `${shutdown} zxid lower 32 bits have rolled over, forcing re-election.`,
} as const;

const inHandler = (exception: string): string => `Unexpected exception in LearnerHandler: ${exception}.`;

export const handlerPhrases = {
  ahead: inHandler('IOException: Follower is ahead of the leader'),
  silent: inHandler('SocketTimeoutException: Read timed out'),
  unacknowledged: 'Closing connection to peer due to transaction timeout.',
  goodbye: (remote: string): string => `******* GOODBYE /${remote} ********`,
  malformed(reason: string): string | undefined {
    const exception = lengthException(reason);
    return exception === undefined ? undefined : inHandler(exception);
  },
} as const;

/** Returns undefined unless the error of `PacketReader` is about a packet's size. */
export function lengthException(reason: string): string | undefined {
  const length = /^data of (\d+) bytes exceeds/.exec(reason)?.[1];
  return length === undefined ? undefined : `IOException: Unreasonable length = ${length}`;
}

export const epochException = (offered: number, accepted: number): string =>
  `IOException: Leaders epoch, ${offered} is less than accepted epoch, ${accepted}`;
