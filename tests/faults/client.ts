import type { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl, type Acl, type Stat } from '@/lib/protocol/data';
import {
  readMultiReply,
  writeMultiEnd,
  writeMultiRequest,
  writePartHeader,
  type MultiOp,
} from '@/lib/protocol/multi';
import { ops, type OpName } from '@/lib/protocol/ops';
import {
  create2Response,
  createFlags,
  getChildrenResponse,
  getDataRequest,
  getDataResponse,
  multiHeader,
  setDataResponse,
  type CreateMode,
} from '@/lib/protocol/proto';
import type { Random } from '../sim/random';
import type { Entry, EntryOp } from './history';
import { FaultSession, type Address, type Reply } from './session';

/**
 * One client of a fault run. It uses one session at a time, runs one operation at a time, and records each in the
 * history.
 */

interface Call {
  readonly op: OpName;
  readonly body: Record<string, unknown> | Buffer | null;
}

/** The result from a reply's body. A rejected multi reports its failure only there. */
type Seen = Partial<Pick<Entry, 'madeAt' | 'value' | 'names' | 'outcome' | 'error'>>;

export interface Account {
  readonly path: string;
  readonly amount: number;
  readonly version: number;
}

const hex = (sessionId: bigint): string => BigInt.asUintN(64, sessionId).toString(16);
const noChange = (): Seen => ({});
/** Marks the padding that makes values large. The history omits the padding. */
const fillerMark = '|';
const text = (data: Buffer | null): string => data?.toString().split(fillerMark, 1)[0] ?? '';
const changed = ({ mzxid }: Stat): Seen => ({ madeAt: mzxid });

export class FaultClient {
  private current: FaultSession | null = null;
  private retired = false;

  constructor(
    readonly name: string,
    private readonly members: readonly Address[],
    readonly random: Random,
    private readonly entries: Entry[],
    private readonly sessionTimeoutMs: number,
    /** A znode that is written before a read, so that the read sees everything a quorum has committed. */
    private readonly barrier: string,
  ) {}

  /** Returns the current session once it is connected, or else a new one. */
  private async ready(): Promise<FaultSession> {
    for (;;) {
      if (this.retired) throw new Error(`the run is over for ${this.name}`);
      if (this.current === null || this.current.over) {
        const session: FaultSession = new FaultSession(
          this.members,
          this.random,
          this.sessionTimeoutMs,
          (path) => this.heard(session, path),
        );
        this.current = session;
      }
      const session = this.current;
      if (await session.connected()) return session;
    }
  }

  private heard(session: FaultSession, path: string): void {
    const now = performance.now();
    this.record(session, 'event', path, 'ok', { invokedMs: now, repliedMs: now, zxid: 0n, error: 0 }, {});
  }

  private record(
    { sessionId, host }: FaultSession,
    op: EntryOp,
    path: string,
    outcome: Entry['outcome'],
    times: Pick<Reply, 'invokedMs' | 'repliedMs' | 'zxid' | 'error'>,
    seen: Seen,
  ): Entry {
    const { invokedMs, repliedMs, zxid, error } = times;
    const entry: Entry = {
      client: this.name,
      session: hex(sessionId),
      member: host,
      op,
      path,
      outcome,
      error,
      invokedMs,
      repliedMs: outcome === 'unknown' ? Infinity : repliedMs,
      zxid,
      madeAt: 0n,
      value: '',
      names: [],
      ...seen,
    };
    this.entries.push(entry);
    return entry;
  }

  /** Pipelines the calls. The last one gives the result, which counts only if the earlier ones succeeded. */
  private async perform(
    op: EntryOp,
    path: string,
    calls: readonly Call[],
    see: (body: JuteReader) => Seen,
    meant: Seen = {},
    within?: FaultSession,
  ): Promise<Entry> {
    const session = within ?? (await this.ready());
    const invokedMs = performance.now();
    return new Promise((resolve) => {
      let sure = true;
      for (const [index, call] of calls.entries())
        session.call(call.op, call.body, (reply) => {
          if (index < calls.length - 1) {
            sure &&= reply.outcome === 'ok';
            return;
          }
          const outcome = sure ? reply.outcome : 'unknown';
          const seen = { ...meant, ...(outcome === 'ok' ? see(reply.body!) : {}) };
          if (op === 'read' && outcome === 'ok') session.watch(path);
          resolve(this.record(session, op, path, outcome, { ...reply, invokedMs }, seen));
        });
    });
  }

  /** Puts a write before the call, so that its reply reflects everything acknowledged to any client earlier. */
  private behindQuorum(call: Call): readonly Call[] {
    return [{ op: 'setData', body: { path: this.barrier, data: Buffer.alloc(0), version: -1 } }, call];
  }

  write(path: string, value: string, fillerBytes = 0): Promise<Entry> {
    const filler = fillerBytes === 0 ? '' : fillerMark + '.'.repeat(fillerBytes);
    return this.set('write', path, value, value + filler);
  }

  /** Writes only in the session that created `lock`, because the lock ends with that session. Returns null otherwise. */
  async fence(path: string, value: string, lock: Entry): Promise<Entry | null> {
    const session = await this.ready();
    return hex(session.sessionId) === lock.session ? this.set('fence', path, value, value, session) : null;
  }

