import { connect, type Socket } from 'node:net';
import { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import { requestHeader } from '@/lib/protocol/proto';
import { FrameReader } from '@/server/net/frame-reader';
import { newSessionFrame } from '../load-connection';
import { outstanding } from '../throughput';
import { CheckedRequests, type Operation } from './checked-requests';

/** The next request, or null to end the load. `sequence` counts from 0. */
export type Load = (sequence: number) => readonly [operation: Operation, znode: number] | null;

/** All sessions read into this buffer, because a buffer for each read would make the generator the bottleneck. */
const input = Buffer.allocUnsafeSlow(256 * 1024);
const silenceMsMax = 30_000;

/** A session that keeps `outstanding` requests in flight. It replaces the answered ones with one write. */
export class CheckedSession {
  private readonly requests: CheckedRequests;
  private readonly socket: Socket;
  private output = new JuteWriter();
  private received: (chunk: Buffer) => void = () => {};
  private failed: (error: Error) => void = () => {};

  private constructor(port: number, prefix: string) {
    this.requests = new CheckedRequests(prefix);
    const callback = (length: number): boolean => {
      try {
        this.received(input.subarray(0, length));
      } catch (error) {
        this.socket.destroy(error as Error);
      }
      return true;
    };
    this.socket = connect({ host: '127.0.0.1', port, noDelay: true, onread: { buffer: input, callback } });
    this.socket.setTimeout(silenceMsMax, () =>
      this.socket.destroy(new Error(`the server was silent for ${silenceMsMax} ms`)),
    );
    this.socket.on('error', (error) => this.failed(error));
    this.socket.on('close', () => this.failed(new Error('the server closed the connection')));
  }

  static async open(port: number, prefix: string): Promise<CheckedSession> {
    const session = new CheckedSession(port, prefix);
    const handshake = new FrameReader(1024);
    session.socket.write(newSessionFrame());
    await session.until((chunk) => {
      handshake.push(chunk);
      return handshake.next();
    });
    return session;
  }

  get answered(): number {
    return this.requests.answered;
  }

  /** Resolves with the number of requests, once all have a correct reply. Rejects at the first wrong one. */
  async run(load: Load): Promise<number> {
    const { requests } = this;
    let sequence = 0;
    const refill = (): void => {
      while (requests.outstanding < outstanding) {
        const next = load(sequence);
        if (next === null) break;
        requests.write(this.output, next[0], next[1]);
        sequence += 1;
      }
      this.flush();
    };
    refill();
    if (sequence === 0) return 0;
    await this.until((chunk) => {
      requests.receive(chunk);
      refill();
      return requests.outstanding === 0;
    });
    return sequence;
  }

  /** Ends the session, so that its expiry does not fall into a later measurement. */
  async close(): Promise<void> {
    const header = requestHeader.encode({ xid: this.answered + 1, type: ops.closeSession.code });
    this.output.buffer(header);
    this.flush();
    await this.until(() => true);
    this.socket.destroy();
  }

  private flush(): void {
    if (this.output.size === 0) return;
    this.socket.write(this.output.view());
    // The socket still needs the bytes that the kernel did not take.
    if (this.socket.writableLength > 0) this.output = new JuteWriter();
    else this.output.reset();
  }

  private until(isDone: (chunk: Buffer) => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.socket.destroyed) return reject(this.socket.errored ?? new Error('the connection is closed'));
      this.failed = reject;
      this.received = (chunk) => {
        if (isDone(chunk)) resolve();
      };
    });
  }
}
