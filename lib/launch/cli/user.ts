import { Command } from 'commander';
import type { LocalUser } from '@/lib/access/accounts/users';
import { hasSettings } from '@/lib/access/grants';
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
  type CliConfig,
  type CliContext,
} from './accounts';
import { readPassword } from './password';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly group?: readonly string[];
  readonly force?: boolean;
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
  const disable = command('disable', 'logs a user out, and suspends their account, tokens and watches')
    .argument('<name>')
    .option('--force', 'also disables the last local administrator')
    .action((name: string, options: Options) => switchUser(context, name, true, options));
  const enable = command('enable', 'enables a disabled user, with their tokens and watches')
    .argument('<name>')
    .action((name: string, options: Options) => switchUser(context, name, false, options));
  const remove = command('remove', 'removes a user, with all logins and tokens')
    .argument('<name>')
    .action((name: string, options: Options) => removeUser(context, name, options));
  return new Command('user')
    .description('users who log in with a password')
    .addCommand(add)
    .addCommand(list)
    .addCommand(disable)
    .addCommand(enable)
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
      if (before !== null && before.disabled !== null)
        printError(`${name} is still disabled. To allow logins: ${context.start} user enable ${name}`);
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
    ['NAME', 'GROUPS', 'ADDED (UTC)', 'STATE'],
    ...users.map(({ name, groups, added, disabled }) => [
      name,
      groups.join(', ') || '-',
      formatUtcMinute(added),
      disabled === null ? 'enabled' : 'disabled',
    ]),
  ]);
}

function isLastAdministrator(name: string, users: readonly LocalUser[], { roles }: CliConfig): boolean {
  const administrators = users.filter(
    ({ name: user, groups, disabled }) =>
      disabled === null && hasSettings(roles, { claims: { user, groups, token: null }, limits: null }),
  );
  return administrators.length === 1 && administrators[0]!.name === name;
}

async function switchUser(
  context: CliContext,
  name: string,
  isDisabled: boolean,
  options: Options,
): Promise<void> {
  const config = readCliConfig(context, options);
  await withAccounts(config.dataDir, ({ users, note }) => {
    if (isDisabled && options.force !== true && isLastAdministrator(name, users.list(), config))
      throw new StartupError(
        `${name} is the last enabled local user with the "settings" permission. Add another one first, or use --force.`,
      );
    if (!users.setDisabled(name, isDisabled))
      throw new StartupError(`There is no user "${name}" in ${config.dataDir}.`);
    note(isDisabled ? 'user disable' : 'user enable', name);
    print(`${isDisabled ? 'Disabled' : 'Enabled'} ${name}.`);
  });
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
