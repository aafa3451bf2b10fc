import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { highHalf, lowHalf } from '@/lib/base/ints';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { ops, type WriteCode } from '@/lib/protocol/ops';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { imageOf } from '@/server/recorder/images';
import { build, type BuildRequest, type BuildResult } from '@/server/recover/build';
import { loadBase } from '@/server/source/base-tree';
import { listSnapshots } from '@/server/storage/blocking';
import { Txn } from '@/server/tree/txn';
import { annAcl, firstMs, MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';

/**
 * Random histories with every kind of transaction, and a model of what clients see. The model shares no code with the
 * tree.
 */

interface Znode {
  readonly value: string | null;
  readonly acl: readonly Acl[];
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly pzxid: bigint;
  readonly ctime: bigint;
  readonly mtime: bigint;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: bigint;
  readonly numChildren: number;
  /** The next sequence number. */
  readonly counter: number;
}
type State = Map<string, Znode>;
type Change = readonly [WriteCode, Partial<Txn>];

const zeros = { czxid: 0n, mzxid: 0n, pzxid: 0n, ctime: 0n, mtime: 0n, version: 0, cversion: 0, aversion: 0 };
const blank: Znode = { ...zeros, value: null, acl: openAcl, ephemeralOwner: 0n, numChildren: 0, counter: 0 };
const quota = '/zookeeper/quota/app';

function edit(state: State, znode: string, change: (old: Znode) => Partial<Znode>): void {
  state.set(znode, { ...state.get(znode)!, ...change(state.get(znode)!) });
}

function remove(state: State, znode: string, pzxid: bigint): void {
  state.delete(znode);
  edit(state, parentPath(znode), (old) => ({
    pzxid,
    cversion: old.cversion + 1,
    numChildren: old.numChildren - 1,
  }));
}

export class History extends MemberFolder {
  /** After each step: the tree, the number of sessions, and the step's changes. */
  readonly states: { tree: State; sessions: number; changes: number; sequential: number }[] = [];
  private readonly tree: State = new Map([['/', blank]]);
  private readonly open: bigint[] = [];
  private sequential = 0;

  private get now(): bigint {
    return BigInt(firstMs + this.steps.length * 1_000);
  }

  private finish([type, fields]: Change, session: bigint, changes: number): void {
    this.commit(type, session, fields);
    const { tree, open, sequential } = this;
    this.states.push({ tree: new Map(tree), sessions: open.length, changes, sequential });
  }

  private add(znode: string, value: string | null, session: bigint, kind = 9): Change {
    const { tree, zxid, now } = this;
    const ttl = 3_600_000n;
    const [type, ephemeralOwner] = (
      [
        [ops.create.code, session],
        [ops.create2.code, session],
        [ops.createContainer.code, -(2n ** 63n)],
        [ops.createTTL.code, -(2n ** 56n) + ttl],
      ] as const
    )[kind] ?? [ops.create.code, 0n];
    const acl = this.random(4) === 0 ? annAcl : openAcl;
    const born = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: now, mtime: now };
    tree.set(znode, { ...blank, ...born, value, acl, ephemeralOwner });
    if (!tree.has(parentPath(znode))) tree.set(parentPath(znode), blank);
    edit(tree, parentPath(znode), ({ cversion, numChildren, counter }) => ({
      pzxid: zxid,
      cversion: cversion + 1,
      numChildren: numChildren + 1,
      counter: counter + 1,
    }));
    const parentCVersion = tree.get(parentPath(znode))!.counter;
    const data = value === null ? null : Buffer.from(value);
    return [type, { path: znode, data, acl, ephemeral: kind < 2, ttl, parentCVersion }];
  }

  private change(session: bigint, isPart: boolean): Change {
    const { tree, zxid, now } = this;
    const paths = [...tree.keys()].filter((znode) => !isSystem(znode));
    const znode = paths[this.random(paths.length)]!;
    const kind = this.random(10);
    const old = tree.get(znode)!;
    const value = `é${'v'.repeat(this.random(40))}`;
    if (znode === '/' || (kind < 5 && old.ephemeralOwner <= 0n)) {
      const prefix = znode === '/' ? '' : znode;
      // Few names, so that deleted names are reused.
      const named = `${prefix}/ü${this.random(3)}`;
      const isSequential = tree.has(named) || kind === 0;
      if (isSequential) this.sequential += 1;
      const name = isSequential ? `${prefix}/s-${String(old.counter).padStart(10, '0')}` : named;
      return this.add(name, kind === 1 ? null : value, session, this.random(8));
    }
    if (kind > 7 && old.numChildren === 0 && znode !== '/app') {
      remove(tree, znode, zxid);
      return [
        old.ephemeralOwner < 0n && !isPart ? ops.deleteContainer.code : ops.delete.code,
        { path: znode },
      ];
    }
    if (kind === 7 && !isPart) {
      const acl = [{ perms: 1 + this.random(31), scheme: 'ip', id: '10.0.0.1' }];
      edit(tree, znode, () => ({ acl, aversion: old.aversion + 1 }));
      return [ops.setACL.code, { path: znode, acl, version: old.aversion + 1 }];
    }
    edit(tree, znode, () => ({ value, version: old.version + 1, mzxid: zxid, mtime: now }));
    return [ops.setData.code, { path: znode, data: Buffer.from(value), version: old.version + 1 }];
  }

  private multi(session: bigint, changes: readonly Change[]): Change {
    const { zxid } = this;
    const txns = changes.map(([type, fields]) =>
      Object.assign(new Txn(type, session, 1, zxid, highHalf(zxid), lowHalf(zxid), Number(this.now)), fields),
    );
    return [ops.multi.code, { txns }];
  }

  protected override writeOne(): void {
    const { open, tree } = this;
    const zxid = (this.zxid += 1n);
    const session = open[this.random(open.length || 1)];
    const kind = this.random(18);
    const failure: Change = [ops.error.code, { err: -101 }];
    if (session === undefined || (kind < 2 && tree.size > 1)) {
      open.push(2n ** 56n + zxid);
      return this.finish([ops.createSession.code, { timeoutMs: 4_000 }], open.at(-1)!, 0);
    }
    if (tree.size === 1) {
      const znodes = ['/app', quota, `${quota}/zookeeper_limits`, `${quota}/zookeeper_stats`];
      const changes = znodes.map((znode) => this.add(znode, 'count=999,bytes=-1', session));
      return this.finish(this.multi(session, changes), session, changes.length);
    }
    if (kind === 2) {
      const paths = [...tree].flatMap(([znode, node]) => (node.ephemeralOwner === session ? [znode] : []));
      for (const znode of paths) remove(tree, znode, zxid);
      open.splice(open.indexOf(session), 1);
      return this.finish([ops.closeSession.code, { paths }], session, 0);
    }
    if (kind === 3) return this.finish(this.random(2) ? failure : this.multi(session, [failure]), session, 0);
    if (kind === 4) {
      const data = Buffer.from('server.1=old:2888:3888:participant');
      return this.finish([ops.reconfig.code, { path: '/zookeeper/config', data, version: -1 }], session, 1);
    }
    if (kind > 7) return this.finish(this.change(session, false), session, 1);
    const check: Change = [ops.check.code, { path: '/app', version: 0 }];
    const changes = [check, this.change(session, true), this.change(session, true)];
    this.finish(this.multi(session, changes), session, 2);
  }
}

