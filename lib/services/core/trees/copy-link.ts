import 'server-only';
import net from 'node:net';
import { ApiError } from '@/lib/api/errors';
import { CopyFrames, copyFrame, type CopyReplies, type CopyRequest } from '@/lib/protocol/tree-copy';

/** The connection of one reading to the process that has the copy. */

/** Silence is counted in ticks, not measured, so that a stall of the console is not blamed on the other process. */
const tickMs = 100;
/** The silence after which an opening gives up, and after which a stopped reading does. */
const shortTicks = 10;
const longTicks = 150;

/** Each chunk is copied at once, so all links share one buffer. */
let received: Buffer | undefined;

interface Pending {
  resolve(reply: never): void;
  reject(error: Error): void;
}

export type Reply<Type extends CopyRequest['type']> = CopyReplies[Type] & { readonly body: Buffer };

export class CopyLink {
  private readonly socket: net.Socket;
  private readonly pending = new Map<number, Pending>();
  private lastId = 0;
  private failure: ApiError | null = null;
  private silentTicks = 0;
  private hasAnswered = false;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    path: string,
    private readonly cancelled: () => boolean,
  ) {
    const frames = new CopyFrames<{ id: number; failure?: string }>((message, body) => {
      if (message.failure !== undefined) return this.close(message.failure);
      this.hasAnswered = true;
      this.pending.get(message.id)?.resolve({ ...message, body } as never);
      this.pending.delete(message.id);
    });
    const buffer = (received ??= Buffer.allocUnsafeSlow(1 << 18));
    const callback = (bytes: number): boolean => {
      this.silentTicks = 0;
      frames.push(buffer.subarray(0, bytes));
      return true;
    };
    this.socket = net.connect({ path, onread: { buffer, callback } });
    this.socket.on('error', () => {}).once('close', () => this.close('the recorder has stopped'));
  }

  /** Sends the request at once. Its failure is no unhandled rejection, so a caller may ask ahead. */
  ask<Request extends CopyRequest>(request: Request): Promise<Reply<Request['type']>> {
    const reply = new Promise<Reply<Request['type']>>((resolve, reject) => {
      if (this.failure !== null) return reject(this.failure);
      this.lastId += 1;
      this.pending.set(this.lastId, { resolve, reject });
      this.socket.write(copyFrame({ id: this.lastId, ...request }));
      this.timer ??= setInterval(() => this.tick(), tickMs);
    });
    reply.catch(() => undefined);
    return reply;
  }

  private tick(): void {
    if (this.pending.size === 0) {
      clearInterval(this.timer);
      this.timer = undefined;
      this.silentTicks = 0;
      return;
    }
    this.silentTicks += 1;
    if (this.silentTicks >= (this.hasAnswered && !this.cancelled() ? longTicks : shortTicks))
      this.close(`the recorder did not answer for ${(this.silentTicks * tickMs) / 1000} s`);
  }

  close(reason = 'the reading has ended'): void {
    this.failure ??= new ApiError(
      'SCAN_INTERRUPTED',
      `The recorder's copy could not be read to the end, because ${reason}. Start again.`,
    );
    clearInterval(this.timer);
    this.socket.destroy();
    for (const { reject } of this.pending.values()) reject(this.failure);
    this.pending.clear();
  }
}
