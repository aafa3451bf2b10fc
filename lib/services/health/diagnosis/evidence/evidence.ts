import type { ClusterPermissions } from '@/lib/access/roles';
import type { Evidence, Reasoning } from '@/lib/api/evidence';
import { localizeKey } from '@/lib/i18n/localize';
import type { Observation, ObservationKind } from '@/lib/services/core/probes/quorum/observations';
import type { Availability } from '@/lib/services/core/probes/quorum/quorum';

/** Turns observations into the evidence that the API returns, and filters it by the viewer's permissions. Pure. */

/** A zxid reveals when others write. A log may contain any path, address or user name. */
const needs: Readonly<Partial<Record<ObservationKind, Evidence['needs']>>> = {
  zxidAdvanced: 'read',
  zxidStill: 'read',
  zxidBack: 'read',
  differsAtZxid: 'read',
  logLine: 'members',
  sessionsEnded: 'clients',
  sameSession: 'clients',
  hostConnections: 'clients',
};

export function evidenceOf(observations: readonly (Observation | null | undefined)[]): Evidence[] {
  return [...new Set(observations)].flatMap((one): Evidence[] => {
    if (one === null || one === undefined) return [];
    const text = localizeKey(`evidence.seen.${one.kind}`, { ...one.values, member: one.member ?? '' });
    return [{ ...one, text, ...(needs[one.kind] !== undefined && { needs: needs[one.kind] }) }];
  });
}

/** Returns all that the first line of the Overview follows from. */
export const verdictEvidence = ({ members, evidence }: Availability): Evidence[] =>
  evidenceOf([
    ...members.flatMap(({ contact, session, reportedId }) => [contact, session, reportedId]),
    ...evidence,
  ]);

export function reasoningWithin<Of extends Reasoning>(statement: Of, reach: ClusterPermissions): Of {
  const { evidence, candidates } = statement;
  if (evidence === undefined && candidates === undefined) return statement;
  const seen = (all: readonly Evidence[]) =>
    all.filter((one) => one.needs === undefined || reach.hasAll(one.needs));
  return {
    ...statement,
    evidence: evidence && seen(evidence),
    candidates: candidates?.map((one) => ({
      ...one,
      supporting: seen(one.supporting),
      excluding: seen(one.excluding),
    })),
  };
}