export const buildFrom = (source: string, request: Partial<BuildRequest> = {}): Promise<BuildResult> =>
  build({ source, out: path.join(temporaryFolder(), 'out'), ids: [1], nowMs: firstMs, ...request });

/** Checks that a member's folder has the model's state after step `index`, without its sessions. */
export async function expectState(folder: string, history: History, index: number): Promise<void> {
  const inner = path.join(folder, 'version-2');
  const [snapshot] = listSnapshots(inner);
  const { database } = await loadBase(snapshot!, true, {});
  const { tree } = database;
  const expected = new Map(history.states.at(index)!.tree);
  for (const [znode, { ephemeralOwner }] of expected)
    if (ephemeralOwner > 0n) remove(expected, znode, snapshot!.zxid);
  const isCompared = (znode: string): boolean => znode !== '/' && !isSystem(znode);
  const actual = new Map<string, Znode>();
  for (const slot of tree.nodes.walk()) {
    const { data, acl, stat } = imageOf(tree, slot);
    const { dataLength, ...rest } = stat;
    const counter = (stat.cversion + stat.numChildren) / 2;
    actual.set(tree.nodes.path(slot) || '/', {
      ...rest,
      value: data && data.toString('utf8', 0, dataLength),
      acl,
      counter,
    });
  }
  const compared = (state: State) => Object.fromEntries([...state].filter(([znode]) => isCompared(znode)));
  expect(compared(actual)).toEqual(compared(expected));
  expect(actual.get('/')!.pzxid).toBe(expected.get('/')!.pzxid);
  const counted = [...expected].filter(([znode]) => znode.startsWith('/app'));
  const bytes = counted.reduce((sum, [, { value }]) => sum + Buffer.byteLength(value ?? ''), 0);
  // Our servers recount quota usage when they load a snapshot, so the file itself is checked.
  if (counted.length > 0)
    expect(fs.readFileSync(snapshot!.path).includes(`count=${counted.length},bytes=${bytes}`)).toBe(true);
  expect([actual.get('/zookeeper/config')!.value, database.sessions.size, database.drift() ?? 0n]).toEqual([
    '',
    0,
    0n,
  ]);
  const read = (file: string): bigint => BigInt(fs.readFileSync(path.join(inner, file), 'utf8'));
  const epoch = snapshot!.zxid / 2n ** 32n;
  expect(['currentEpoch', 'acceptedEpoch', '../myid'].map(read)).toEqual([
    epoch,
    epoch,
    BigInt(path.basename(folder)),
  ]);
}
