import { parseArgs } from 'node:util';
import { parseConnectionString } from '@/lib/base/connection-string';
import { errors, out, print } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { replaceMembers, type DoneMember } from './rolling/replace-members';

const usage = `Usage: zkRolling --connect host:port,host:port,… [--exec COMMAND] [--wait SECONDS] [--grace SECONDS] [--json]

Replaces the members of an ensemble one at a time: observers, then followers, then the leader.

  --connect  all members, including observers
  --exec     a command that stops one member and starts its replacement. It gets ZK_MEMBER=host:port and ZK_ROLE in
             its environment. Without it, zkRolling names each member and waits until you have replaced it.
  --wait     how long one member may take (default 600)
  --grace    how long a member may still go down after its command has ended (default 20). A member that keeps
             running is then accepted if it is healthy, and reported as not restarted.
  --json     prints the result as JSON. Progress and the command's output then go to standard error.

Members must allow srvr. The exit code is 1 if a health check fails, or if no member was restarted.
See docs/server/migration.md.`;

function secondsOf(flag: string, text: string): number {
  const seconds = Number(text);
  if (Number.isInteger(seconds) && seconds >= 1) return seconds;
  throw new Error(`${flag} must be a whole number of seconds, at least 1, but is "${text}".\n\n${usage}`);
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      connect: { type: 'string' },
      exec: { type: 'string' },
      wait: { type: 'string', default: '600' },
      grace: { type: 'string', default: '20' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return print(usage);
  if (values.connect === undefined) throw new Error(usage);
  if (values.exec?.trim() === '')
    throw new Error('--exec is empty. Give a command, or leave the option out.');
  const waitSeconds = secondsOf('--wait', values.wait);
  const graceSeconds = secondsOf('--grace', values.grace);
  const connection = parseConnectionString(values.connect);
  if (typeof connection === 'string') throw new Error(`--connect: ${connection}.`);
  if (connection.members.length < 3)
    throw new Error('Name all members: an ensemble of fewer than three loses its quorum when one stops.');
  const members: DoneMember[] = [];
  const printResult = (error: string | null): void => {
    if (values.json) print(JSON.stringify({ ok: error === null, members, error }));
  };
  try {
    await replaceMembers(connection.members, {
      command: values.exec,
      waitSeconds,
      graceSeconds,
      output: values.json ? errors : out,
      onDone: (member) => void members.push(member),
    });
  } catch (error) {
    printResult(messageOf(error));
    throw error;
  }
  printResult(null);
}

void runMain(main);
