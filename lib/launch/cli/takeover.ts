import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { readArchiveState } from '@/lib/archive/state';
import {
  readTakeoverRequest,
  removeTakeoverRequest,
  writeTakeoverRequest,
} from '@/lib/archive/takeover-request';
import { catchSignals } from '@/lib/command/interrupt';
import { print } from '@/lib/command/output';
import { filesAt } from '../archive/capture';
import { lockDataFolder } from '../data-folder';
import { StartupError } from '../startup-error';
import { becomeOwner, command, readCliConfig, systemUser, type CliContext } from './accounts';

/** `zoodeck takeover`. The running console does the work, because only it may have the secrets of the archives' location. */

const waitSecondsMax = 120;
const pollMs = 200;

export function takeoverCommand(context: CliContext): Command {
  return command('takeover', 'makes a replaced console the current one again, while it runs').action(
    async (options: { readonly config?: string; readonly data?: string }) => {
      const { dataDir } = readCliConfig(context, options);
      await takeOver(dataDir).catch((cause: NodeJS.ErrnoException) => {
        if (cause instanceof StartupError) throw cause;
        throw new StartupError(`The takeover failed: ${cause.message}`, { cause });
      });
    },
  );
}

function isRunning(dataDir: string): boolean {
  // Taking the lock writes a temporary file.
  catchSignals();
  try {
    lockDataFolder(dataDir)();
    return false;
  } catch {
    return true;
  }
}

async function takeOver(dataDir: string): Promise<void> {
  const by = systemUser();
  becomeOwner(dataDir);
  if (filesAt(dataDir, 'console').length === 0)
    throw new StartupError(`${dataDir} has no data of a console. Name the data folder with --data.`);
  if (!isRunning(dataDir))
    throw new StartupError(`No console runs in ${dataDir}. Start it, and run this command again.`);
  if (readArchiveState(dataDir).replacedBy === null)
    return print('This console has not noticed a successor, so nothing was changed.');
  writeTakeoverRequest(dataDir, { systemUser: by });
  const failure = await answerIn(dataDir);
  removeTakeoverRequest(dataDir);
  if (failure !== null) throw new StartupError(failure);
  const { replacedBy, generation } = readArchiveState(dataDir);
  if (replacedBy !== null) throw new StartupError('The console was restarted. Run this command again.');
  print(`This console has taken over, as generation ${generation}.`);
  print('Users and tokens that were removed on the other console work here. Remove them again.');
}

/** Returns why the console has not taken over, or null. */
async function answerIn(dataDir: string): Promise<string | null> {
  for (let waitedMs = 0; waitedMs < waitSecondsMax * 1_000; waitedMs += pollMs) {
    await delay(pollMs);
    const request = readTakeoverRequest(dataDir);
    if (request === null) return null;
    if (request.failure !== undefined) return request.failure;
  }
  return `The console did not answer within ${waitSecondsMax} seconds, and may still take over. Check its log.`;
}
