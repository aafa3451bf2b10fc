import { Command } from 'commander';
import { print, printError } from '@/lib/command/output';
import { StartupError } from '../startup-error';
import {
  checkedName,
  collect,
  command,
  readCliConfig,
  formatUtcMinute,
  printTable,
  withAccounts,
  type CliContext,
} from './accounts';
import { readPassword } from './password';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly group?: readonly string[];
}

export function userCommand(context: CliContext): Command {
  const add = command('add', 'adds a user, or gives one a new password')
    .argument('<name>')
    .option(
      '--group <name>',
      'a group for roles (repeatable); without it, an existing user keeps their groups',
      collect,
    )
    .action((name: string, options: Options) => addUser(context, name, options));
  const list = command('list', 'shows all users').action((options: Options) => listUsers(context, options));
  const remove = command('remove', 'removes a user, with all logins and tokens')
    .argument('<name>')
    .action((name: string, options: Options) => removeUser(context, name, options));
  return new Command('user')
    .description('users who log in with a password')
    .addCommand(add)
    .addCommand(list)
    .addCommand(remove);
}

async function addUser(context: CliContext, given: string, options: Options): Promise<void> {
  const { dataDir, hasUsers } = readCliConfig(context, options);
  const name = checkedName('The name', given);
  const groups = options.group?.map((group) => checkedName('A group', group));
  const password = await readPassword(name);
  await withAccounts(
    dataDir,
    async ({ users, note }) => {
      const before = users.findEvenDisabled(name);
      const next = groups ?? before?.groups ?? [];
      await users.set(name, password, next);
      note('user add', name);
      const inGroups = next.length === 0 ? 'no groups' : next.join(', ');
      printError(`${before === null ? 'Added' : 'Changed'} ${name} (${inGroups}) in ${dataDir}.`);
    },
    { mayCreate: true },
  );
  if (!hasUsers)
    printError('The configuration does not let users log in yet. Add to it: login: { users: true }');
}

async function listUsers(context: CliContext, options: Options): Promise<void> {
  const { dataDir } = readCliConfig(context, options);
  const users = await withAccounts(dataDir, (accounts) => accounts.users.list());
  if (users.length === 0)
    return printError(`There are no users in ${dataDir}. Add one: ${context.start} user add <name>`);
  printTable([
    ['NAME', 'GROUPS', 'ADDED (UTC)'],
    ...users.map(({ name, groups, added }) => [name, groups.join(', ') || '-', formatUtcMinute(added)]),
  ]);
}

async function removeUser(context: CliContext, name: string, options: Options): Promise<void> {
  const { dataDir } = readCliConfig(context, options);
  await withAccounts(dataDir, ({ users, tokens, note }) => {
    if (!users.remove(name)) throw new StartupError(`There is no user "${name}" in ${dataDir}.`);
    const owned = tokens.removeAllOf(name);
    note('user remove', name);
    print(`Removed ${name}${owned === 0 ? '' : ` and ${owned} tokens`}.`);
  });
}
