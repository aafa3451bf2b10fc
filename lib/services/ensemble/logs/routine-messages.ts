import type { KnownMessage } from './known-message';

/** What a healthy member logs too. These lines explain a time of trouble, or show a loop by their number. */
export const routineMessages: readonly KnownMessage[] = [
  { kind: 'fullSync', tone: 'note', suggests: 'slowSync', message: /^Getting a snapshot from leader/ },
  { kind: 'diffSync', tone: 'note', message: /^Getting a diff from the leader/ },
  { kind: 'truncated', tone: 'note', message: /^Truncating log to get in sync with the leader/ },
  {
    kind: 'learnerSync',
    tone: 'note',
    whileServing: true,
    message: /^Synchronizing with (Learner|Follower) sid: /,
  },
  {
    kind: 'sentDiff',
    tone: 'note',
    whileServing: true,
    message: /^Sending (DIFF|TRUNC)( zxid=| to follower |$)/,
  },
  { kind: 'sentSnapshot', tone: 'note', whileServing: true, message: /^Sending snapshot last zxid of peer / },
  { kind: 'purge', tone: 'note', whileServing: true, message: /^Purge task started\./ },
  { kind: 'purgedFile', tone: 'note', whileServing: true, message: /^Removing file: / },
  { kind: 'purgeCompleted', tone: 'note', whileServing: true, message: /^Purge task completed\./ },
  { kind: 'linesLeftOut', tone: 'note', whileServing: true, message: /^Lines were left out, because / },
];
