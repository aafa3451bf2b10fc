import { Command } from 'commander';
import { accessPattern, accessPatternError } from '@/lib/access/path-pattern';
import {
  grantedPermissions,
  rolePermissions,
  type GrantedPermission,
  type RolePermission,
} from '@/lib/access/permissions';
import { isAssignedTo, roleSubjectsOf } from '@/lib/access/roles';
import type { TokenLimits } from '@/lib/access/grants';
import { permissionsOfToken } from '@/lib/access/accounts/token-permissions';
import type { TokenRecord } from '@/lib/access/accounts/tokens';
import type { Users } from '@/lib/access/accounts/users';
import { onInterrupt } from '@/lib/command/interrupt';
import { out, OutputError, print, printError } from '@/lib/command/output';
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
import { parseExpiry } from './expiry';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly ends?: string;
  readonly can?: readonly string[];
  readonly on?: readonly string[];
}

export function tokenCommand(context: CliContext): Command {
  const add = command('add', 'creates a token and prints it once')
    .argument('<name>', 'roles name it token:<name>')
    .option('--ends <when>', 'when it expires, such as 12h, 30d, 1y, 2027-01-31 or never', '90d')
    .option(
      '--can <permission>',
      `limits it to this permission of its roles; repeatable (${rolePermissions.join(', ')})`,
      collect,
    )
    .option('--on <scope>', 'limits it to cluster or cluster:/path/** (repeatable)', collect)
    .action((name: string, options: Options) => addToken(context, name, options));
  const list = command('list', 'shows all tokens, without their text').action((options: Options) =>
    listTokens(context, options),
  );
  const remove = command('remove', 'revokes a token immediately')
    .argument('<name>')
    .action((name: string, options: Options) => removeToken(context, name, options));
  return new Command('token')
    .description('tokens for programs, sent as Authorization: Bearer')
    .addCommand(add)
    .addCommand(list)
    .addCommand(remove);
}

export function parsePermissionNames(names: readonly string[]): readonly RolePermission[] {
  const unknown = names.find(
    (name) => name !== 'all' && !(rolePermissions as readonly string[]).includes(name),
  );
  if (unknown !== undefined)
    throw new StartupError(`There is no permission "${unknown}". Use ${rolePermissions.join(', ')} or all.`);
  return [...grantedPermissions(names as readonly GrantedPermission[])];
}

/** Token limits store clusters and paths separately, so every cluster must have the same paths. */
export function limitsOf(
  can: readonly string[] = [],
  on: readonly string[] = [],
  clusters: readonly string[],
): TokenLimits | null {
  if (can.length === 0 && on.length === 0) return null;
  const pathsByCluster = new Map<string, string[]>();
  for (const text of on) {
    const [, cluster = '', path = '/**'] = /^([^:]*)(?::(.*))?$/s.exec(text) ?? [];
    if (!clusters.includes(cluster))
      throw new StartupError(`There is no cluster "${cluster}". There are ${clusters.join(', ')}.`);
    const fault = accessPatternError(path);
    if (fault !== null)
      throw new StartupError(`"${path}" is not a valid path, such as /app/orders/**: ${fault}.`);
    pathsByCluster.set(cluster, [...(pathsByCluster.get(cluster) ?? []), path].sort());
  }
  const [paths, ...others] = new Set(pathsByCluster.values().map((list) => JSON.stringify(list)));
  if (others.length > 0)
    throw new StartupError(
      'The same paths must be given for each cluster. Make a token for each one instead.',
    );
  const list = paths === undefined ? null : (JSON.parse(paths) as string[]);
  return {
    can: parsePermissionNames(can.length === 0 ? ['all'] : can),
    clusters: pathsByCluster.size === 0 ? null : [...pathsByCluster.keys()],
    paths: list === null || list.some((text) => accessPattern(text).isDeep && text === '/**') ? null : list,
  };
}

function permissionsText(token: TokenRecord, users: Users, { roles, clusters }: CliConfig): string {
  if (token.isSuspended) return 'none (the owner is disabled)';
  // The console may run with a configuration that this command was not given.
  if (roles.length === 0) return 'unknown (no roles are configured; see --config)';
  return permissionsOfToken(token, { users, roles, clusters, now: Date.now() }).join(', ') || 'none';
}

async function addToken(context: CliContext, given: string, options: Options): Promise<void> {
  const config = readCliConfig(context, options);
  const { dataDir, roles, clusters } = config;
  const name = checkedName('The name', given);
  const ends = parseExpiry(options.ends ?? '90d', Date.now());
  const limits = limitsOf(options.can, options.on, clusters);
  await withAccounts(
    dataDir,
    async ({ users, tokens, note }) => {
      const text = tokens.add({ name, owner: null, groups: [], limits, ends });
      if (text === null)
        throw new StartupError(
          `The token "${name}" already exists. Remove it first: ${context.start} token remove ${name}`,
        );
      // A token that nobody has seen must not stay valid, or block its name.
      const revoke = (): void => {
        tokens.remove(name);
        note('token remove', name);
      };
      using _ = onInterrupt(revoke);
      try {
        note('token add', name);
        await out.deliver(`${text}\n`);
      } catch (cause) {
        revoke();
        throw cause instanceof OutputError
          ? new StartupError(`No token was added, because ${cause.clause}.`, { cause })
          : cause;
      }
      printError(
        `This is shown only once. It ${ends === null ? 'does not expire' : `expires ${formatUtcMinute(ends)} UTC`}.`,
      );
      const added = tokens.list().find((token) => token.owner === null && token.name === name);
      if (added !== undefined) printError(`Its permissions: ${permissionsText(added, users, config)}.`);
    },
    { mayCreate: true },
  );
  const names = roleSubjectsOf({ user: null, groups: [], token: name });
  if (!roles.some((role) => isAssignedTo(role, names)))
    printError(
      `No role applies to this token yet. Add to a role of the configuration: who: ['token:${name}']`,
    );
}

async function listTokens(context: CliContext, options: Options): Promise<void> {
  const config = readCliConfig(context, options);
  const now = Date.now();
  const rows = await withAccounts(config.dataDir, ({ users, tokens }) =>
    tokens.list().map((token) => {
      const { name, owner, ends, used, usedFrom } = token;
      return [
        name,
        owner ?? '-',
        ends === null ? 'never' : `${formatUtcMinute(ends)}${ends <= now ? ' (ended)' : ''}`,
        used === null ? 'never' : formatUtcMinute(used),
        usedFrom ?? '-',
        permissionsText(token, users, config),
      ];
    }),
  );
  if (rows.length === 0) return printError(`There are no tokens in ${config.dataDir}.`);
  printTable([['NAME', 'OWNER', 'ENDS (UTC)', 'LAST USED (UTC)', 'FROM', 'PERMISSIONS'], ...rows]);
}

async function removeToken(context: CliContext, name: string, options: Options): Promise<void> {
  const { dataDir } = readCliConfig(context, options);
  await withAccounts(dataDir, ({ tokens, note }) => {
    if (!tokens.remove(name)) throw new StartupError(`There is no token "${name}" in ${dataDir}.`);
    note('token remove', name);
    print(`Removed ${name}.`);
  });
}
