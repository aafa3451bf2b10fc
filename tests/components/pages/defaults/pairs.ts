import { Random } from '../../../sim/random';
import { decisions, expectedOf, incomingOf, openAcl, refusals, type Branch, type Pair } from './oracle';
import { isInside, parentOf, selected, type Znode } from './trees';

/** Generates a source and a target with their own users. The console's user has all permissions in both. */

const aclsOf = (environment: string) => {
  const team = `digest:console:31 digest:${environment}-app:31`;
  return {
    open: openAcl,
    team,
    public: `${team} world:anyone:1`,
    inbox: `${team} world:anyone:6`,
    secret: `digest:console:31 digest:${environment}-app:1 digest:${environment}-dba:31`,
    /** It is the same in both environments. */
    operators: 'digest:console:31',
    /** Nobody can change such a znode, so it is a leaf with a fixed value. */
    constant: 'world:anyone:1',
  };
};

type Role = keyof ReturnType<typeof aclsOf>;
type Side = 'source' | 'target';
type Roles = Readonly<Record<Side, Role>>;

const roles: readonly Role[] = ['open', 'open', 'team', 'team', 'public', 'inbox', 'secret', 'operators'];
const both: readonly Side[] = ['source', 'target'];

interface Theme {
  /** The sides that have the root. */
  readonly root: readonly Side[];
  readonly reaches: readonly Branch[];
}

const atRoot: readonly Branch[] = ['open root below a protected parent', 'missing parent'];

/** Seeds take these in turn. Random pairs alone would nearly all be refused, which hides the other branches. */
export const themes: readonly Theme[] = [
  { root: both, reaches: decisions.filter((branch) => !atRoot.includes(branch)) },
  { root: ['source'], reaches: [...atRoot, 'new parent'] },
  ...refusals.map((branch) => ({ root: both, reaches: [branch] })),
  { root: ['target'], reaches: [] },
  { root: ['source'], reaches: ['same as the parent'] },
  { root: ['source'], reaches: ['no relative'] },
  { root: both, reaches: [] },
];

class Generator {
  readonly #random: Random;
  readonly #kind: Pair['kind'];
  readonly #roots: Record<Side, string>;
  readonly #trees: Record<Side, Record<string, Znode>> = { source: {}, target: {} };

  constructor(random: Random, kind: Pair['kind']) {
    this.#random = random;
    this.#kind = kind;
    const target = random.pick(['/shop', '/live/shop', '/eu/live/shop']);
    this.#roots = { source: kind === 'restore' || random.chance(0.5) ? target : '/test/store', target };
  }

  pair({ root }: Theme): Pair {
    for (const side of both) this.#surround(side, root.includes(side));
    this.#grow('', root, this.#anyRoles(), 0);
    return { kind: this.#kind, ...this.#trees, from: this.#roots.source, to: this.#roots.target };
  }

  #anyRoles(): Roles {
    const source = this.#random.pick(roles);
    return { source, target: this.#random.chance(0.4) ? source : this.#random.pick(roles) };
  }

  #add(side: Side, path: string, role: Role, value = `value ${this.#random.int(0, 9_999)}`): void {
    const environment = side === 'source' && this.#kind !== 'restore' ? 'staging' : 'prod';
    this.#trees[side][path] = { value, acl: aclsOf(environment)[role] };
  }

  /** Adds the root's ancestors, and neighbors whose names begin like theirs. */
  #surround(side: Side, hasRoot: boolean): void {
    const names = this.#roots[side].split('/');
    for (let depth = 2; depth <= names.length; depth += 1) {
      const path = names.slice(0, depth).join('/');
      for (const neighbor of [`${path}-old`, `${path}-old/db`, `${path}${side}`])
        this.#add(side, neighbor, this.#random.pick(roles));
      if (depth === names.length || (!hasRoot && this.#random.chance(0.4))) return;
      this.#add(side, path, this.#random.pick(roles));
    }
  }

  #grow(path: string, sides: readonly Side[], own: Roles, depth: number): void {
    const random = this.#random;
    const isEqual = own.source === 'constant' || random.chance(0.5);
    const value = isEqual ? `same ${random.int(0, 9_999)}` : undefined;
    for (const side of sides) this.#add(side, this.#roots[side] + path, own[side], value);
    if (own.source === 'constant' || depth === 3 || !random.chance([1, 0.7, 0.15][depth]!)) return;
    const isQueue = depth > 0 && random.chance(0.25);
    const special = this.#anyRoles();
    const likeParent = random.chance(0.6) ? own : { ...own, target: random.pick(roles) };
    const count = depth === 0 ? random.int(5, 8) : random.int(2, 5);
    for (let index = 0; index < count; index += 1) {
      const name = isQueue ? `item-${String(index).padStart(10, '0')}` : `${'abc'[depth]}${index}`;
      const constant = { source: 'constant', target: 'constant' } as const;
      const rare = random.chance(0.4) ? constant : this.#anyRoles();
      const childSides =
        sides.length === 1
          ? sides
          : random.pick<readonly Side[]>([both, both, both, ['source'], ['source'], ['target']]);
      const childRoles = random.pick([likeParent, likeParent, likeParent, special, special, rare]);
      this.#grow(`${path}/${name}`, childSides, childRoles, depth + 1);
    }
  }
}

