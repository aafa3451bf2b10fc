import { Command } from 'commander';
import { pathPattern, patternFault } from '@/lib/access/path-pattern';
import { grantedRights, rights, type Granted, type Right } from '@/lib/access/rights';
import { isAmong, namesFor } from '@/lib/access/roles';
import type { TokenLimits } from '@/lib/access/accounts/tokens';
import { StartFault } from '../fault';
import {
  checkedName,
  collect,
  command,
  configured,
  dayOf,
  print,
  printTable,
  say,
  withAccounts,
  type Place,
} from './accounts';
import { endOf } from './ends';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly ends?: string;
  readonly can?: readonly string[];
  readonly on?: readonly string[];
}

/** `zoodeck token`: manages API tokens. */
export function tokenCommand(place: Place): Command {
  const add = command('add', 'makes a token and prints it once')
    .argument('<name>', 'roles name it token:<name>')
    .option('--ends <when>', 'when it expires, such as 12h, 30d, 1y, 2027-01-31 or never', '90d')
    .option(
      '--can <permission>',
      `limits it to this permission of its roles; repeatable (${rights.join(', ')})`,
      collect,
    )
    .option('--on <scope>', 'limits it to cluster or cluster:/path/** (repeatable)', collect)
    .action((name: string, options: Options) => addToken(place, name, options));
  const list = command('list', 'shows all tokens, without their text').action((options: Options) =>
    listTokens(place, options),
  );
  const remove = command('remove', 'revokes a token immediately')
    .argument('<name>')
    .action((name: string, options: Options) => removeToken(place, name, options));
  return new Command('token')
    .description('tokens for programs, sent as Authorization: Bearer')
    .addCommand(add)
    .addCommand(list)
    .addCommand(remove);
}

export function rightsOf(names: readonly string[]): readonly Right[] {
  const unknown = names.find((name) => name !== 'all' && !(rights as readonly string[]).includes(name));
  if (unknown !== undefined)
    throw new StartFault(`There is no permission "${unknown}". There are ${rights.join(', ')} and all.`);
  return [...grantedRights(names as readonly Granted[])];
}

/** Token limits store clusters and paths separately, so every cluster must have the same paths. */
export function limitsOf(
  can: readonly string[] = [],
  on: readonly string[] = [],
  clusters: readonly string[],
): TokenLimits | null {
  if (can.length === 0 && on.length === 0) return null;
  const places = new Map<string, string[]>();
  for (const text of on) {
    const [, cluster = '', path = '/**'] = /^([^:]*)(?::(.*))?$/s.exec(text) ?? [];
    if (!clusters.includes(cluster))
      throw new StartFault(`There is no cluster "${cluster}". There are ${clusters.join(', ')}.`);
    const fault = patternFault(path);
    if (fault !== null)
      throw new StartFault(`"${path}" is not a valid path, such as /app/orders/**: ${fault}.`);
    places.set(cluster, [...(places.get(cluster) ?? []), path].sort());
  }
  const [paths, ...others] = new Set([...places.values()].map((list) => JSON.stringify(list)));
  if (others.length > 0)
    throw new StartFault('The same paths must be given for each cluster. Make a token for each one instead.');
  const list = paths === undefined ? null : (JSON.parse(paths) as string[]);
  return {
    can: can.length === 0 ? rights : rightsOf(can),
    clusters: places.size === 0 ? null : [...places.keys()],
    paths: list === null || list.some((text) => pathPattern(text).isDeep && text === '/**') ? null : list,
  };
}

async function addToken(place: Place, given: string, options: Options): Promise<void> {
  const { dataDir, roles, clusters } = configured(place, options);
  const name = checkedName('The name', given);
  const ends = endOf(options.ends ?? '90d', Date.now());
  const limits = limitsOf(options.can, options.on, clusters);
  await withAccounts(dataDir, ({ tokens, note }) => {
    const text = tokens.add({ name, owner: null, groups: [], limits, ends });
    if (text === null)
      throw new StartFault(
        `There is a token "${name}" already. Remove it first: ${place.start} token remove ${name}`,
      );
    note('token add', name);
    print(text);
    say(`This is shown only once. It ${ends === null ? 'does not expire' : `expires ${dayOf(ends)} UTC`}.`);
  });
  const names = namesFor({ user: null, groups: [], token: name });
  if (!roles.some((role) => isAmong(role, names)))
    say(`No role applies to this token yet. Add to a role of the configuration: who: ['token:${name}']`);
}

async function listTokens(place: Place, options: Options): Promise<void> {
  const { dataDir } = configured(place, options);
  const tokens = await withAccounts(dataDir, (accounts) => accounts.tokens.list());
  if (tokens.length === 0) return say(`There are no tokens in ${dataDir}.`);
  const now = Date.now();
  printTable([
    ['NAME', 'OWNER', 'ENDS (UTC)', 'LAST USED (UTC)', 'FROM'],
    ...tokens.map(({ name, owner, ends, used, usedFrom }) => [
      name,
      owner ?? '-',
      ends === null ? 'never' : `${dayOf(ends)}${ends <= now ? ' (ended)' : ''}`,
      used === null ? 'never' : dayOf(used),
      usedFrom ?? '-',
    ]),
  ]);
}

async function removeToken(place: Place, name: string, options: Options): Promise<void> {
  const { dataDir } = configured(place, options);
  await withAccounts(dataDir, ({ tokens, note }) => {
    if (!tokens.remove(name)) throw new StartFault(`There is no token "${name}" in ${dataDir}.`);
    note('token remove', name);
    print(`Removed ${name}.`);
  });
}
