import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { readMultiRequest, writeMultiReply, type MultiOp, type MultiResult } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import type { Ensemble, Member, Session } from './ensemble';

/** A member's side of a connection: the part of ZooKeeper's protocol that the recipes use. */

type Write = (writer: JuteWriter) => void;
type Kind = 'data' | 'child';

const { eventTypes, xids } = proto;
const sessionMaxMs = 40_000;

export class MemberConnection {
  session: Session | null = null;
  private isOpen = true;
  private readonly watches: Record<Kind, Set<string>> = { data: new Set(), child: new Set() };

  constructor(
    private readonly ensemble: Ensemble,
    private readonly member: Member,
    private readonly send: (bytes: Buffer) => void,
    private readonly ended: () => void,
  ) {
    member.connections.add(this);
  }

  get watchCount(): number {
    return this.watches.data.size + this.watches.child.size;
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.member.connections.delete(this);
    this.ended();
  }

  /** Handles incoming frames. Each chunk from a client contains only whole frames. */
  receive(chunk: Buffer): void {
    for (let at = 0; this.isOpen && at < chunk.length;) {
      const length = chunk.readInt32BE(at);
      this.frame(new JuteReader(chunk.subarray(at + 4, at + 4 + length)));
      at += 4 + length;
    }
  }

  private frame(reader: JuteReader): void {
    if (this.session === null) return this.hello(proto.connectRequest.read(reader));
    const { session } = this;
    if (session.isOver || session.connection !== this) return this.close();
    this.ensemble.requests += 1;
    session.heardAtMs = this.ensemble.world.nowMs;
    const { xid, type } = proto.requestHeader.read(reader);
    if (type === ops.ping.code) return this.reply(xids.ping, 0);
    if (type === ops.closeSession.code) {
      this.ensemble.endSession(session);
      this.reply(xid, 0);
      return this.close();
    }
    this.request(xid, type, reader);
  }

  private hello({ sessionId, timeOut, lastZxidSeen }: proto.ConnectRequest): void {
    // Real members also reject clients that have seen a later zxid.
    if (lastZxidSeen > this.member.tree.zxid) return this.close();
    const known = this.ensemble.sessions.get(sessionId);
    if (sessionId !== 0n && (known === undefined || known.isOver)) {
      this.welcome(0n, 0);
      return this.close();
    }
    const session = known ?? this.ensemble.openSession(Math.min(timeOut, sessionMaxMs));
    session.connection?.close();
    session.connection = this;
    session.heardAtMs = this.ensemble.world.nowMs;
    this.session = session;
    this.welcome(session.id, session.timeoutMs);
  }

  private welcome(sessionId: bigint, timeOut: number): void {
    this.frameOut((writer) => {
      proto.connectResponse.write(writer, {
        protocolVersion: 0,
        timeOut,
        sessionId,
        passwd: Buffer.alloc(16),
      });
      writer.boolean(false);
    });
  }

  private request(xid: number, type: number, reader: JuteReader): void {
    const { tree } = this.member;
    switch (type) {
      case ops.sync.code: {
        const { path } = proto.syncRequest.read(reader);
        this.member.catchUp();
        return this.reply(xid, 0, (writer) => proto.syncResponse.write(writer, { path }));
      }
      case ops.exists.code:
      case ops.getData.code:
      case ops.getChildren2.code: {
        const { path, watch } = proto.existsRequest.read(reader);
        const node = tree.nodes.get(path);
        const kind: Kind = type === ops.getChildren2.code ? 'child' : 'data';
        if (watch && (node !== undefined || type === ops.exists.code)) this.watches[kind].add(path);
        if (node === undefined) return this.reply(xid, errorCodes.NONODE);
        const stat = tree.stat(path);
        return this.reply(xid, 0, (writer) => {
          if (type === ops.exists.code) proto.existsResponse.write(writer, { stat });
          else if (type === ops.getData.code) proto.getDataResponse.write(writer, { data: node.data, stat });
          else proto.getChildren2Response.write(writer, { children: [...node.children], stat });
        });
      }
      case ops.getACL.code: {
        const { path } = proto.getAclRequest.read(reader);
        if (!tree.nodes.has(path)) return this.reply(xid, errorCodes.NONODE);
        const stat = tree.stat(path);
        return this.reply(xid, 0, (writer) =>
          proto.getAclResponse.write(writer, { acl: [...openAcl], stat }),
        );
      }
      case ops.setWatches.code:
        return this.setWatches(proto.setWatches.read(reader));
      case ops.removeWatches.code: {
        const { path, type: asked } = proto.removeWatchesRequest.read(reader);
        const hadWatch = this.watches[asked === proto.watcherTypes.children ? 'child' : 'data'].delete(path);
        return this.reply(xid, hadWatch ? 0 : errorCodes.NOWATCHER);
      }
      case ops.multi.code:
        return this.multi(xid, readMultiRequest(reader));
      default:
        return this.single(xid, type, reader);
    }
  }

