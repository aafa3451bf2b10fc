import { parseArgs } from 'node:util';
import { parseConnectionString } from '@/lib/base/connection-string';
import { replaceMembers } from './rolling/replace-members';

const usage = `Usage: zkRolling --connect host:port,host:port,… [--exec COMMAND] [--wait SECONDS]

Replaces the members of an ensemble one at a time: observers, then followers, then the leader.

  --connect  all members, including observers
  --exec     a command that stops one member and starts its replacement. It gets ZK_MEMBER=host:port and ZK_ROLE in
             its environment. Without it, zkRolling names each member and waits until you have replaced it.
  --wait     how long one member may take (default 600)

Members must allow srvr. If a health check fails, the exit code is 1. See docs/migration.md.`;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      connect: { type: 'string' },
      exec: { type: 'string' },
      wait: { type: 'string', default: '600' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return print(usage);
  const waitSeconds = Number(values.wait);
  if (values.connect === undefined || !Number.isInteger(waitSeconds) || waitSeconds < 1)
    throw new Error(usage);
  const connection = parseConnectionString(values.connect);
  if (typeof connection === 'string') throw new Error(`--connect: ${connection}.`);
  if (connection.members.length < 3)
    throw new Error('Name all members: an ensemble of fewer than three loses its quorum when one stops.');
  await replaceMembers(connection.members, { command: values.exec, waitSeconds, print });
}

main().then(
  // A session that is still connecting must not keep the process alive.
  () => process.stdout.write('', () => process.exit(0)),
  (error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exit(1);
  },
);
