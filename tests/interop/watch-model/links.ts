import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import { connectRequest, connectResponse, type ConnectResponse } from '@/lib/protocol/proto';
import { request } from '../../support/client-frames';
import { RawConnection } from '../../support/raw-connection';
import { startRelay, type Relay } from '../../support/relay';

/** All connections from the console to the test's members. */

/** A handshake reply with a session, in its frame. Without a `readOnly` flag, it has one byte less. */
const handshakeBytes = 41;

export class Links {
  private readonly relays: Relay[] = [];
  private readonly sessions = new Map<bigint, ConnectResponse>();
  private isDown = false;
  private chunksLeft = Infinity;

  /** Returns the port that leads to this one. */
  async to(port: number): Promise<number> {
    const relay = await startRelay(port, (client, open) => {
      if (this.isDown) return void client.destroy();
      const member = open().setNoDelay();
      member.once('data', (chunk: Buffer) => this.noteSession(chunk));
      member.on('data', () => (this.chunksLeft -= 1) === 0 && this.cut());
      client.setNoDelay().pipe(member).pipe(client);
    });
    this.relays.push(relay);
    return relay.port;
  }

  private noteSession(chunk: Buffer): void {
    if (chunk.length < handshakeBytes || chunk.readInt32BE(0) !== handshakeBytes - 4) return;
    const session = connectResponse.read(new JuteReader(Buffer.from(chunk.subarray(4))));
    if (session.timeOut > 0) this.sessions.set(session.sessionId, session);
  }

  private cut(): void {
    for (const relay of this.relays) relay.cut();
  }

  down(): void {
    this.isDown = true;
    this.cut();
  }

  /** `chunks` cuts the connections once more after that many replies, for example during a comparison. */
  up(chunks = Infinity): void {
    this.isDown = false;
    this.chunksLeft = chunks;
  }

  /** Closes the console's sessions at a member, so that they have expired when it connects again. */
  async expireSessions(port: number): Promise<void> {
    for (const session of this.sessions.values()) {
      const connection = await RawConnection.open(port);
      connection.send(connectRequest.encode({ ...session, lastZxidSeen: 0n }));
      await connection.next();
      connection.write(request(1, ops.closeSession.code));
      await connection.next();
      connection.destroy();
    }
    this.sessions.clear();
  }

  async stop(): Promise<void> {
    await Promise.all(this.relays.map((relay) => relay.stop()));
  }
}
