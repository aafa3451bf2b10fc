import 'server-only';
import type { MultiOp, MultiResult } from '@/lib/protocol/multi';
import { ZooKeeperClient } from '@/lib/client/client';
import type { ClientOptions } from '@/lib/client/client-options';
import type { RequestShape } from '@/lib/client/request-shape';
import type { Answered } from '@/lib/client/session-client';
import { ConnectionFault } from '@/lib/client/faults';
import { frameBytesOf } from '@/lib/client/protocol-request';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import type { LongLists } from './long-lists';
import type { OwnWrites } from './own-writes';
import { alwaysAcceptedBytes, type RequestLimit } from './request-limit';
import { currentJournaledWrite } from './journaled-writes';

/**
 * The client of the console's session. It tracks its writes, rejects requests that are too large for the members, and
 * does not request a child list that has closed the connection before.
 */
export class WritingClient extends ZooKeeperClient {
  constructor(
    private readonly written: OwnWrites,
    private readonly lists: LongLists,
    private readonly limit: () => Promise<RequestLimit>,
    private readonly onUnjournaled: (zxid: bigint) => void,
    options: ClientOptions,
  ) {
    super({
      ...options,
      requestBytesMax: Infinity,
      onStat: (path, stat, listBytes) => {
        lists.note(path, stat.numChildren);
        options.onStat?.(path, stat, listBytes);
      },
    });
  }

  protected override request<T>(requestShape: RequestShape<T>): Promise<Answered<T>> {
    if (requestShape.op.code === ops.getChildren2.code) return this.requestList(requestShape);
    const isLarge = frameBytesOf(requestShape.body) > alwaysAcceptedBytes;
    const answer = isLarge ? this.requestLarge(requestShape) : super.request(requestShape);
    if (!requestShape.op.write) return answer;
    this.noteWrite(answer);
    return this.written.track(answer);
  }

  /** Passes the write's session and zxid to the journal, or records that the journal does not have this write. */
  private noteWrite(answer: Promise<Answered<unknown>>): void {
    const journaled = currentJournaledWrite();
    const session = this.status.sessionId;
    if (journaled !== null) journaled.session = session;
    answer.then(
      ({ zxid }) => {
        if (journaled === null) this.onUnjournaled(zxid);
        else journaled.zxid = zxid;
      },
      () => undefined,
    );
  }

  private async requestList<T>(requestShape: RequestShape<T>): Promise<Answered<T>> {
    const { path } = requestShape;
    if (!this.lists.knows(path)) await this.exists(path).catch(ignoreKeeperError);
    return this.lists.read(path, () => super.request(requestShape));
  }

  private async requestLarge<T>(requestShape: RequestShape<T>): Promise<Answered<T>> {
    const size = frameBytesOf(requestShape.body);
    const { bytes, from } = await this.limit();
    if (size <= bytes) return super.request(requestShape);
    const message = `the request has ${size} bytes, and members accept at most ${bytes} (${from})`;
    throw new ConnectionFault('tooLarge', message, size, bytes);
  }

  override async delete(path: string, version: number): Promise<Answered<void>> {
    const answered = await super.delete(path, version);
    this.written.noteDeleted(path);
    return answered;
  }

  override async tryMulti(operations: readonly MultiOp[]): Promise<Answered<MultiResult[]>> {
    const answered = await super.tryMulti(operations);
    if (!answered.value.some(({ op }) => op === 'error'))
      for (const { op, path } of operations) if (op === 'delete') this.written.noteDeleted(path);
    return answered;
  }
}

/** If the member rejects `exists`, the list request will report the same error. */
function ignoreKeeperError(error: unknown): void {
  if (!isKeeperError(error)) throw error;
}
