import type {
  CheckedMember,
  ConnectionStep,
  ConnectionTestResponse,
  MemberTest,
} from '@/lib/api/managed-clusters';
import { groupBy } from '@/lib/base/group-by';

/** Without `mntr` and `conf` the console shows less about a member, but it can use the cluster. */
const isOptional = ({ step }: ConnectionStep): boolean => step === 'mntr' || step === 'conf';

export const isUsable = ({ steps }: MemberTest): boolean =>
  steps.every((step) => step.status !== 'failed' || isOptional(step));

const warnsAt = ({ members }: ConnectionTestResponse, name: ConnectionStep['step']): boolean =>
  members.some(({ steps }) =>
    steps.some(({ step, status, isAdvisory }) => step === name && status === 'warning' && !isAdvisory),
  );

const isFailedLogin = ({ step, status }: ConnectionStep): boolean => step === 'login' && status === 'failed';

/** Returns the worst finding, as a key below `settings.test.summary`. */
export function summaryOf(result: ConnectionTestResponse) {
  const usable = result.members.filter(isUsable).length;
  if (usable === 0) return result.members.some(({ steps }) => steps.some(isFailedLogin)) ? 'denied' : 'none';
  if (usable < result.members.length) return 'some';
  if (result.warnings.length > 0 && result.isOnlyAddress !== true) return 'mismatch';
  if (warnsAt(result, 'session')) return 'chroot';
  // ZooKeeper accepts any digest password, so a wrong one shows only as a warning.
  return warnsAt(result, 'login') ? 'login' : 'all';
}

/** Whether the user should see this result before the cluster is saved. */
export const needsAttention = (result: ConnectionTestResponse): boolean =>
  result.hostKey !== null || summaryOf(result) !== 'all';

export interface ConnectionFinding {
  /** They have the same status and fix. */
  readonly steps: readonly ConnectionStep[];
  readonly members: readonly string[];
}

/** Lists the failures and then the warnings. Steps with the same fix share one entry, and so do members with the same finding. */
export function connectionFindingsOf({ members }: ConnectionTestResponse): ConnectionFinding[] {
  const findings = new Map<string, ConnectionFinding>();
  for (const status of ['failed', 'warning'] as const)
    for (const { member, steps: all } of members) {
      const found = all.filter((one) => one.status === status);
      for (const steps of groupBy(found, ({ step, fix }) => fix ?? step).values()) {
        const key = JSON.stringify([status, steps.map(({ step, message, fix }) => [step, message, fix])]);
        findings.set(key, { steps, members: [...(findings.get(key)?.members ?? []), member] });
      }
    }
  return [...findings.values()];
}

/** Returns the finding that explains best why the result needs attention. Advice on four-letter words never does. */
export function causeOf(result: ConnectionTestResponse): ConnectionFinding | undefined {
  const findings = connectionFindingsOf(result);
  return (
    findings.find(({ steps }) => steps.some(isFailedLogin)) ??
    findings.find(({ steps }) => steps.some((step) => !isOptional(step) && !step.isAdvisory))
  );
}

/** Whether no member accepted the credentials, or one has doubts. A member that is down does not count. */
export const doubtsLogin = (result: ConnectionTestResponse): boolean =>
  !result.members.some(isUsable) || warnsAt(result, 'login');

export const canBeAdded = ({ state }: CheckedMember): boolean =>
  state !== 'notAllowed' && state !== 'foreign' && state !== 'unknown';

/** A guess counts only if the server there has confirmed it. */
export const isRecommended = ({ state, isGuessed }: CheckedMember): boolean =>
  state === 'confirmed' || (state === 'unconfirmed' && !isGuessed);
