import { setTimeout as delay } from 'node:timers/promises';
import { memberName, type Member } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import type { LineOutput } from '@/lib/command/output';
import { openStep, type OpenStep, type Plan } from '@/lib/services/ensemble/restarts/plan';
import { serves, whyImpossible } from '@/lib/services/ensemble/restarts/readiness';
import { reason, type Reason } from '@/lib/services/ensemble/restarts/reasons';
import {
  newSteps,
  RollingRestart,
  type RestartOutcome,
  type RollingPorts,
} from '@/lib/services/ensemble/restarts/rolling';
import { anyVersion } from '@/lib/services/ensemble/restarts/verify-member';
import { readEnsemble, readSettings } from './ensemble-reader';
import { runMemberCommand } from './member-command';

/** Runs the console's restart engine from the command line. Members may come back with another version and other settings. */

export interface ReplaceOptions {
  /** Without a command, the user replaces each member. */
  readonly command: string | undefined;
  readonly waitSeconds: number;
  /** How long a member may still go down after its command has ended. */
  readonly graceSeconds: number;
  /** Where the progress and the command's standard output go. */
  readonly output: LineOutput;
  readonly onDone: (member: DoneMember) => void;
}

/** A member that has passed the health checks after its turn. */
export interface DoneMember {
  readonly member: string;
  readonly role: string;
  readonly version: string | null;
  readonly restarted: boolean;
}

const pollMs = 500;
const explainEveryMs = 10_000;

/** The advice that comes with most reasons refers to the console's pages, so only the cause is printed. */
const stopped = (why: Reason | null, suffix = ''): Error =>
  new Error(`${why?.is.en ?? 'The members are not ready'}${suffix}. No further member was replaced.`);

function lateRestartHint(why: Reason | null, unrestarted: readonly string[]): string {
  const isOutOfTurn = why?.cause === 'otherDown' || why?.cause === 'otherRestarted';
  return isOutOfTurn && unrestarted.length > 0 ? '. If the command restarts members late, raise --grace' : '';
}

async function runCommand(
  command: string,
  { member, role }: OpenStep,
  output: LineOutput,
): Promise<RestartOutcome> {
  const why = await runMemberCommand(command, { ZK_MEMBER: member, ZK_ROLE: role }, output);
  return { output: '', fault: why === null ? null : reason('commandFailed', { member, why }) };
}

/** Opening and closing a session are transactions that change no znode. */
async function openSession(members: readonly Member[]): Promise<void> {
  const client = new ZooKeeperClient({ connection: { members, chroot: '' }, sessionTimeoutMs: 10_000 });
  client.connect();
  await client.sync('/').catch(() => undefined);
  await client.close();
}

/** Throws if a health check fails, if one member takes longer than `waitSeconds`, or if none was restarted. */
export async function replaceMembers(
  members: readonly Member[],
  { command, waitSeconds, graceSeconds, output, onDone }: ReplaceOptions,
): Promise<void> {
  const print = (line: string): void => output.line(line);
  let last = await readEnsemble(members);
  const isStandalone = last.members.some(({ role }) => role === 'standalone');
  const refusal = isStandalone ? reason('standalone') : whyImpossible(last);
  if (refusal !== null) throw stopped(refusal);
  const plan: Plan = {
    id: '',
    by: null,
    startedAt: last.now,
    way: command === undefined ? 'person' : 'console',
    options: { version: anyVersion, newSettings: true, returnSeconds: waitSeconds },
    state: 'running',
    isClosed: false,
    endedAt: null,
    steps: newSteps(last),
    reason: null,
  };
  let waitingSince = last.now;
  let graceEndsAt = 0;
  let explainedAt = 0;
  const unrestarted: string[] = [];
  const ports: RollingPorts = {
    async snapshot() {
      const step = openStep(plan);
      const isUntouched = step?.attempt.isRestarted === false && serves(last.readings.get(step.member));
      if (isUntouched && last.now < graceEndsAt) waitingSince = last.now;
      if (last.now - waitingSince > waitSeconds * 1_000)
        throw stopped(plan.reason, ` (waited ${waitSeconds} s)`);
      const cause = plan.reason?.cause === 'person' ? undefined : plan.reason?.is.en;
      if (cause !== undefined && last.now - Math.max(waitingSince, explainedAt) > explainEveryMs) {
        explainedAt = last.now;
        print(`  Waiting: ${cause}.`);
      }
      await delay(pollMs);
      return (last = await readEnsemble(members));
    },
    settings: (name) => readSettings(members.find((member) => memberName(member) === name)!),
    forbidden: () => null,
    note: () => 0,
    async restart(member) {
      const step = openStep(plan)!;
      waitingSince = last.now;
      graceEndsAt = 0;
      if (command === undefined) {
        print(`Replace ${member} (${step.role}) now: stop it, then start what takes its place.`);
        return { output: '', fault: null };
      }
      print(`Replacing ${member} (${step.role}) …`);
      const outcome = await runCommand(command, step, output);
      graceEndsAt = Date.now() + graceSeconds * 1_000;
      return { ...outcome, graceEndsAt };
    },
    transact: () => void openSession(members),
    settle({ member, attempt }, failure) {
      const { role, version } = last.readings.get(member)!;
      waitingSince = last.now;
      if (failure !== null) return;
      // With only srvr, a quick restart between two readings can leave no other trace than the version.
      const restarted = attempt.isRestarted || version !== attempt.version;
      if (!restarted) unrestarted.push(member);
      const subject = restarted ? member : `${member} was not restarted within ${graceSeconds} s. It`;
      print(`  ${subject} serves as ${role}, version ${version ?? 'unknown'}, level with the leader.`);
      onDone({ member, role, version, restarted });
    },
    save: () => undefined,
  };
  await new RollingRestart(plan, last, 0, ports).run();
  if (plan.state !== 'done') throw stopped(plan.reason, lateRestartHint(plan.reason, unrestarted));
  if (unrestarted.length === plan.steps.length)
    throw new Error(
      `No member was seen to restart within ${graceSeconds} s of its command. Check --exec and --grace.`,
    );
  if (unrestarted.length === 0) print('All members were replaced, and serve.');
  else print(`All members serve. These were not restarted: ${unrestarted.join(', ')}.`);
}
