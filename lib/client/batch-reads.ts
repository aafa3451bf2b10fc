import type { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl, readAcl, stat as statRecord, type Acl, type Stat } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { writeMultiEnd, writePartHeader } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { ConnectionFault, isConnectionFault } from './faults';
import { OperationsClient } from './operations';
import { ProtocolRequest, type RawReply } from './protocol-request';
import { timerMsMax } from './run-after';
import { keeperError, requestsMax } from './session-client';

/** Reads many znodes with one promise, one timer and few writes to the socket. These reads set no watches. */

/** The errors that concern one znode. Any other error rejects the whole batch. */
export type Unread = 'NONODE' | 'NOAUTH' | 'tooLarge';

export interface ReadReplies {
  readonly exists: { readonly stat: Stat };
  readonly getACL: { readonly acl: readonly Acl[]; readonly stat: Stat };
  readonly getData: { readonly data: Buffer | null; readonly stat: Stat };
  readonly getChildren2: { readonly children: string[]; readonly stat: Stat };
}

export interface BatchReplies<Reply> {
  /** In the order of the paths. */
  readonly results: (Reply | Unread)[];
  /** The time until the first reply, which does not depend on the size of the batch. */
  readonly roundTripMs: number;
}

const decoders: { readonly [Op in keyof ReadReplies]: (body: JuteReader) => ReadReplies[Op] } = {
  exists: (body) => ({ stat: statRecord.read(body) }),
  getACL(body) {
    const acl = readAcl(body);
    // ClickHouse Keeper returns an empty list for the open ACL.
    return { acl: acl.length === 0 ? openAcl : acl, stat: statRecord.read(body) };
  },
  getData: (body) => ({ data: body.buffer(), stat: statRecord.read(body) }),
  getChildren2: (body) => proto.getChildren2Response.read(body),
};

export class BatchReadClient extends OperationsClient {
  /**
   * Whether the current member is known to support `multiRead`, so that it needs no trial. ClickHouse Keeper is left
   * out, because its support depends on a feature flag that its version does not show.
   */
  get hasMultiRead(): boolean {
    const connection = this.connectionManager;
    return (
      connection.attached && !connection.isKeeper && connection.knowledgeOf(ops.multiRead.code) === 'has'
    );
  }

  /** Reads the values of several znodes in one `multiRead` request (3.6+). The member checks the ACL of each. */
  async multiGetData(
    paths: readonly string[],
    { reportsRefusals = true } = {},
  ): Promise<(ReadReplies['getData'] | Unread)[]> {
    const writer = new JuteWriter(4096);
    for (const path of paths) {
      writePartHeader(writer, ops.getData.code, -1);
      writer.ustring(this.toWire(path));
      writer.boolean(false);
    }
    writeMultiEnd(writer);
    const read = (body: JuteReader) =>
      paths.map((path) => {
        const isError = body.int() === ops.error.code;
        body.boolean();
        body.int();
        return isError ? this.unreadFor(body.int(), path, reportsRefusals) : decoders.getData(body);
      });
    return (await this.request({ op: ops.multiRead, path: paths[0] ?? '/', body: writer.view(), read }))
      .value;
  }

  /** Sends one request for each path without waiting for replies. The timeout applies to the pause between replies. */
  async readEach<Op extends keyof ReadReplies>(
    op: Op,
    paths: readonly string[],
  ): Promise<BatchReplies<ReadReplies[Op]>> {
    if (paths.length === 0) return { results: [], roundTripMs: 0 };
    if (this.inFlight + paths.length > requestsMax)
      throw new ConnectionFault('busy', `${this.inFlight} requests are already pending`);
    const writer = new JuteWriter(paths.length * 64);
    const ends = paths.map((path) => {
      writer.ustring(this.toWire(path));
      if (op !== 'getACL') writer.boolean(false);
      this.onRequest();
      return writer.size;
    });
    const bytes = writer.view();
    const requests = ends.map(
      (end, at) => new ProtocolRequest(ops[op].code, bytes.subarray(ends[at - 1] ?? 0, end)),
    );
    this.inFlight += paths.length;
    try {
      if (!this.connectionManager.attached) await this.waitForSession(Date.now() + this.requestTimeoutMs);
      return await this.sendEach(requests, (reply, at) => this.resultOf(op, paths[at]!, reply));
    } finally {
      this.inFlight -= paths.length;
    }
  }

  private sendEach<Reply>(
    requests: readonly ProtocolRequest[],
    resultOf: (reply: RawReply, at: number) => Reply | Unread,
  ): Promise<BatchReplies<Reply>> {
    const connection = this.connectionManager;
    const beganAt = performance.now();
    const results: (Reply | Unread)[] = [];
    let roundTripMs = 0;
    return new Promise((resolve, reject) => {
      let checked = { count: 0, at: Date.now() };
      const timer = setInterval(
        () => {
          if (results.length > checked.count)
            return void (checked = { count: results.length, at: Date.now() });
          fail(new ConnectionFault('timeout', `no answer within ${this.requestTimeoutMs} ms`));
          connection.suspect(checked.at);
        },
        Math.min(this.requestTimeoutMs, timerMsMax),
      );
      let hasFailed = false;
      const fail = (error: Error): void => {
        hasFailed = true;
        clearInterval(timer);
        reject(error);
      };
      // Members reply in order.
      const callback = (error: Error | null, reply?: unknown): void => {
        if (hasFailed) return;
        if (results.length === 0) roundTripMs = performance.now() - beganAt;
        if (isConnectionFault(error, 'authFailed')) return fail(error);
        if (error !== null && !isConnectionFault(error, 'tooLarge'))
          return fail(new ConnectionFault('lost', 'the connection ended'));
        try {
          results.push(error === null ? resultOf(reply as RawReply, results.length) : 'tooLarge');
        } catch (cause) {
          return fail(cause as Error);
        }
        if (results.length < requests.length) return;
        clearInterval(timer);
        resolve({ results, roundTripMs });
      };
      connection.queueAll(requests.map((request) => ({ request, callback })));
    });
  }

  private resultOf<Op extends keyof ReadReplies>(
    op: Op,
    path: string,
    { header, body }: RawReply,
  ): ReadReplies[Op] | Unread {
    if (header.err !== 0) return this.unreadFor(header.err, path);
    const reply = decoders[op](body);
    if (op !== 'getData') this.onStat(path, reply.stat, op === 'getChildren2' ? body.bytes.length : null);
    return reply;
  }

  private unreadFor(code: number, path: string, reportsRefusal = true): Unread {
    if (code === errorCodes.NONODE) return 'NONODE';
    if (code !== errorCodes.NOAUTH) throw keeperError(code, path);
    if (reportsRefusal) this.onRefused(path);
    return 'NOAUTH';
  }
}
