import { JuteError } from '@/lib/jute/error';
import type { PeerLink } from './contract';
import { PacketReader } from './packet-reader';
import type { QuorumPacket } from './quorum-packet';
import type { HistoryRewriter } from './history-rewriter';

/**
 * A learner's input from its leader: packets, and the bytes of a snapshot between two packets. Reading pauses while the
 * disk finishes work that must precede the next packet.
 */

/**
 * Apache's leader lists all ephemerals of a closing session in one transaction of any size. A learner that rejects it
 * drops out of the quorum.
 */
const proposalBytesMax = 64 << 20;

export interface IntakeEvents {
  packet(packet: QuorumPacket): void;
  /** A complete snapshot has arrived, and is being written to disk. */
  snapshotReceived(zxid: bigint): void;
  malformed(reason: string): void;
  /** Reading resumed after a wait, and all buffered input was handled. */
  resumed(): void;
}

export class LearnerIntake {
  isWaiting = false;
  private isClosed = false;
  private readonly packets: PacketReader;

  constructor(
    private readonly link: PeerLink,
    packetBytesMax: number,
    private readonly rewriter: HistoryRewriter,
    private readonly events: IntakeEvents,
  ) {
    this.packets = new PacketReader(Math.max(packetBytesMax, proposalBytesMax));
  }

  push(chunk: Buffer): void {
    this.packets.push(chunk);
    this.read();
  }

  private read(): void {
    try {
      while (!this.isWaiting && !this.isClosed) {
        const { receiver, snapshotZxid } = this.rewriter;
        if (receiver !== null) {
          if (!receiver.read(this.packets)) return;
          this.events.snapshotReceived(snapshotZxid);
          this.wait((done) => this.rewriter.install(done));
          continue;
        }
        const packet = this.packets.next();
        if (packet === null) return;
        this.events.packet(packet);
        if (this.link.yields?.()) return;
      }
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.events.malformed(error.message);
    }
  }

  /** Pauses reading until the disk work that `begin` starts has called `done`. */
  wait(begin: (done: () => void) => void, then: () => void = () => {}): void {
    this.isWaiting = true;
    this.link.pause();
    begin(() => {
      if (this.isClosed) return;
      this.isWaiting = false;
      this.link.resume();
      then();
      this.read();
      this.events.resumed();
    });
  }

  /** Stops reading when the role ends. The completion of any pending disk work is ignored. */
  close(): void {
    this.isClosed = true;
    this.rewriter.abandon();
  }
}