  private single(xid: number, type: number, reader: JuteReader): void {
    const operation = readWrite(type, reader);
    if (operation === null) throw new Error(`the model knows no operation ${type}`);
    const outcome = this.ensemble.write([operation], this.session!.id);
    this.member.catchUp();
    if ('code' in outcome) return this.reply(xid, outcome.code);
    const [result] = outcome.results as [MultiResult];
    this.reply(xid, 0, (writer) => {
      if (result.op === 'create2') proto.create2Response.write(writer, result);
      else if (result.op === 'setData') proto.setDataResponse.write(writer, result);
    });
  }

  private multi(xid: number, operations: readonly MultiOp[]): void {
    const outcome = this.ensemble.write(operations, this.session!.id);
    this.member.catchUp();
    const results: MultiResult[] =
      'results' in outcome
        ? outcome.results
        : operations.map((_, index) => {
            const after = index > outcome.index ? errorCodes.RUNTIMEINCONSISTENCY : 0;
            return { op: 'error', code: index === outcome.index ? outcome.code : after };
          });
    this.reply(xid, 0, (writer) => writeMultiReply(writer, results));
  }

  // Watches.

  heard(type: number, path: string, watched: Kind | 'both'): void {
    const kinds: Kind[] = watched === 'both' ? ['data', 'child'] : [watched];
    const has = kinds.map((kind) => this.watches[kind].delete(path));
    if (has.includes(true)) this.tell(type, path);
  }

  private tell(type: number, path: string): void {
    this.reply(xids.notification, 0, (writer) =>
      proto.watcherEvent.write(writer, { type, state: proto.eventStateSyncConnected, path }),
    );
  }

  /** Sends events at once for changes that the client missed, and registers the other watches again. */
  private setWatches(asked: {
    readonly relativeZxid: bigint;
    readonly dataWatches: readonly (string | null)[] | null;
    readonly existWatches: readonly (string | null)[] | null;
    readonly childWatches: readonly (string | null)[] | null;
  }): void {
    const { nodes } = this.member.tree;
    const since = asked.relativeZxid;
    const each = (
      paths: readonly (string | null)[] | null,
      kind: Kind,
      missed: (path: string) => number | null,
    ) => {
      for (const path of (paths ?? []) as string[]) {
        const type = missed(path);
        if (type === null) this.watches[kind].add(path);
        else this.tell(type, path);
      }
    };
    each(asked.dataWatches, 'data', (path) => {
      const node = nodes.get(path);
      if (node === undefined) return eventTypes.NodeDeleted;
      return node.mzxid > since ? eventTypes.NodeDataChanged : null;
    });
    each(asked.existWatches, 'data', (path) => (nodes.has(path) ? eventTypes.NodeCreated : null));
    each(asked.childWatches, 'child', (path) => {
      const node = nodes.get(path);
      if (node === undefined) return eventTypes.NodeDeleted;
      return node.pzxid > since ? eventTypes.NodeChildrenChanged : null;
    });
    this.reply(xids.setWatches, 0);
  }

  // Output.

  private reply(xid: number, err: number, body: Write = () => undefined): void {
    this.frameOut((writer) => {
      proto.replyHeader.write(writer, { xid, zxid: this.member.tree.zxid, err });
      if (err === 0) body(writer);
    });
  }

  private frameOut(write: Write): void {
    if (!this.isOpen) return;
    const writer = new JuteWriter(256);
    writer.int(0);
    write(writer);
    writer.patchInt(0, writer.size - 4);
    this.send(writer.copy());
  }
}

function readWrite(type: number, reader: JuteReader): MultiOp | null {
  switch (type) {
    case ops.create2.code:
    case ops.createContainer.code: {
      const { path, data, flags } = proto.createRequest.read(reader);
      return { op: 'create2', path, data, flags, acl: openAcl };
    }
    case ops.setData.code:
      return { op: 'setData', ...proto.setDataRequest.read(reader) };
    case ops.delete.code:
      return { op: 'delete', ...proto.deleteRequest.read(reader) };
    default:
      return null;
  }
}
