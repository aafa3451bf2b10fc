import { JuteWriter } from '@/lib/jute/writer';
import { writeMultiEnd, writePartHeader } from '@/lib/protocol/multi';
import { checkAllOpsHandled, ops, type WriteCode } from '@/lib/protocol/ops';
import type { DataTree } from '@/server/tree/data-tree';
import { isCreateType, type Txn } from '@/server/tree/txn';
import type { Audit } from './audit';
import { beginReply, endReply } from './client';
import type { Database } from './database';
import type { PipelineMeter } from './meter';
import type { PendingWrite } from './request-path';
import { writeStat } from './stat-reply';

/**
 * Applies durable transactions and replies to the clients that sent them (the write half of Apache's
 * FinalRequestProcessor). Watch events are written while a transaction is applied, so they precede its reply.
 */
export class FinalProcessor {
  private readonly tree: DataTree;
  /** The results of the current multi. Each operation's Stat must be read before the next operation changes it. */
  private readonly results = new JuteWriter(1024);
  /** The number of TTL znodes before the current transaction or multi operation. */
  private ttlCount = 0;

  constructor(
    private readonly database: Database,
    private readonly meter: PipelineMeter,
    /** Null if the audit log is disabled. */
    private readonly audit: Audit | null,
  ) {
    this.tree = database.tree;
  }

  /** Applies a write and replies, unless the client is gone or it is a createSession. Returns the reply's size. */
  finish(write: PendingWrite): number {
    return this.audit === null ? this.applyAndAnswer(write) : this.finishAudited(write, this.audit);
  }

  private finishAudited(write: PendingWrite, audit: Audit): number {
    const { txn, client, asked } = write;
    const ephemerals = txn.type === ops.closeSession.code ? this.ephemeralsEndingWith(txn) : null;
    const sent = this.applyAndAnswer(write);
    if (ephemerals !== null) audit.sessionEnded(txn.clientId, ephemerals);
    if (client !== null && asked) audit.done(asked, txn, client.remoteAddress);
    return sent;
  }

  /** Returns the session's ephemerals: first those that the transaction lists, in its order, then the rest. */
  private ephemeralsEndingWith({ clientId, paths }: Txn): string[] {
    const own = this.tree.ephemerals(clientId);
    const listed = (paths ?? []).filter((path) => own.has(path));
    return [...new Set([...listed, ...own])];
  }

  private applyAndAnswer({ txn, type, client, withStat }: PendingWrite): number {
    const answering = client !== null && client.phase === 'open';
    this.ttlCount = this.tree.ttls.size;
    if (txn.type === ops.multi.code && answering) {
      this.results.reset();
      let index = 0;
      this.database.apply(txn, (part) => {
        this.measure(part);
        this.writeResult(part, withStat?.has(index) ?? false);
        index += 1;
      });
    } else {
      this.database.apply(txn);
      this.measure(txn);
    }
    if (!answering || type === ops.createSession.code) return 0;
    const writer = client.io.output();
    const err = txn.type === ops.error.code ? txn.err : 0;
    const start = beginReply(writer, txn.cxid, txn.zxidHigh, txn.zxidLow, err);
    if (err === 0) this.writeBody(writer, type as WriteCode, txn);
    return endReply(writer, start);
  }

  private measure(txn: Txn): void {
    const { type, path } = txn;
    if (isCreateType(type) || type === ops.setData.code) this.meter.nodeWritten(path, txn.data?.length ?? 0);
    else if (type === ops.delete.code) this.meter.nodeWritten(path, 0);
    const { size } = this.tree.ttls;
    if (size !== this.ttlCount) this.meter.ttlNodesChanged(size - this.ttlCount);
    this.ttlCount = size;
  }

  private writeBody(writer: JuteWriter, type: WriteCode, txn: Txn): void {
    switch (type) {
      case ops.create.code:
        return writer.ustring(txn.path);
      case ops.create2.code:
      case ops.createContainer.code:
      case ops.createTTL.code:
        writer.ustring(txn.path);
        return writeStat(writer, this.tree, this.tree.nodes.find(txn.path));
      case ops.reconfig.code:
        writer.buffer(txn.data);
        return writeStat(writer, this.tree, this.tree.nodes.find(txn.path));
      case ops.setData.code:
        return writeStat(writer, this.tree, txn.slot);
      case ops.setACL.code:
        return writeStat(writer, this.tree, this.tree.nodes.find(txn.path));
      case ops.multi.code:
        return this.writeResults(writer, txn);
      case ops.delete.code:
      case ops.deleteContainer.code:
      case ops.check.code:
      case ops.createSession.code:
      case ops.closeSession.code:
      case ops.error.code:
        return;
      default:
        checkAllOpsHandled(type);
    }
  }

  private writeResult(part: Txn, withStat: boolean): void {
    const writer = this.results;
    const hasStat = isCreateType(part.type) && (withStat || part.type !== ops.create.code);
    const replyType = hasStat ? ops.create2.code : part.type;
    writePartHeader(writer, replyType, 0);
    this.writeBody(writer, replyType, part);
  }

  /** Writes the results collected while applying, or one error per operation if the multi failed. */
  private writeResults(writer: JuteWriter, multi: Txn): void {
    if (multi.txns.some((part) => part.type === ops.error.code)) {
      for (const part of multi.txns) {
        const err = part.type === ops.error.code ? part.err : 0;
        writePartHeader(writer, ops.error.code, err);
        writer.int(err);
      }
    } else {
      writer.raw(this.results.view());
    }
    writeMultiEnd(writer);
  }
}
