import { errorCodes } from '@/lib/protocol/errors';
import type { MultiOp, MultiResult } from '@/lib/protocol/multi';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import { sequenceMax } from '@/lib/base/sequence-numbers';
import type { World } from '../world';
import type { MemberConnection } from './member-connection';
import { Tree, type Change, type Txn } from './tree';

/** A model of ZooKeeper: a total order of writes, members that apply them with a delay, and sessions. */

export interface Session {
  readonly id: bigint;
  readonly timeoutMs: number;
  heardAtMs: number;
  isOver: boolean;
  /** The client's current connection. Requests on older connections are rejected. */
  connection: MemberConnection | null;
}

/** One member. It has all writes up to some point. */
export class Member {
  readonly tree = new Tree();
  readonly connections = new Set<MemberConnection>();
  private applied = 0;

  constructor(private readonly log: readonly Txn[]) {}

  catchUp(): void {
    while (this.applied < this.log.length) {
      const txn = this.log[this.applied++]!;
      this.tree.apply(txn, (...heard) => {
        for (const connection of this.connections) connection.heard(...heard);
      });
      if (txn.ended === null) continue;
      for (const connection of [...this.connections])
        if (connection.session?.id === txn.ended) connection.close();
    }
  }
}

type CreateOp = Extract<MultiOp, { readonly flags: number }>;

const expiryEveryMs = 100;
const lagMaxMs = 300;
const closingMaxMs = 500;
const sequential = [createFlags.ephemeralSequential, createFlags.persistentSequential];
const ephemeral = [createFlags.ephemeral, createFlags.ephemeralSequential];

export class Ensemble {
  isDown = false;
  /** The leader's tree. */
  readonly tree = new Tree();
  readonly members: readonly Member[];
  readonly sessions = new Map<bigint, Session>();
  requests = 0;
  hasEndedSessions = false;
  /** Called for each write as it happens. */
  onWrite: (change: Change) => void = () => undefined;
  private readonly log: Txn[] = [];

  constructor(
    readonly world: World,
    count: number,
  ) {
    this.members = Array.from({ length: count }, () => new Member(this.log));
    this.expireLater();
  }

  private expireLater(): void {
    this.world.after(expiryEveryMs, () => {
      const { nowMs } = this.world;
      for (const session of this.sessions.values())
        if (!this.isDown && nowMs - session.heardAtMs > session.timeoutMs) this.endSession(session);
      this.expireLater();
    });
  }

  /** Stops all members. The next leader gives each session its full timeout again. */
  outage(forMs: number): void {
    if (this.isDown) return;
    this.world.log(() => `the ensemble is down for ${forMs} ms`);
    this.isDown = true;
    for (const { connections } of this.members) for (const connection of [...connections]) connection.close();
    this.world.after(forMs, () => {
      this.isDown = false;
      for (const session of this.sessions.values()) session.heardAtMs = this.world.nowMs;
    });
  }

  openSession(timeoutMs: number): Session {
    const id = BigInt(this.sessions.size + 1) << 8n;
    const { nowMs: heardAtMs } = this.world;
    const session: Session = { id, timeoutMs, heardAtMs, isOver: false, connection: null };
    this.sessions.set(id, session);
    return session;
  }

  endSession(session: Session): void {
    if (session.isOver) return;
    session.isOver = this.hasEndedSessions = true;
    this.world.log(() => `session ${session.id.toString(16)} ends`);
    // Its client is rejected at once, but its ephemerals are deleted only when the leader processes the close.
    this.world.after(this.world.random.int(0, closingMaxMs), () => {
      const own = [...this.tree.nodes].filter(([, { owner }]) => owner === session.id);
      this.commit(
        own.map(([path]) => ({ kind: 'delete', path })),
        session.id,
      );
    });
  }

  private commit(changes: readonly Change[], ended: bigint | null = null): void {
    const txn: Txn = { zxid: this.tree.zxid + 1n, changes, ended };
    this.tree.apply(txn, () => undefined);
    for (const change of changes) {
      this.world.log(() => `${txn.zxid}: ${change.kind} ${change.path}`);
      this.onWrite(change);
    }
    this.log.push(txn);
    for (const member of this.members)
      this.world.after(this.world.random.int(0, lagMaxMs), () => member.catchUp());
  }

  /** Makes a change as another client. Does nothing if the change fails. */
  intervene(...operations: MultiOp[]): void {
    this.write(operations, 0n);
  }

  /** Applies all operations or none, in the leader's order. On failure, returns the error code and the operation's index. */
  write(
    operations: readonly MultiOp[],
    owner: bigint,
  ): { readonly results: MultiResult[] } | { readonly code: number; readonly index: number } {
    const plan = new Plan(this.tree, owner, this.world.random);
    const paths: string[] = [];
    for (const [index, operation] of operations.entries()) {
      const outcome = plan.add(operation);
      if (typeof outcome === 'number') return { code: outcome, index };
      paths.push(outcome);
    }
    this.commit(plan.changes);
    return {
      results: operations.map(({ op }, index) => {
        const path = paths[index]!;
        if (op === 'delete' || op === 'check') return { op };
        if (op === 'create') return { op, path };
        const stat = this.tree.stat(path);
        return op === 'setData' ? { op, stat } : { op: 'create2', path, stat };
      }),
    };
  }
}

/** The changes that a transaction would make, validated against the tree and its own earlier operations. */
class Plan {
  readonly changes: Change[] = [];

  constructor(
    private readonly tree: Tree,
    private readonly owner: bigint,
    private readonly random: World['random'],
  ) {}

  private exists(path: string): boolean {
    const last = this.changes.findLast((change) => change.path === path);
    return last === undefined ? this.tree.nodes.has(path) : last.kind !== 'delete';
  }

  /** Returns the affected path, or an error code. */
  add(operation: MultiOp): string | number {
    const { path } = operation;
    if ('flags' in operation) return this.create(operation);
    if (!this.exists(path)) return errorCodes.NONODE;
    const node = this.tree.nodes.get(path);
    if (operation.version !== -1 && operation.version !== (node?.version ?? 0)) return errorCodes.BADVERSION;
    if (operation.op === 'setData') this.changes.push({ kind: 'set', path, data: operation.data });
    if (operation.op !== 'delete') return path;
    if ((node?.children.size ?? 0) > 0) return errorCodes.NOTEMPTY;
    this.changes.push({ kind: 'delete', path });
    return path;
  }

  /** Formats like Java's %010d. After the maximum, creates in quick succession get negative numbers. */
  private numberOf(created: number): string {
    if (created === sequenceMax && this.random.chance(0.3)) return String(this.random.int(0, 9) - 2 ** 31);
    return String(created).padStart(10, '0');
  }

  private create({ path: asked, flags, data }: CreateOp): string | number {
    const parent = this.tree.nodes.get(parentPath(asked));
    if (parent === undefined) return errorCodes.NONODE;
    const isSequential = sequential.some((flag) => flag === flags);
    const path = isSequential ? asked + this.numberOf(parent.created) : asked;
    if (nodeName(path) === '' || this.exists(path)) return errorCodes.NODEEXISTS;
    const owner = ephemeral.some((flag) => flag === flags) ? this.owner : 0n;
    this.changes.push({ kind: 'create', path, data, owner });
    return path;
  }
}
