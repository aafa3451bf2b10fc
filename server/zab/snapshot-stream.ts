import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { aclList, statPersistedBytes } from '@/lib/protocol/data';
import type { PeerLink, SnapshotCursor, SnapshotSink } from './contract';
import type { PacketReader } from './packet-reader';
import { writePreamble } from '@/lib/protocol/snapshot';

/**
 * The snapshot that follows a SNAP packet: sessions, ACLs, nodes and the end mark as in a snapshot file, but without
 * header and checksums, and then the signature (Apache's LearnerHandler and Learner.syncWithLeader).
 */
const signature = 'BenWasHere';
const slash = 0x2f;
const endMarkBytes = 5;
/** aclId and StatPersisted, which follow each node's data. */
const nodeTailBytes = 8 + statPersistedBytes;
/** More sessions or ACLs than any server has. A larger count is corrupt. */
const countMax = 1 << 28;

const nodesPerCall = 8;
const sliceBytesMax = 256 << 10;

/**
 * Sends a snapshot in slices, each after the link has drained the previous one. So the leader's other work continues,
 * and memory stays bounded however slow the learner is.
 */
export function sendSnapshot(link: PeerLink, cursor: SnapshotCursor, done: () => void): void {
  link.send(preamble(cursor));
  const slice = (): void => {
    const writer = new JuteWriter(sliceBytesMax + (64 << 10));
    let more = true;
    while (more && writer.size < sliceBytesMax) more = cursor.writeNodes(writer, nodesPerCall);
    if (!more) {
      writer.ustring('/');
      writer.ustring(signature);
    }
    link.send(writer.view());
    if (more) link.whenDrained(slice);
    else done();
  };
  link.whenDrained(slice);
}

function preamble(cursor: SnapshotCursor): Buffer {
  const writer = new JuteWriter(4096);
  writePreamble(writer, cursor);
  return writer.view();
}

type Part = 'sessions' | 'acls' | 'nodes' | 'signature' | 'done';

export class SnapshotReceiver {
  private part: Part = 'sessions';
  /** The number of sessions or ACLs left to read, or −1 before the count is read. */
  private left = -1;

  constructor(
    private readonly sink: SnapshotSink,
    private readonly zxid: bigint,
    private readonly valueBytesMax: number,
  ) {}

  /** Consumes all complete items. Returns true at the end of the snapshot. Throws JuteError if it is malformed. */
  read(input: PacketReader): boolean {
    if (!input.hasWanted) return false;
    const bytes = input.rest();
    const reader = new JuteReader(bytes);
    let taken = 0;
    try {
      while (this.part !== 'done' && this.step(reader)) taken = reader.offset;
    } catch (error) {
      // Lists and strings may fail because they are incomplete. A node cannot, because it is measured first.
      const short =
        error instanceof JuteError && !(error instanceof MalformedSnapshotError) && this.part !== 'nodes';
      if (!short || bytes.length - taken > this.valueBytesMax * 2) throw error;
    }
    if (this.done) taken = reader.offset;
    input.skip(taken);
    input.want(this.done ? 1 : this.wantedBytes(bytes, taken));
    return this.done;
  }

  private get done(): boolean {
    return this.part === 'done';
  }

  /** Reads one item. Returns false if it is incomplete. */
  private step(reader: JuteReader): boolean {
    switch (this.part) {
      case 'sessions':
        return this.counted(reader, 'acls', () => this.sink.session(reader.long(), reader.int()));
      case 'acls':
        return this.counted(reader, 'nodes', () => this.sink.acl(reader.long(), aclList.read(reader)));
      case 'nodes':
        return this.node(reader);
      default:
        return this.end(reader);
    }
  }

  private counted(reader: JuteReader, next: Part, item: () => void): boolean {
    if (this.left < 0) {
      const count = reader.int();
      if (count < 0 || count > countMax) throw new MalformedSnapshotError(`${count} items in a snapshot`);
      this.left = count;
    } else if (this.left > 0) {
      item();
      this.left -= 1;
    }
    if (this.left === 0) {
      this.part = next;
      this.left = -1;
    }
    return true;
  }

  private node(reader: JuteReader): boolean {
    const { bytes, offset, end } = reader;
    if (end - offset < endMarkBytes) return false;
    const pathLength = bytes.readInt32BE(offset);
    if (pathLength < 0 || pathLength > this.valueBytesMax)
      throw new MalformedSnapshotError(`a path of ${pathLength} bytes in a snapshot`);
    const pathEnd = offset + 4 + pathLength;
    if (pathLength === 1 && bytes[offset + 4] === slash) {
      reader.offset = pathEnd;
      this.part = 'signature';
      return true;
    }
    if (pathEnd + 4 > end) return false;
    const dataLength = bytes.readInt32BE(pathEnd);
    if (dataLength > this.valueBytesMax)
      throw new MalformedSnapshotError(`a value of ${dataLength} bytes in a snapshot`);
    if (pathEnd + 4 + Math.max(dataLength, 0) + nodeTailBytes > end) return false;
    reader.offset = pathEnd;
    this.sink.node(bytes.toString('utf8', offset + 4, pathEnd), reader);
    return true;
  }

  private end(reader: JuteReader): boolean {
    if (reader.ustring() !== signature)
      throw new MalformedSnapshotError('a snapshot does not end with its signature');
    this.sink.finish(this.zxid);
    this.part = 'done';
    return true;
  }

  /** Returns the bytes needed for the next item, as far as its lengths are known. */
  private wantedBytes(bytes: Buffer, at: number): number {
    const available = bytes.length - at;
    if (this.part !== 'nodes' || available < endMarkBytes) return available + 1;
    const pathLength = bytes.readInt32BE(at);
    if (available < 8 + pathLength) return 8 + pathLength;
    return 8 + pathLength + Math.max(bytes.readInt32BE(at + 4 + pathLength), 0) + nodeTailBytes;
  }
}

/** A decoding error that more bytes cannot fix. */
class MalformedSnapshotError extends JuteError {
  constructor(message: string) {
    super(message, 0);
  }
}
