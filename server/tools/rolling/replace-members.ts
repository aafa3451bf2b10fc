import { spawn } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { memberName, type Member } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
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

/** Runs the console's restart engine from the command line. Members may come back with another version and other settings. */

export interface ReplaceOptions {
  /** Without a command, the user replaces each member. */
  readonly command: string | undefined;
  readonly waitSeconds: number;
  /** How long a member may still go down after its command has ended. */
  readonly graceSeconds: number;
  /** Where the command's standard output goes. */
  readonly output: NodeJS.WriteStream;
  readonly print: (line: string) => void;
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

/** The advice that comes with most reasons refers to the console's pages, so only the cause is printed. */
const stopped = (why: Reason | null, suffix = ''): Error =>
  new Error(`${why?.is.en ?? 'The members are not ready'}${suffix}. No further member was replaced.`);

function lateRestartHint(why: Reason | null, unrestarted: readonly string[]): string {
  const isOutOfTurn = why?.cause === 'otherDown' || why?.cause === 'otherRestarted';
  return isOutOfTurn && unrestarted.length > 0 ? '. If the command restarts members late, raise --grace' : '';
}

function runCommand(
  command: string,
  { member, role }: OpenStep,
  output: NodeJS.WriteStream,
): Promise<RestartOutcome> {
  const env = { ...process.env, ZK_MEMBER: member, ZK_ROLE: role };
  const child = spawn(command, { shell: true, stdio: ['inherit', output, 'inherit'], env });
  const failed = (why: string): RestartOutcome => ({
    output: '',
    fault: reason('commandFailed', { member, why }),
  });
  return new Promise((resolve) => {
    child.once('error', (error) => resolve(failed(error.message)));
    child.once('exit', (code, signal) =>
      resolve(code === 0 ? { output: '', fault: null } : failed(`the command ended with ${code ?? signal}`)),
    );
  });
}

/** Opening and closing a session are transactions that change no znode. */
async function openSession(members: readonly Member[]): Promise<void> {
  const client = new ZooKeeperClient({ connection: { members, chroot: '' }, sessionTimeoutMs: 10_000 });
  client.connect();
  await client.sync('/').catch(() => undefined);
  await client.close();
}

/** Throws if a health check fails, or if one member takes longer than `waitSeconds`. */
export async function replaceMembers(
  members: readonly Member[],
  { command, waitSeconds, graceSeconds, output, print, onDone }: ReplaceOptions,
): Promise<void> {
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
  const unrestarted: string[] = [];
  const ports: RollingPorts = {
    async snapshot() {
      const step = openStep(plan);
      const isUntouched = step?.attempt.isRestarted === false && serves(last.readings.get(step.member));
      if (isUntouched && last.now < graceEndsAt) waitingSince = last.now;
      if (last.now - waitingSince > waitSeconds * 1_000)
        throw stopped(plan.reason, ` (waited ${waitSeconds} s)`);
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
  if (unrestarted.length === 0) print('All members were replaced, and serve.');
  else print(`All members serve. These were not restarted: ${unrestarted.join(', ')}.`);
}
