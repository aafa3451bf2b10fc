import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { highHalf, lowHalf } from '@/lib/base/ints';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { ops, type WriteCode } from '@/lib/protocol/ops';
import { isSystem, parentPath } from '@/lib/protocol/path';
import type { Database } from '@/server/processors/database';
import { imageOf } from '@/server/recorder/images';
import { newDatabase } from '@/server/source/source';
import { adler32 } from '@/server/storage/adler32';
import { logFileName, type SnapshotCompression } from '@/server/storage/files';
import { entryMarker, logHeader } from '@/server/storage/log-format';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { Txn, writeTxn } from '@/server/tree/txn';

/** A member's folder with a random history, fuzzy snapshots, and a plain model of the state after each transaction. */

export interface ModelZnode {
  readonly value: string;
  readonly version: number;
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly owner: bigint;
  readonly acl: readonly Acl[];
}
export type Model = ReadonlyMap<string, ModelZnode>;

export interface Step {
  readonly zxid: bigint;
  readonly timeMs: number;
  readonly state: Model;
  readonly log: string;
  /** Where its entry begins. */
  readonly offset: number;
}

export const firstMs = Date.UTC(2026, 0, 31, 14);
export const annAcl: readonly Acl[] = [{ perms: 31, scheme: 'digest', id: 'ann:aGFzaA==' }];

export function modelOf({ tree }: Database): Model {
  const slots = [...tree.nodes.walk()].filter((slot) => slot > 0 && !isSystem(tree.nodes.path(slot)));
  return new Map(
    slots.map((slot) => {
      const { data, acl, stat } = imageOf(tree, slot);
      const { version, czxid, mzxid, ephemeralOwner: owner } = stat;
      return [tree.nodes.path(slot), { value: String(data), version, czxid, mzxid, owner, acl }];
    }),
  );
}

export class MemberFolder {
  readonly steps: Step[] = [];
  readonly snapshots: string[] = [];
  readonly folder: string;
  private readonly database = newDatabase(true);
  private readonly state = new Map<string, ModelZnode>();
  private readonly counts = new Map<string, number>();
  private readonly sessions = new Set<bigint>();
  protected zxid = 0x1_0000_0000n;
  private log: { readonly file: string; bytes: number } | null = null;

  /** Without digests, the files are those of ZooKeeper 3.4. */
  constructor(
    readonly dataDir: string,
    private seed = 1,
    private readonly hasDigests = true,
  ) {
    this.folder = path.join(dataDir, 'version-2');
    mkdirSync(this.folder, { recursive: true });
  }

  protected random(below: number): number {
    this.seed = (Math.imul(this.seed, 1_103_515_245) + 12_345) >>> 0;
    return (this.seed >>> 8) % below;
  }

  private next(key: string): number {
    this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    return this.counts.get(key)!;
  }

  protected commit(type: WriteCode, session: bigint, fields: Partial<Txn>): void {
    const { zxid, database } = this;
    const timeMs = firstMs + this.steps.length * 1_000;
    const txn = Object.assign(new Txn(type, session, 1, zxid, highHalf(zxid), lowHalf(zxid), timeMs), fields);
    database.apply(txn);
    const { highHalf: digestHigh, lowHalf: digestLow } = database.tree.digest;
    const writer = new JuteWriter();
    writeTxn(writer, Object.assign(txn, { hasDigest: this.hasDigests, digestHigh, digestLow }));
    const payload = writer.view();
    const head = Buffer.alloc(12);
    head.writeUInt32BE(adler32(payload, 0, payload.length), 4);
    head.writeInt32BE(payload.length, 8);
    if (this.log === null) {
      this.log = { file: path.join(this.folder, logFileName(zxid)), bytes: logHeader().length };
      writeFileSync(this.log.file, logHeader());
    }
    appendFileSync(this.log.file, Buffer.concat([head, payload, Buffer.of(entryMarker)]));
    this.steps.push({ zxid, timeMs, state: new Map(this.state), log: this.log.file, offset: this.log.bytes });
    this.log.bytes += head.length + payload.length + 1;
  }

