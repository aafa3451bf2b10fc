import type { Socket } from 'node:net';
import { FrameReader } from '@/lib/client/framing';
import { ops } from '@/lib/protocol/ops';
import { startRelay, type Relay } from '../../../../../support/relay';

/** A link between the console and a member, which lets a test act at each write. */

export interface TappedWrite {
  /** Resolves when the member has answered. The answer is held back until the listener returns. */
  forward(): Promise<void>;
  /** Ends the connection, so that the write or its answer is lost. */
  cut(): void;
}

export type WriteListener = (write: TappedWrite) => Promise<void>;

const writes = new Set<number>(
  [
    ops.create,
    ops.create2,
    ops.createContainer,
    ops.createTTL,
    ops.delete,
    ops.setData,
    ops.setACL,
    ops.multi,
  ].map(({ code }) => code),
);

function framed(bytes: Buffer): Buffer {
  const frame = Buffer.concat([Buffer.alloc(4), bytes]);
  frame.writeInt32BE(bytes.length);
  return frame;
}

function serve(client: Socket, member: Socket, listener: WriteListener): void {
  const requests = new FrameReader(1e8, 0);
  const replies = new FrameReader(1e8, 0);
  let awaited: { readonly xid: number; readonly resolve: () => void } | null = null;
  let held: Buffer[] | null = null;
  let turn = Promise.resolve();
  let isFirst = true;
  const pass = async (bytes: Buffer): Promise<void> => {
    const isWrite = !isFirst && writes.has(bytes.readInt32BE(4));
    isFirst = false;
    if (client.destroyed) return;
    if (!isWrite) return void member.write(framed(bytes));
    let answer: Promise<void> | null = null;
    const forward = (): Promise<void> =>
      (answer ??= new Promise((resolve) => {
        awaited = { xid: bytes.readInt32BE(0), resolve };
        member.write(framed(bytes));
      }));
    held = [];
    await listener({ forward, cut: () => client.destroy() });
    if (!client.destroyed) await forward();
    client.write(Buffer.concat(held));
    held = null;
  };
  member.on('close', () => awaited?.resolve());
  member.on('data', (chunk: Buffer) =>
    replies.push(chunk, ({ bytes }) => {
      if (held === null) client.write(framed(bytes));
      else held.push(framed(bytes));
      if (bytes.readInt32BE(0) === awaited?.xid) awaited.resolve();
    }),
  );
  client.on('data', (chunk: Buffer) =>
    requests.push(chunk, ({ bytes }) => void (turn = turn.then(() => pass(bytes)))),
  );
}

export function startWriteTap(port: number, listener: WriteListener): Promise<Relay> {
  return startRelay(port, (client, open) => {
    client.setNoDelay().on('error', () => undefined);
    client.once('data', (first: Buffer) => {
      const member = open().setNoDelay();
      client.pause().unshift(first);
      // A request begins with its length, and a four-letter word with a letter.
      if (first[0] === 0) serve(client, member, listener);
      else client.pipe(member).pipe(client);
      client.resume();
    });
  });
}
