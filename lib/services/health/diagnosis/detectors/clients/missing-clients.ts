import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { hostLimitOf } from '@/lib/services/core/probes/impact/client-signs';
import { openEpisode } from '@/lib/services/core/probes/impact/episodes';
import { serviceStateOf } from '@/lib/services/core/probes/impact/service-state';
import { observed, sourceOf } from '@/lib/services/core/probes/quorum/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { withReasoning, type Hypothesis } from '../../evidence/candidates';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import type { BusiestHost } from '../../facts/impact-facts';
import { connectionLimit } from '../members/hypotheses';

/** Reports a fall in the number of connections, and a host that has all the connections it is allowed. Pure. */

type Kind = 'clientsGone' | 'hostAtLimit';

/** Long-lived clients that stay away for longer than a deployment takes are worth a warning. */
const deploymentMs = 2 * minuteMs;

const hypothesesOf = (): Hypothesis[] => [
  { cause: 'clientsStopped' },
  { cause: 'clientNetwork' },
  { cause: 'loginRequired' },
  { cause: 'wrongCredentials' },
  { cause: 'clientPort' },
  { cause: 'clientAhead', needsLog: true },
  { cause: 'throttled' },
];

function clientsGone(facts: Facts): ProblemOf<Kind>[] {
  const gone = openEpisode(facts.impact.episodes, 'vanished', null);
  if (gone === undefined || serviceStateOf(facts.availability) !== 'up') return [];
  const { from: since, to, value: before = 0, count: left = 0, sign, wereResident } = gone;
  const isLasting = sign === 'expired' || (left === 0 && to - since >= deploymentMs);
  const problem: ProblemOf<Kind> = {
    kind: 'clientsGone',
    tone: wereResident === true && isLasting ? 'warn' : 'note',
    member: null,
    since,
    value: left,
    against: before,
    isCertain: true,
    words: { why: sign === 'expired' ? sign : 'other' },
  };
  const source = sourceOf(facts.rows.find(({ reading }) => reading?.up)!.reading!);
  const seen = observed('clientsFell', null, source, to, { from: before, to: left });
  return [withReasoning(problem, [seen], hypothesesOf(), facts.logs)];
}

/** Without `conf`, a host with more connections than the default shows that the limit is another one. */
function isFull({ count }: BusiestHost, one: JudgedMember): boolean {
  const limit = hostLimitOf(one);
  return limit > 0 && count === limit && (one.row.reading?.connections ?? 0) >= limit - 1;
}

function hostAtLimit({ busiestHosts, availability }: Facts): ProblemOf<Kind>[] {
  const memberOf = ({ member }: BusiestHost) => availability.members.find(({ name }) => name === member)!;
  const full = busiestHosts.filter((one) => isFull(one, memberOf(one)));
  const affected = full.map(memberOf);
  return full.slice(0, 1).map((first) => ({
    kind: 'hostAtLimit',
    // A member that counts rejections shows when the limit begins to hurt, as `refusesClients`.
    tone: affected.every(({ row }) => typeof row.reading?.rejectedConnections === 'number') ? 'note' : 'warn',
    member: null,
    since: first.at,
    value: first.count,
    against: null,
    isCertain: true,
    words: { members: affected.map(({ name }) => name).join(', ') },
    origin: {
      place: null,
      client: { address: first.host, session: null, count: first.count, isCertain: true },
    },
    evidence: evidenceOf([
      ...full.map(({ member, host, count, at }) =>
        observed('hostConnections', member, 'cons', at, { host, count }),
      ),
      connectionLimit(memberOf(first)),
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

/** Leaves one problem for clients that are gone. A refusal that was observed is that one. */
export function withOneRefusal(problems: readonly Problem[]): readonly Problem[] {
  const gone = problems.find(({ kind }) => kind === 'clientsGone');
  if (gone === undefined) return problems;
  const isReason = ({ kind, tone }: Problem) => refusals.includes(kind) && tone !== 'note';
  const hasReason = problems.some(isReason);
  if (gone.tone === 'note' && !hasReason) return problems;
  return problems.filter((one) => !effects.includes(one.kind) && !(hasReason && one === gone));
}