const isRefusal = (branch: Branch): boolean => refusals.some((one) => one === branch);

/** Removes the undecided znodes, except one that the theme needs. So a refusal has exactly one cause. */
function narrowed(pair: Pair, { reaches }: Theme): Pair {
  const undecided = [...expectedOf(pair).branches].filter(([, branch]) => isRefusal(branch));
  const kept = undecided.find(([, branch]) => reaches.includes(branch));
  const removed = undecided
    .filter((one) => one !== kept)
    .map(([path]) => pair.from + path.slice(pair.to.length));
  return { ...pair, source: selected(pair.source, (path) => !removed.some((root) => isInside(path, root))) };
}

/** Names what a pair has besides the branches of the rule. */
export function featuresOf(pair: Pair): string[] {
  const { target, from, to } = pair;
  const incoming = incomingOf(pair);
  const added = Object.keys(incoming).filter((path) => !(path in target));
  const extra = Object.keys(target).filter((path) => isInside(path, to) && !(path in incoming));
  const differs = (part: keyof Znode) =>
    Object.entries(incoming).some(([path, znode]) => path in target && target[path]![part] !== znode[part]);
  const isProtected = (path: string): boolean =>
    path !== '/' && (path in target ? target[path]!.acl !== openAcl : isProtected(parentOf(path)));
  const features = {
    'other value': differs('value'),
    'other ACL': differs('acl'),
    'new subtree': added.some((path) => added.includes(parentOf(path))),
    'extra subtree': extra.some((path) => extra.includes(parentOf(path))),
    'new sequential znode': added.some((path) => /\d{10}$/.test(path)),
    'extra sequential znode': extra.some((path) => /\d{10}$/.test(path)),
    'protected missing parent': !(parentOf(to) in target) && isProtected(parentOf(to)),
    'missing target': !(to in target),
    [from === to ? 'same path' : 'other path']: true,
  };
  return Object.entries(features).flatMap(([name, isPresent]) => (isPresent ? name : []));
}

export const commonFeatures = [
  'other value',
  'other ACL',
  'new subtree',
  'extra subtree',
  'new sequential znode',
  'extra sequential znode',
];

/** Returns null if the seed's theme does not apply to this kind. */
export function pairOf(seed: number, kind: Pair['kind']): Pair | null {
  const theme = themes[(seed - 1) % themes.length]!;
  const hasSource = theme.root.includes('source');
  if ((kind !== 'sync' && !hasSource) || (kind === 'restore' && theme.reaches.some(isRefusal))) return null;
  const branches = theme.reaches.filter((branch) => kind !== 'restore' || branch === 'missing parent');
  const needed = [...branches, ...(theme === themes[0] ? commonFeatures : [])];
  if (branches.includes('missing parent')) needed.push('protected missing parent');
  if (theme.root === both) needed.push('other value');
  const random = new Random(seed * 3 + ['sync', 'import', 'restore'].indexOf(kind));
  for (let attempt = 0; attempt < 50_000; attempt += 1) {
    const pair = narrowed(new Generator(random, kind).pair(theme), theme);
    const reached = [...expectedOf(pair).branches.values(), ...featuresOf(pair)];
    if (pair.from in pair.source === hasSource && needed.every((one) => reached.includes(one))) return pair;
  }
  throw new Error(`The seed ${seed} generates no pair with: ${needed.join(', ')}.`);
}