  openSession(): bigint {
    const session = 0x100_0000_0000_0000n + (this.zxid += 1n);
    this.sessions.add(session);
    this.commit(ops.createSession.code, session, { timeoutMs: 4_000 });
    return session;
  }

  create(znode: string, value: string, session: bigint, ephemeral = false, acl = openAcl): void {
    const zxid = (this.zxid += 1n);
    this.state.set(znode, {
      value,
      version: 0,
      czxid: zxid,
      mzxid: zxid,
      owner: ephemeral ? session : 0n,
      acl,
    });
    const parentCVersion = this.next(`children ${parentPath(znode)}`);
    this.commit(ops.create.code, session, {
      path: znode,
      data: Buffer.from(value),
      ephemeral,
      acl,
      parentCVersion,
    });
  }

  set(znode: string, value: string, session: bigint): void {
    const before = this.state.get(znode)!;
    const version = before.version + 1;
    this.state.set(znode, { ...before, value, version, mzxid: (this.zxid += 1n) });
    this.commit(ops.setData.code, session, { path: znode, data: Buffer.from(value), version });
  }

  reconfigure(lines: string): void {
    this.zxid += 1n;
    this.commit(ops.reconfig.code, 1n, { path: '/zookeeper/config', data: Buffer.from(lines), version: -1 });
  }

  private closeSession(session: bigint): void {
    const paths = [...this.state].flatMap(([znode, { owner }]) => (owner === session ? [znode] : []));
    for (const znode of paths) this.state.delete(znode);
    this.sessions.delete(session);
    this.zxid += 1n;
    this.commit(ops.closeSession.code, session, { paths: this.hasDigests ? paths : null });
  }

  protected writeOne(): void {
    const session = [...this.sessions][this.random(this.sessions.size || 1)];
    const paths = [...this.state.keys()];
    const kind = this.random(12);
    const znode = paths[this.random(paths.length || 1)];
    const value = `value ${this.steps.length}`;
    if (session === undefined || kind === 0) return void this.openSession();
    if (kind === 1) return this.closeSession(session);
    if (znode === undefined || kind < 7) {
      const parent = znode !== undefined && kind > 2 && this.state.get(znode)!.owner === 0n ? znode : '';
      return this.create(`${parent}/n${this.steps.length}`, value, session, kind === 6);
    }
    if (kind < 10 || paths.some((other) => parentPath(other) === znode))
      return this.set(znode, value, session);
    this.zxid += 1n;
    if (kind === 10) {
      this.state.delete(znode);
      return this.commit(ops.delete.code, session, { path: znode });
    }
    this.state.set(znode, { ...this.state.get(znode)!, acl: annAcl });
    this.commit(ops.setACL.code, session, { path: znode, acl: annAcl, version: this.next(`acl ${znode}`) });
  }

  write(count: number): this {
    for (let done = 0; done < count; done += 1) this.writeOne();
    return this;
  }

  rollLog(): this {
    this.log = null;
    return this;
  }

  newEpoch(): this {
    this.zxid = (this.zxid | 0xffff_ffffn) + 1n;
    return this.rollLog();
  }

  /** Writes up to `meanwhile` transactions while the snapshot is taken. */
  async snapshot(meanwhile = 0, compression: SnapshotCompression = 'none'): Promise<string> {
    const cursor = this.rollLog().database.beginSnapshot();
    let left = meanwhile;
    const writeNodes = (writer: JuteWriter): boolean => {
      if (left-- > 0) this.writeOne();
      return cursor.writeNodes(writer, 2);
    };
    const options = { snapDir: this.folder, compression, hasDigest: this.hasDigests, isUrgent: true };
    this.snapshots.push(await writeSnapshot({ ...cursor, writeNodes }, options));
    return this.snapshots.at(-1)!;
  }
}
