import { FrameReader } from '@/lib/client/framing';
import { ops } from '@/lib/protocol/ops';
import { startRelay, type Relay } from './relay';

/** A proxy that lets a test act at an exact point between a client's requests. */

/** `loseRequest` and `loseReply` close the connection before or after the member gets the request. */
export type Fate = 'pass' | 'loseRequest' | 'loseReply';

export interface InterceptedRequest {
  readonly isTransaction: boolean;
  /** The previous request was a transaction, so nothing has been read for the next one. */
  readonly followsTransaction: boolean;
  readonly bytes: number;
}

export interface Interceptor extends Relay {
  /** The request and all later ones wait for this function. Pings and handshakes are not reported. */
  before: ((request: InterceptedRequest) => Promise<Fate | void>) | null;
}

export async function startInterceptor(targetPort: number): Promise<Interceptor> {
  let followsTransaction = false;
  const relay = await startRelay(targetPort, (client, open) => {
    const member = open();
    for (const socket of [client, member]) socket.setNoDelay(true);
    const frames = new FrameReader(100_000_000, 0);
    let queue = Promise.resolve();
    let isHandshake = true;
    let losesReply = false;
    const forward = async (frame: Buffer): Promise<void> => {
      const code = isHandshake ? ops.ping.code : frame.readInt32BE(4);
      isHandshake = false;
      if (client.destroyed) return;
      if (code !== ops.ping.code) {
        const request = { isTransaction: code === ops.multi.code, followsTransaction, bytes: frame.length };
        followsTransaction = request.isTransaction;
        const fate = await interceptor.before?.(request);
        if (fate === 'loseRequest') return void client.destroy();
        losesReply ||= fate === 'loseReply';
      }
      const length = Buffer.alloc(4);
      length.writeInt32BE(frame.length);
      member.write(Buffer.concat([length, frame]));
    };
    client.on('data', (chunk: Buffer) =>
      frames.push(chunk, ({ bytes }) => {
        const frame = Buffer.from(bytes);
        queue = queue.then(() => forward(frame));
      }),
    );
    member.on('data', (chunk: Buffer) => void (losesReply ? client.destroy() : client.write(chunk)));
  });
  const interceptor: Interceptor = { ...relay, before: null };
  return interceptor;
}
