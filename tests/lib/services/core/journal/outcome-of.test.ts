import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { NodeImage } from '@/lib/api/changes';
import { outcomeOf, type CreateContext, type SentChange } from '@/lib/services/core/journal/outcome-of';

/** Checks the reported outcome of a change with a lost response against a small model of one znode and its children. */

interface Child {
  readonly czxid: number;
  version: number;
  aversion: number;
  value: string;
  acl: string;
  readonly owner: string;
}

const hex = (value: number): string => `0x${value.toString(16)}`;
const imageOf = ({ czxid, version, aversion, value, acl, owner }: Child): NodeImage => ({
  data: null,
  dataOmitted: null,
  dataLength: 1,
  dataHash: value,
  acl: [],
  aclHash: acl,
  version,
  aversion,
  czxid: hex(czxid),
  mzxid: hex(czxid),
  ephemeralOwner: owner,
});

class Parent {
  readonly children = new Map<string, Child>();
  births = 0;
  private zxid = 0;

  create(name: string, value: string, owner = '0x0'): boolean {
    const isSequential = name.endsWith('-');
    const full = isSequential ? `${name}${String(this.births).padStart(10, '0')}` : name;
    if (this.children.has(full)) return false;
    this.zxid += 1;
    this.births += 1;
    this.children.set(full, {
      czxid: this.zxid,
      version: 0,
      aversion: 0,
      value,
      acl: 'old',
      owner,
    });
    return true;
  }

  /** A null `version` matches any version. */
  write(name: string, field: 'value' | 'acl', to: string, version: number | null): boolean {
    const child = this.children.get(name);
    const counter = field === 'value' ? 'version' : 'aversion';
    if (child === undefined || (version !== null && child[counter] !== version)) return false;
    this.zxid += 1;
    child[field] = to;
    child[counter] += 1;
    return true;
  }

  delete(name: string, version: number | null): boolean {
    const child = this.children.get(name);
    if (child === undefined || (version !== null && child.version !== version)) return false;
    this.zxid += 1;
    return this.children.delete(name);
  }

  createContext(isSequential: boolean, owner: string | null): CreateContext {
    return { isSequential, owner, since: hex(this.zxid), above: { path: '/p', births: this.births } };
  }
}

const names = ['a', 'n-'];
const others = fc.array(
  fc.record({
    op: fc.constantFrom('create', 'set', 'acl', 'delete'),
    name: fc.constantFrom(...names),
    value: fc.constantFrom('theirs', 'theirs too', 'ours'),
    owner: fc.constantFrom('0x0', '0x7'),
  }),
  { maxLength: 5 },
);
type Others = typeof others extends fc.Arbitrary<infer Value> ? Value : never;

function act(parent: Parent, steps: Others): void {
  for (const { op, name, value, owner } of steps) {
    // For sequential znodes, the newest one is changed.
    const at = name === 'n-' ? ([...parent.children.keys()].filter((one) => one !== 'a').at(-1) ?? '') : name;
    if (op === 'create') parent.create(name, value, owner);
    else if (op === 'delete') parent.delete(at, null);
    else parent.write(at, op === 'set' ? 'value' : 'acl', value, null);
  }
}

const session = '0x5';
const kinds = ['create', 'ephemeral', 'sequential', 'ephemeralSequential', 'set', 'acl', 'delete'] as const;

/** Returns the change as it is journalled, and a function that applies it. */
function changeOf(parent: Parent, kind: (typeof kinds)[number]) {
  const isSequential = kind.toLowerCase().endsWith('sequential');
  const owner = kind.startsWith('ephemeral') ? session : null;
  const name = isSequential ? 'n-' : 'a';
  const child = parent.children.get('a');
  if (kind === 'set' || kind === 'acl' || kind === 'delete') {
    if (child === undefined) return null;
    const before = imageOf(child);
    const { version, aversion } = child;
    const change: SentChange = {
      kind,
      path: '/p/a',
      before,
      intended: { dataHash: 'ours', aclHash: 'ours' },
    };
    const make = (): boolean => {
      if (kind === 'delete') return parent.delete('a', version);
      return kind === 'set'
        ? parent.write('a', 'value', 'ours', version)
        : parent.write('a', 'acl', 'ours', aversion);
    };
    return { change, make };
  }
  const intended = {
    dataHash: 'ours',
    aclHash: 'old',
    birthplace: parent.createContext(isSequential, owner),
  };
  const change: SentChange = { kind: 'create', path: `/p/${name}`, before: null, intended };
  return { change, make: () => parent.create(name, 'ours', owner ?? '0x0') };
}

