import { Command } from 'commander';
import { matchedBy, matchRole, type PermissionQuery, type RoleMatch } from '@/lib/access/explain';
import { pathPattern, pathPatternError } from '@/lib/access/path-pattern';
import { rolePermissions, type RolePermission } from '@/lib/access/permissions';
import type { Claims, Role } from '@/lib/access/roles';
import { print } from '@/lib/command/output';
import { StartupError } from '../startup-error';
import { collect, command, readCliConfig, withAccounts, type CliConfig, type CliContext } from './accounts';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly user?: string;
  readonly group?: readonly string[];
  readonly token?: string;
  readonly can: string;
  readonly cluster: string;
}

export function accessCommand(context: CliContext): Command {
  const check = command(
    'check',
    'checks a permission and explains the result; exits with 0 if allowed, else with 1',
  )
    .argument('[path]', 'a znode, or /path/** with all below it; without it, the whole cluster')
    .option('--user <name>', 'a user; without --group, with the groups that the console keeps for the name')
    .option('--group <name>', 'a group of the user (repeatable)', collect)
    .option('--token <name>', 'a token with its own permissions, instead of a user')
    .requiredOption('--can <permission>', rolePermissions.join(', '))
    .requiredOption('--cluster <id>', 'a cluster of the configuration')
    .action((path: string | undefined, options: Options) => checkAccess(context, path, options));
  return new Command('access').description('what roles allow').addCommand(check);
}

async function claimsOf(options: Options, { dataDir }: CliConfig): Promise<Claims | 'disabled'> {
  const { user, group, token } = options;
  if ((user === undefined && group === undefined) === (token === undefined))
    throw new StartupError('Specify a user or a token: --user ann --group sre, or --token deploy.');
  if (token !== undefined) return { user: null, groups: [], token };
  if (group !== undefined || user === undefined)
    return { user: user ?? null, groups: group ?? [], token: null };
  const known = await withAccounts(dataDir, ({ users }) => users.findEvenDisabled(user));
  if (known !== null && known.disabled !== null) return 'disabled';
  return { user, groups: known?.groups ?? [], token: null };
}

function queryOf(path: string | undefined, options: Options, { clusters }: CliConfig): PermissionQuery {
  if (!(rolePermissions as readonly string[]).includes(options.can))
    throw new StartupError(
      `There is no permission "${options.can}". Use one of ${rolePermissions.join(', ')}.`,
    );
  if (!clusters.includes(options.cluster))
    throw new StartupError(`There is no cluster "${options.cluster}". There are ${clusters.join(', ')}.`);
  const base = { cluster: options.cluster, right: options.can as RolePermission };
  if (path === undefined) return { ...base, path: null, isDeep: true };
  const fault =
    pathPatternError(path) ??
    (path.includes('*') && !/^[^*]*\/\*\*$/.test(path) ? '* is only allowed in a final /**' : null);
  if (fault !== null) throw new StartupError(`"${path}" is not a valid znode path: ${fault}.`);
  const { isDeep } = pathPattern(path);
  return { ...base, path: isDeep ? path.slice(0, -'/**'.length) || '/' : path, isDeep };
}

/** Explains a role's verdict. The text follows the role's name. */
function explainVerdict(role: Role, verdict: RoleMatch, claims: Claims): string {
  const by = matchedBy(role, claims).join(', ');
  const paths = role.paths?.map(({ text }) => text).join(', ');
  switch (verdict) {
    case 'grants':
      return `grants it to ${by}`;
    case 'who':
      return `is for ${role.who.join(', ')}`;
    case 'cluster':
      return `is held by ${by}, for ${role.clusters?.join(', ')} only`;
    case 'right':
      return `is held by ${by}, and only grants ${[...role.can].join(', ')}`;
    case 'path':
      return `is held by ${by}, for ${paths} only`;
  }
}

async function checkAccess(context: CliContext, path: string | undefined, options: Options): Promise<void> {
  const config = readCliConfig(context, options);
  const query = queryOf(path, options, config);
  const claims = await claimsOf(options, config);
  if (claims === 'disabled') {
    print(`No: ${options.user} is disabled`);
    process.exitCode = 1;
    return;
  }
  const verdicts = config.roles.map((role) => ({ role, verdict: matchRole(role, claims, query) }));
  const isAllowed = verdicts.some(({ verdict }) => verdict === 'grants');
  const who =
    claims.token === null
      ? [claims.user, ...claims.groups.map((group) => `group:${group}`)]
          .filter((name) => name !== null)
          .join(' ')
      : `token:${claims.token}`;
  print(
    `${isAllowed ? 'Yes' : 'No'}: ${who} ${isAllowed ? 'may' : 'may not'} ${query.right} ${query.cluster}${path === undefined ? '' : `:${path}`}`,
  );
  if (verdicts.length === 0) print('The configuration has no roles.');
  for (const { role, verdict } of verdicts)
    print(`  role ${role.name} ${explainVerdict(role, verdict, claims)}`);
  process.exitCode = isAllowed ? 0 : 1;
}
