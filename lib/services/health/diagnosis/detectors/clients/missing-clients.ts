import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { hostLimitOf } from '@/lib/services/core/probes/harm/client-signs';
import { type Episode, openEpisode } from '@/lib/services/core/probes/harm/episodes';
import { serviceStateOf } from '@/lib/services/core/probes/harm/service-state';
import { observed, sourceOf } from '@/lib/services/core/probes/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum';
import { withReasoning, type Hypothesis } from '../../evidence/candidates';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import type { BusiestHost } from '../../facts/harm-facts';
import { connectionLimit } from '../members/hypotheses';

/** Reports clients that may be shut out, although the console's own session works. Pure. */

type Kind = 'clientsGone' | 'hostAtLimit';

function hypothesesOf({ sign, from, to }: Episode, { rows }: Facts): Hypothesis[] {
  const isTrying = sign === 'refused' || sign === 'retrying';
  const tries = isTrying ? [observed('clientsTry', null, sign === 'refused' ? 'mntr' : 'srvr', to, {})] : [];
  // New settings need a restart, which may be seen a little before the clients are missed.
  const starts = rows.flatMap(({ name, starts: all }) =>
    all
      .filter((at) => at >= from - 60_000)
      .slice(-1)
      .map((at) => observed('started', name, 'console', at, {})),
  );
  return [
    { cause: 'clientsStopped', isUnlikely: sign !== undefined, excluding: sign === 'refused' ? tries : [] },
    { cause: 'clientNetwork' },
    { cause: 'loginRequired', supporting: [...tries, ...starts] },
    { cause: 'wrongCredentials', supporting: tries },
    { cause: 'clientPort', supporting: isTrying ? [] : starts },
    { cause: 'clientAhead', needsLog: true },
    { cause: 'throttled' },
  ];
}

function clientsGone(facts: Facts): ProblemOf<Kind>[] {
  const gone = openEpisode(facts.harm.episodes, 'vanished', null);
  if (gone === undefined || serviceStateOf(facts.availability) !== 'up') return [];
  const { from: since, to, value: before = 0, count: left = 0, sign } = gone;
  const problem: ProblemOf<Kind> = {
    kind: 'clientsGone',
    // Clients that do not try again may have been stopped on purpose.
    tone: sign === 'refused' ? 'danger' : sign === undefined ? 'note' : 'warn',
    member: null,
    since,
    value: left,
    against: before,
    isCertain: sign !== 'retrying',
    words: { why: sign ?? 'other' },
  };
  const source = sourceOf(facts.rows.find(({ reading }) => reading?.up)!.reading!);
  const seen = observed('clientsFell', null, source, to, { from: before, to: left });
  return [withReasoning(problem, [seen], hypothesesOf(gone, facts), facts.logs)];
}

/** Without `conf`, a host with more connections than the default shows that the limit is another one. */
function isFull({ count }: BusiestHost, one: JudgedMember): boolean {
  const limit = hostLimitOf(one);
  return limit > 0 && count === limit && (one.row.reading?.connections ?? 0) >= limit - 1;
}

function hostAtLimit({ harm, busiestHosts, availability }: Facts): ProblemOf<Kind>[] {
  const { members } = availability;
  const leak = openEpisode(harm.episodes, 'hostLimit', null);
  const memberOf = ({ member }: BusiestHost) => members.find(({ name }) => name === member)!;
  const full = busiestHosts.filter((one) => isFull(one, memberOf(one)));
  const isRefuted =
    leak === undefined || busiestHosts.some(({ at }) => at >= leak.to - 60_000 && at > leak.from);
  if (full.length === 0 && isRefuted) return [];
  const affected =
    full.length > 0 ? full.map(memberOf) : members.filter(({ presence }) => presence === 'serving');
  const [first] = full;
  return affected.slice(0, 1).map((one) => ({
    kind: 'hostAtLimit',
    // A member that counts rejections shows when the limit begins to hurt, as `refusesClients`.
    tone: affected.every(({ row }) => typeof row.reading?.rejectedConnections === 'number') ? 'note' : 'warn',
    member: null,
    since: leak?.from ?? first!.at,
    value: hostLimitOf(one),
    against: null,
    isCertain: first !== undefined,
    words: { members: affected.map(({ name }) => name).join(', ') },
    ...(first && {
      origin: {
        place: null,
        client: { address: first.host, session: null, count: first.count, isCertain: true },
      },
    }),
    evidence: evidenceOf([
      ...full.map(({ member, host, count, at }) =>
        observed('hostConnections', member, 'cons', at, { host, count }),
      ),
      connectionLimit(one),
    ]),
  }));
}

export const missingClients: ProblemDetector<Kind> = (facts) => [
  ...clientsGone(facts),
  ...hostAtLimit(facts),
];

const refusals: readonly ProblemKind[] = ['clientsAhead', 'refusesClients', 'refusedLogins'];

/** Sessions that are refused after they were opened look short-lived, or expire. */
const effects: readonly ProblemKind[] = ['expiringSessions', 'passingSessions'];

/** Leaves one problem for clients that are shut out. A refusal with a known reason is that one, and gets their severity. */
export function withOneRefusal(problems: readonly Problem[]): readonly Problem[] {
  const gone = problems.find(({ kind }) => kind === 'clientsGone');
  if (gone === undefined) return problems;
  const causes = gone.tone === 'note' ? problems : problems.filter(({ kind }) => !effects.includes(kind));
  const isReason = ({ kind, tone }: Problem) => refusals.includes(kind) && tone !== 'note';
  if (!causes.some(isReason)) return causes;
  return causes
    .filter((one) => one !== gone)
    .map((one) => (isReason(one) && gone.tone === 'danger' ? { ...one, tone: 'danger' } : one));
}
