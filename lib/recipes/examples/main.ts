import { Argument, Command } from 'commander';
import { parseConnectionString, type ConnectionString } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { roundTrip } from '@/lib/client/presence';
import { examples } from './examples';

/** `npm run example -- NAME` runs a recipe on a live ensemble, under a temporary znode. */

const sessionTimeoutMs = 10_000;

/** Throws a plain Error, because commander's InvalidArgumentError repeats the text, which may contain a password. */
function members(text: string): ConnectionString {
  const parsed = parseConnectionString(text);
  if (typeof parsed === 'string') throw new Error(`--connect: ${parsed}`);
  return parsed;
}

async function removeBelow(client: ZooKeeperClient, path: string): Promise<void> {
  if ((await client.exists(path)).value === null) return;
  const { children } = (await client.getChildren(path)).value;
  for (const child of children) await removeBelow(client, `${path}/${child}`);
  await client.delete(path, -1);
}

async function main(): Promise<void> {
  const command = new Command('example')
    .description('Runs a recipe on a running ensemble and prints what happens.')
    .addArgument(new Argument('<name>', 'which recipe').choices(Object.keys(examples)))
    .option('--connect <members>', 'host:port,host:port/chroot', members, members('127.0.0.1:2181'))
    .parse();
  const { connect } = command.opts<{ connect: ConnectionString }>();
  const name = command.args[0]!;
  await using clients = new AsyncDisposableStack();
  const open = async (): Promise<ZooKeeperClient> => {
    const client = clients.use(new ZooKeeperClient({ connection: connect, sessionTimeoutMs }));
    client.connect();
    await roundTrip(client);
    return client;
  };
  const root = `/zoodeck-example-${process.pid}`;
  const janitor = await open();
  try {
    await examples[name]!({ open, say: (line) => void process.stdout.write(`${line}\n`), root });
  } finally {
    await removeBelow(janitor, root);
  }
}

main().catch((error: Error) => {
  process.stderr.write(`The example could not be run: ${error.message}\n`);
  process.exitCode = 1;
});
