import { isMainThread } from 'node:worker_threads';
import { withSharedOutput } from '@/lib/command/arguments';
import { out, printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { runCrcThread } from '@/server/storage/crc-thread';
import { zkDataCommands } from './data/commands';
import { toolkits } from './toolkits/toolkits';

/**
 * server/bin/zkData inspects data directories without a server, and backs up running clusters. Exit codes: 0 for
 * success, 1 for a problem or a difference, and 2 for invalid arguments or an inaccessible file.
 */

const failureCode = 2;

async function main(): Promise<void> {
  await withSharedOutput(zkDataCommands(new URL(import.meta.url)), failureCode).parseAsync();
}

const [command, name = '', ...words] = process.argv.slice(2);
if (!isMainThread) void runCrcThread();
// Apache's scripts call `zkData toolkit NAME …` with their own flags and exit codes.
else if (command === 'toolkit') void runMain(() => toolkits(name, words, out, printError));
else void runMain(main, { failureCode });
