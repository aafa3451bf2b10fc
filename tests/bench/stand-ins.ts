import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { FrameReader } from '@/lib/client/framing';
import { startApacheEnsemble } from '../support/ensemble';
import { fourLetter } from '../support/four-letter';

/**
 * Imitates many ensembles in one process. Four-letter words get the replies of a real Apache ensemble, with counters
 * that keep growing. Sessions, such as those of the latency probe, are forwarded to one real member.
 */

type Replies = ReadonlyMap<string, string>;

/** The replies of each member. */
export type Recording = readonly Replies[];

const words = ['mntr', 'srvr', 'conf', 'envi', 'cons', 'dump', 'wchs', 'ruok'];

export async function recordReplies(members: number): Promise<Recording> {
  const ensemble = await startApacheEnsemble(members);
  try {
    return await Promise.all(
      ensemble.members.map(async ({ port }) => {
        const replies = new Map<string, string>();
        for (const word of words) replies.set(word, await fourLetter(port, word));
        return replies;
      }),
    );
  } finally {
    await ensemble.stop();
  }
}

/** Per second, as on a member with a moderate load and months of uptime. */
const growth: Readonly<Record<string, number>> = {
  uptime: 1_000,
  leader_uptime: 1_000,
  packets_received: 500,
  packets_sent: 500,
  response_bytes: 50_000,
  cnt_readlatency: 400,
  sum_readlatency: 130,
  cnt_updatelatency: 100,
  sum_updatelatency: 210,
  cnt_fsynctime: 90,
  sum_fsynctime: 110,
};
const ageSeconds = 100 * 86_400;

function aged(reply: string, seconds: number): string {
  return reply
    .replace(/^zk_(\w+)\t\d+$/gm, (line, key: string) =>
      key in growth ? `zk_${key}\t${growth[key]! * seconds}` : line,
    )
    .replace(/^Zxid: .*$/m, `Zxid: 0x${(2 ** 32 + 100 * seconds).toString(16)}`);
}

/** The totals since the start. */
export interface Traffic {
  words: number;
  /** The `mntr` among the words: one per member and sample. */
  samples: number;
  /** The bytes of the replies to words. */
  bytes: number;
  connects: number;
  /** The replies in sessions, without the first. */
  replies: number;
}

export interface StandIns {
  /** The ports of each ensemble. */
  readonly ensembles: readonly (readonly number[])[];
  traffic(): Traffic;
  /** The number of members on which the real member has accepted a session that is still connected. */
  membersWithSession(): number;
  stop(): void;
}

export interface StandInOptions {
  readonly recording: Recording;
  readonly clusters: number;
  readonly sessionPort: number;
  /** The port of each member, cluster by cluster. By default, any free ones. */
  readonly ports?: readonly number[];
}

export async function startStandIns(options: StandInOptions): Promise<StandIns> {
  const startedAt = Date.now();
  const sockets = new Set<Socket>();
  const cache = new Map<string, { readonly seconds: number; readonly bytes: Buffer }>();
  const traffic: Traffic = { words: 0, samples: 0, bytes: 0, connects: 0, replies: 0 };
  /** The member's port, by the connection of each session. */
  const sessions = new Map<Socket, number | undefined>();

  function reply(member: number, word: string): Buffer {
    traffic.words += 1;
    if (word === 'mntr') traffic.samples += 1;
    const seconds = ageSeconds + Math.floor((Date.now() - startedAt) / 1_000);
    const key = `${member} ${word}`;
    if (cache.get(key)?.seconds !== seconds) {
      const refusal = `${word} is not executed because it is not in the whitelist.\n`;
      cache.set(key, {
        seconds,
        bytes: Buffer.from(aged(options.recording[member]!.get(word) ?? refusal, seconds)),
      });
    }
    const { bytes } = cache.get(key)!;
    traffic.bytes += bytes.length;
    return bytes;
  }

  function track(socket: Socket): Socket {
    sockets.add(socket);
    return socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
  }

  function countReplies(real: Socket, client: Socket): void {
    const frames = new FrameReader(100_000_000, 0);
    traffic.connects += 1;
    real.on('data', (chunk: Buffer) =>
      frames.push(chunk, ({ bytes }) => {
        if (sessions.has(client)) traffic.replies += 1;
        // The timeout is 0 if the session has expired.
        else if (!client.destroyed && bytes.readInt32BE(4) > 0) sessions.set(client, client.localPort);
      }),
    );
    client.on('close', () => sessions.delete(client));
  }

  function serve(member: number, socket: Socket): void {
    track(socket).once('data', (first: Buffer) => {
      const word = first.toString('latin1', 0, 4);
      if (/^[a-z]{4}$/.test(word)) return void socket.end(reply(member, word));
      const real = track(connect({ port: options.sessionPort, host: '127.0.0.1', noDelay: true }));
      countReplies(real, socket);
      real.write(first);
      socket.setNoDelay(true).pipe(real).pipe(socket);
    });
  }

  const servers = Array.from({ length: options.clusters }, () =>
    options.recording.map((_, index) => createServer((socket) => serve(index, socket))),
  );
  await Promise.all(
    servers
      .flat()
      .map(
        (server, index) =>
          new Promise<void>((resolve) => server.listen(options.ports?.[index] ?? 0, '127.0.0.1', resolve)),
      ),
  );
  return {
    ensembles: servers.map((own) => own.map((server) => (server.address() as AddressInfo).port)),
    traffic: () => ({ ...traffic }),
    membersWithSession: () => new Set(sessions.values()).size,
    stop() {
      for (const server of servers.flat()) server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
