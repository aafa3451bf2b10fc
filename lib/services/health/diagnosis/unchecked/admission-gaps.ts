import 'server-only';
import { localize } from '@/lib/i18n/localize';
import { isLogCurrent, readLogsFor } from '@/lib/services/ensemble/logs/member-logs';
import { ownSessionsOf } from '../facts/probe-facts';
import { answering, loginGap, metricGap, trendGap } from './member-gaps';
import type { ReadingGap } from './reading-gap';

/** The gaps in what shows that the members accept clients. */

/** Refusals are found in a counter or in the log. A counter does not show the end of those that only the log had. */
const counterOrLogGap =
  (counterGap: ReadingGap): ReadingGap =>
  (cluster, problem, now) => {
    const { seenIn, members } = problem.lastWords();
    if (seenIn !== 'log') return counterGap(cluster, problem, now);
    const unread = answering(cluster, problem.member).filter(
      ({ name }) => (members?.split(', ').includes(name) ?? true) && !isLogCurrent(cluster, name, now),
    );
    for (const { name } of unread) readLogsFor(cluster, name);
    return unread.length > 0 ? localize('whyUnchecked.log') : null;
  };

export const rejectionsGap = counterOrLogGap(trendGap('rejectedConnections'));

export const failedLoginsGap = counterOrLogGap(trendGap('failedLogins'));

const unansweredGap = counterOrLogGap(metricGap('packetsReceived'));

/** While the console waits for a session, the refusals are not counted, because they may be its own. */
export const refusedSessionsGap: ReadingGap = (cluster, problem, now) => {
  const { state } = ownSessionsOf(cluster).main;
  const isCounted = ['connected', 'readOnly', 'idle', 'authFailed'].includes(state);
  return isCounted ? unansweredGap(cluster, problem, now) : localize('whyUnchecked.session');
};

/** The latency probe tries each member. Without it, there is only the console's main session. */
export const memberSessionGap: ReadingGap = (cluster, problem, now) => {
  const probe = ownSessionsOf(cluster).probes.find(({ member }) => member === problem.member);
  if (probe === undefined || probe.isOpen) return null;
  return probe.failed === null ? loginGap(cluster, problem, now) : localize('whyUnchecked.session');
};
