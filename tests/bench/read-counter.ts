import { FrameReader } from '@/lib/client/framing';
import { JuteReader } from '@/lib/jute/reader';
import { opName } from '@/lib/protocol/ops';
import { startRelay } from '../support/relay';

/** Relays between a console and its members, which count what the console causes. */

export interface Traffic {
  /** All requests, including pings and four-letter words. */
  requests: number;
  /** Reads of znodes. Each operation of a multiRead counts. */
  reads: number;
  /** In both directions. */
  bytes: number;
}

export interface ReadCounter {
  /** The connection string of the relays. */
  readonly connect: string;
  /** Returns the traffic since the last call. */
  take(): Traffic;
  stop(): Promise<void>;
}

const headerBytes = 8;
const readOps = /^(?:exists|get[A-Z])/;

function readsIn(request: Buffer): number {
  const name = opName(request.readInt32BE(4));
  if (name !== 'multiRead') return Number(readOps.test(name ?? ''));
  const reader = new JuteReader(request.subarray(headerBytes));
  for (let count = 0; ; count += 1) {
    // A header has a type, a flag for the end, and an error. Each operation has a path and a flag for a watch.
    reader.int();
    if (reader.boolean()) return count;
    reader.int();
    reader.buffer();
    reader.boolean();
  }
}

export async function startReadCounter(
  members: readonly { host: string; port: number }[],
): Promise<ReadCounter> {
  let traffic: Traffic = { requests: 0, reads: 0, bytes: 0 };
  const count = (chunk: Buffer): void => void (traffic.bytes += chunk.length);
  const relayTo = ({ host, port }: (typeof members)[number]) =>
    startRelay(
      port,
      (client, open) => {
        const member = open();
        // Read as a length, a four-letter word is above this limit, so it arrives as one empty frame.
        const frames = new FrameReader(100_000_000, 0);
        let isHandshake = true;
        client.on('data', (chunk: Buffer) =>
          frames.push(chunk, ({ bytes }) => {
            traffic.requests += 1;
            if (!isHandshake) traffic.reads += readsIn(bytes);
            isHandshake = false;
          }),
        );
        client.setNoDelay().on('data', count).pipe(member.setNoDelay()).on('data', count).pipe(client);
      },
      host,
    );
  const relays = await Promise.all(members.map(relayTo));
  return {
    connect: relays.map(({ port }) => `127.0.0.1:${port}`).join(','),
    take: () => {
      const taken = traffic;
      traffic = { requests: 0, reads: 0, bytes: 0 };
      return taken;
    },
    stop: async () => void (await Promise.all(relays.map((relay) => relay.stop()))),
  };
}