  private set(
    op: 'write' | 'fence',
    path: string,
    value: string,
    data: string,
    within?: FaultSession,
  ): Promise<Entry> {
    const call: Call = { op: 'setData', body: { path, data: Buffer.from(data), version: -1 } };
    const see = (reader: JuteReader): Seen => changed(setDataResponse.read(reader).stat);
    return this.perform(op, path, [call], see, { value }, within);
  }

  read(path: string, how: 'read' | 'syncRead' | 'quorumRead'): Promise<Entry> {
    const call: Call = { op: 'getData', body: { path, watch: how === 'read' } };
    const calls = {
      read: [call],
      syncRead: [{ op: 'sync', body: { path } } as const, call],
      quorumRead: this.behindQuorum(call),
    }[how];
    return this.perform(how, path, calls, (reader) => {
      const { data, stat } = getDataResponse.read(reader);
      return { ...changed(stat), value: text(data) };
    });
  }

  create(
    op: 'add' | 'ephemeral' | 'sequence',
    path: string,
    mode: CreateMode,
    acl: readonly Acl[] = openAcl,
  ): Promise<Entry> {
    const body = { path, data: Buffer.alloc(0), acl: [...acl], flags: createFlags[mode] };
    return this.perform(op, path, [{ op: 'create2', body }], (reader) => {
      const made = create2Response.read(reader);
      return { madeAt: made.stat.czxid, value: made.path! };
    });
  }

  remove(path: string): Promise<Entry> {
    return this.perform('remove', path, [{ op: 'delete', body: { path, version: -1 } }], noChange);
  }

  list(path: string): Promise<Entry> {
    const calls = this.behindQuorum({ op: 'getChildren', body: { path, watch: false } });
    return this.perform('list', path, calls, (reader) => ({
      names: getChildrenResponse.read(reader).children.map((name) => name!),
    }));
  }

  /** Returns the children as this session's member sees them. Not recorded in the history. */
  async children(path: string): Promise<readonly string[] | null> {
    const session = await this.ready();
    const reply = await new Promise<Reply>((resolve) =>
      session.call('getChildren', { path, watch: false }, resolve),
    );
    return reply.body === null ? null : getChildrenResponse.read(reply.body).children.map((name) => name!);
  }

  /** Reads all accounts atomically. */
  async total(parent: string, paths: readonly string[]): Promise<readonly Account[]> {
    const writer = new JuteWriter();
    for (const path of paths) {
      multiHeader.write(writer, { type: ops.getData.code, done: false, err: -1 });
      getDataRequest.write(writer, { path, watch: false });
    }
    multiHeader.write(writer, { type: -1, done: true, err: -1 });
    let accounts: readonly Account[] = [];
    await this.perform('total', parent, [{ op: 'multiRead', body: writer.copy() }], (reader) => {
      accounts = paths.map((path) => {
        multiHeader.read(reader);
        const { data, stat } = getDataResponse.read(reader);
        return { path, amount: Number(text(data)), version: stat.version };
      });
      return { value: String(accounts.reduce((sum, { amount }) => sum + amount, 0)) };
    });
    return accounts;
  }

  transfer(parent: string, from: Account, to: Account, amount: number): Promise<Entry> {
    const set = ({ path, version }: Account, left: number): MultiOp => ({
      op: 'setData',
      path,
      data: Buffer.from(String(left)),
      version,
    });
    const writer = new JuteWriter();
    writeMultiRequest(writer, [set(from, from.amount - amount), set(to, to.amount + amount)]);
    return this.perform('transfer', parent, [{ op: 'multi', body: writer.copy() }], (reader) => {
      const results = readMultiReply(reader);
      const refusal = results.find((result) => result.op === 'error' && result.code !== 0);
      if (refusal?.op === 'error') return { outcome: 'failed', error: refusal.code };
      const [first] = results;
      if (first?.op !== 'setData') throw new Error(`a multi of two setData was answered with ${first?.op}`);
      return changed(first.stat);
    });
  }

  /**
   * Connects a separate session to the member, then sends multis that have no path. Returns a function that ends the
   * session.
   */
  async askNonsense(member: Address, connected: () => void): Promise<() => void> {
    const session = new FaultSession([member], this.random, this.sessionTimeoutMs, () => {});
    const writer = new JuteWriter();
    writePartHeader(writer, ops.setData.code, -1);
    writer.ustring(null);
    writer.buffer(null);
    writer.int(-1);
    writeMultiEnd(writer);
    const body = writer.copy();
    await session.connected();
    connected();
    for (let count = 0; count < 3; count += 1) session.call('multi', body, () => {});
    return () => session.end();
  }

  /** Reconnects the current session to a random member. */
  move(): void {
    this.current?.drop();
  }

  /** Closes the session with a closeSession request. */
  async close(): Promise<void> {
    const session = this.current;
    if (session === null || session.over) return;
    await this.perform('close', '', [{ op: 'closeSession', body: null }], noChange);
    this.vanish();
  }

  /** Abandons the session, so that it expires. */
  vanish(): void {
    this.current?.end();
  }

  /** Aborts pending operations, and starts no new ones. */
  retire(): void {
    this.retired = true;
    this.vanish();
  }
}
