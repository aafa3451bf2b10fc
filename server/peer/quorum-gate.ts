import type { Socket } from 'node:net';
import { withPhrase } from '@/lib/base/with-phrase';
import { JuteError } from '@/lib/jute/error';
import { saslFailed } from '@/server/transport/connect-phrases';
import { remoteOf, type PeerTransport } from '@/server/transport/transport';
import { WaitingRoom } from '@/server/transport/waiting-room';
import { earlyDataBytesMax, PacketReader } from '@/server/zab/packet-reader';

/**
 * Holds connections to the quorum port until they have authenticated (with SASL, if required) and sent a complete first
 * packet, which identifies them. Malformed, slow or excess connections never reach the leader.
 */

export interface QuorumGateParts {
  readonly transport: PeerTransport;
  /** How long a learner may take to send its first packet. */
  readonly helloTimeoutMs: number;
  /** Must be rate-limited, because untrusted connections can cause these warnings. */
  warn(sentence: string): void;
}

/** The maximum number of admitted connections per address, far more than an ensemble needs. */
const linksPerHostMax = 100;

export class QuorumGate {
  private readonly room = new WaitingRoom((...dropped) => this.warn(...dropped));
  private readonly links = new Map<string, number>();

  constructor(
    private readonly parts: QuorumGateParts,
    private readonly admitted: (socket: Socket) => void,
  ) {}

  admit(socket: Socket): void {
    const host = socket.remoteAddress ?? '';
    if ((this.links.get(host) ?? 0) >= linksPerHostMax) {
      this.warn(socket, `${linksPerHostMax} connections from ${host} are open`);
      return void socket.on('error', () => {}).destroy();
    }
    this.room.enter(socket, this.parts.helloTimeoutMs, 'identify itself');
    this.parts.transport.verify(socket, {
      passed: () => this.readFirstPacket(socket),
      failed: (reason) => this.room.drop(socket, reason, saslFailed),
    });
  }

  private readFirstPacket(socket: Socket): void {
    const packets = new PacketReader(earlyDataBytesMax);
    const chunks: Buffer[] = [];
    const read = (chunk: Buffer): void => {
      chunks.push(chunk);
      packets.push(chunk);
      try {
        if (packets.next() === null) return;
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
        return this.room.drop(socket, error.message);
      }
      socket.pause();
      socket.off('data', read);
      socket.unshift(Buffer.concat(chunks));
      this.accept(socket);
    };
    socket.on('data', read);
    socket.resume();
  }

  private accept(socket: Socket): void {
    this.room.leave(socket);
    const host = socket.remoteAddress ?? '';
    this.links.set(host, (this.links.get(host) ?? 0) + 1);
    socket.once('close', () => {
      const left = this.links.get(host)! - 1;
      if (left === 0) this.links.delete(host);
      else this.links.set(host, left);
    });
    this.admitted(socket);
  }

  private warn(socket: Socket, reason: string, phrase?: string): void {
    const sentence = `A connection to the quorum port from ${remoteOf(socket)} is closed: ${reason}.`;
    this.parts.warn(withPhrase(phrase, sentence));
  }

  close(): void {
    this.room.close();
  }
}