function nowOf({ children, births }: Parent, { path }: SentChange, most: number) {
  const name = path.slice('/p/'.length);
  const found = [...children].filter(([at]) => (name === 'n-' ? at !== 'a' : at === name));
  const nodes = found.reverse().slice(0, most);
  return { nodes: nodes.map(([at, child]) => ({ path: `/p/${at}`, image: imageOf(child) })), births };
}

test('never reports a wrong outcome, and always decides if no other client wrote', async () => {
  const reported = new Map<string, number>();
  await fc.assert(
    fc.property(
      fc.constantFrom(...kinds),
      others,
      others,
      others,
      fc.boolean(),
      fc.integer({ min: 1, max: 4 }),
      (kind, earlier, before, after, isSent, most) => {
        const parent = new Parent();
        act(parent, earlier);
        const sent = changeOf(parent, kind);
        if (sent === null) return;
        act(parent, before);
        const isMade = isSent && sent.make();
        act(parent, after);
        const { found, why, node } = outcomeOf(sent.change, nowOf(parent, sent.change, most));
        reported.set(`${kind} ${found}`, (reported.get(`${kind} ${found}`) ?? 0) + 1);
        if (found === 'notApplied') expect([why, isMade]).toEqual([why, false]);
        const isAlone = before.length + after.length === 0;
        if (isAlone) expect(found).toBe(isMade ? 'applied' : 'notApplied');
        if (found !== 'applied') return;
        if (kind === 'delete') {
          expect(parent.children.get('a')?.czxid).not.toBe(Number(sent.change.before?.czxid));
          return;
        }
        expect(node?.image[kind === 'acl' ? 'aclHash' : 'dataHash']).toBe('ours');
        // An identical change by another client cannot be distinguished from ours.
        if (![...before, ...after].some(({ value }) => value === 'ours')) expect(isMade).toBe(true);
      },
    ),
    { seed: 20_260, numRuns: 6_000 },
  );
  for (const kind of kinds) expect(reported.get(`${kind} applied`) ?? 0, kind).toBeGreaterThan(20);
});

const born = (more: Partial<Child>): Child => ({
  czxid: 9,
  version: 0,
  aversion: 0,
  value: 'ours',
  acl: 'old',
  owner: '0x0',
  ...more,
});
const seen = (path: string, more: Partial<Child> = {}, image: Partial<NodeImage> = {}) => ({
  path,
  image: { ...imageOf(born(more)), ...image },
});
const createContext: CreateContext = {
  isSequential: false,
  owner: null,
  since: '0x8',
  above: { path: '/p', births: 3 },
};
const creation = (path: string, more: Partial<CreateContext> = {}): SentChange => ({
  kind: 'create',
  path,
  before: null,
  intended: { dataHash: 'ours', aclHash: 'old', birthplace: { ...createContext, ...more } },
});

test.each([
  [
    'two identical new znodes',
    creation('/p/n-', { isSequential: true }),
    [seen('/p/n-0000000004'), seen('/p/n-0000000003')],
    5,
    'alike',
  ],
  ['a queue’s znode that a worker took already', creation('/p/n-', { isSequential: true }), [], 4, 'absent'],
  ['a znode below a parent that somebody else created', creation('/p/a/b'), [], 4, 'absent'],
  ['a znode below a parent that was never created', creation('/p/a/b'), [], 3, 'notCreated'],
  [
    'an ephemeral of another session',
    creation('/p/a', { owner: '0x5' }),
    [seen('/p/a', { owner: '0x7' })],
    4,
    'existed',
  ],
  [
    'a znode whose ACL is shown without its digests',
    creation('/p/a'),
    [seen('/p/a', { acl: 'masked' }, { acl: [{ scheme: 'digest', id: 'alice:x', permissions: ['READ'] }] })],
    4,
    'created',
  ],
  [
    'a value that may not be read',
    creation('/p/a'),
    [seen('/p/a', {}, { dataOmitted: 'noAuth', dataHash: null })],
    4,
    'hidden',
  ],
  [
    'an entry of an earlier version, with no znode',
    { ...creation('/p/a'), intended: { dataHash: 'ours', aclHash: 'old' } },
    [],
    null,
    'absent',
  ],
] as const)('classifies %s', (_, change, nodes, births, why) => {
  expect(outcomeOf(change, { nodes, births }).why).toBe(why);
});

test('a reconfig counts as applied if the configuration changed and matches the request', () => {
  const before = imageOf(born({ value: 'version=1' }));
  const change: SentChange = {
    kind: 'reconfig',
    path: '/c',
    before,
    intended: { dataHash: null, aclHash: null },
  };
  const reported = (value: string, isAsRequested: boolean) =>
    outcomeOf(change, { nodes: [{ ...seen('/c', { value }), isAsRequested }], births: null }).found;
  expect([reported('version=1', true), reported('version=2', true), reported('version=2', false)]).toEqual([
    'notApplied',
    'applied',
    'unclear',
  ]);
});
