import type { ZooKeeperClient } from '@/lib/client/client';
import { versionText } from '@/server/admin/version';
import type { Arguments } from '@/lib/shell/words';
import { readCommand, type CommandName } from '@/lib/shell/grammar';
import { nothing, type CliResult } from './answer';
import { nodeCommands } from './node-commands';
import { quotaCommands } from './quota-commands';
import { config, reconfig } from './reconfig';
import { watchCommands } from './watch-commands';

async function whoami(client: ZooKeeperClient): Promise<CliResult> {
  const { value } = await client.whoAmI();
  const lines = value.map(({ scheme, id }) => `${scheme}: ${id}`);
  return { text: ['Auth scheme: User', ...lines].join('\n'), value };
}

/** The credentials are sent at once, and again after each reconnection. */
function addAuth(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  client.addAuthInfo(given.operands[0]!, Buffer.from(given.operands[1] ?? ''));
  return Promise.resolve(nothing);
}

function version(): Promise<CliResult> {
  return Promise.resolve({ text: `ZooKeeper CLI version: ${versionText}`, value: { version: versionText } });
}

const runs: Readonly<Record<CommandName, (client: ZooKeeperClient, given: Arguments) => Promise<CliResult>>> =
  {
    ...nodeCommands,
    ...quotaCommands,
    ...watchCommands,
    addauth: addAuth,
    config,
    reconfig,
    whoami,
    version,
  };

/** Runs one command given as words. Throws for failures of any kind. */
export async function runCommand(client: ZooKeeperClient, words: readonly string[]): Promise<CliResult> {
  const { name, given, notice } = readCommand(words);
  const answer = await runs[name](client, given);
  return notice === undefined ? answer : { ...answer, notice };
}
