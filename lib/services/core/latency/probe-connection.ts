import type { Duplex } from 'node:stream';
import { memberName, type Member } from '@/lib/base/connection-string';
import { loginRequired } from '@/lib/client/faults';
import { Handshake, type OpenSession } from '@/lib/client/handshake';
import { Incoming } from '@/lib/client/incoming';
import { Link } from '@/lib/client/link';
import { frameOf } from '@/lib/client/protocol-request';
import { Pulse } from '@/lib/client/pulse';
import { saslTarget } from '@/lib/client/sasl-login';
import type { JuteReader } from '@/lib/jute/reader';
import { errorCodes } from '@/lib/protocol/errors';
import { xids, type ReplyHeader } from '@/lib/protocol/proto';
import type { SessionRoute } from '../clusters/sessions';

/**
 * One connection with a session, for small requests. Unlike `ZooKeeperClient`, it never reconnects and sends no ping
 * while it has other traffic, so each request goes to this member and an idle fleet costs little.
 */

export type SessionKey = Pick<OpenSession, 'sessionId' | 'password' | 'timeoutMs'>;

/** `fault` is a message that follows the member's name. */
export interface ConnectionEnd {
  readonly kind: 'expired' | 'refused' | 'lost';
  readonly fault: string;
}

export interface ProbeReply {
  readonly header: ReplyHeader;
  readonly body: JuteReader;
}

const replyBytesMax = 65_536;

export class ProbeConnection {
  /** Null until the session is open. */
  session: OpenSession | null = null;
  /** No process listened on the member's port. */
  isPortClosed = false;
  private readonly opening = Promise.withResolvers<ConnectionEnd | null>();
  private readonly ending = Promise.withResolvers<ConnectionEnd>();
  /** Resolves with null when the session is open, or with the reason why it did not open. */
  readonly opened = this.opening.promise;
  readonly ended = this.ending.promise;
  private hasEnded = false;
  private stream: Duplex | undefined;
  private xid = 0;
  private waiting: ((reply: ProbeReply | null) => void)[] = [];
  private readonly link: Link;
  private readonly incoming: Incoming;
  private readonly deadline: NodeJS.Timeout;
  private readonly pulse = new Pulse(
    (frame) => this.send(frame),
    (silentMs) => this.end('lost', `was silent for ${silentMs} ms`),
  );

  /** A session id of 0 asks for a new session. */
  constructor(
    private readonly member: Member,
    private readonly route: SessionRoute,
    key: SessionKey,
    withinMs: number,
  ) {
    const late = () => this.end('lost', `did not open a session within ${withinMs} ms`);
    this.deadline = setTimeout(late, withinMs).unref();
    this.incoming = new Incoming(
      replyBytesMax,
      this.handshakeFor(key),
      (header, body) => this.onMessage({ header, body }),
      (fault) => this.end('lost', fault),
    );
    this.link = new Link((signal) => route.dialer.connect(member, { withinMs, signal }), {
      opened: (stream) => {
        this.stream = stream;
        this.incoming.handshake.start();
      },
      data: (chunk) => {
        this.pulse.noteReceived();
        this.incoming.push(chunk);
      },
      drain: () => undefined,
      error: (error: NodeJS.ErrnoException) => {
        this.isPortClosed = error.code === 'ECONNREFUSED';
        this.end('lost', `cannot be reached (${error.code ?? error.message})`);
      },
      close: () => this.incoming.afterAll(() => this.end('lost', 'closed the connection')),
    });
  }

  private handshakeFor(key: SessionKey): Handshake {
    const { credentials, sasl } = this.route;
    return new Handshake(
      { ...key, credentials, lastZxid: 0n, readOnly: false, checksZxid: false, hasVersion: true },
      {
        sasl,
        target: () => saslTarget(memberName(this.member), this.stream),
        watchFrames: () => [],
        onKind: () => undefined,
      },
      (frame) => (this.incoming.handshake.isFirst ? this.stream?.write(frame) : this.send(frame)),
      (end) => {
        if (end.kind === 'open') this.attach(end.session);
        else if (end.kind === 'refused') this.end('refused', end.fault);
        else if (end.kind === 'unavailable') this.end('lost', end.fault);
        else this.end('expired', 'has ended the session');
      },
    );
  }

  private attach(session: OpenSession): void {
    clearTimeout(this.deadline);
    this.session = session;
    this.pulse.begin(session.timeoutMs / 3);
    this.opening.resolve(null);
  }

  /** The time since the member last sent something. */
  get silentMs(): number {
    return this.pulse.silentMs;
  }

  /** Resolves with null if the connection ends first. */
  request(code: number, body: Uint8Array | null): Promise<ProbeReply | null> {
    if (this.hasEnded) return Promise.resolve(null);
    this.xid = (this.xid % 0x7fff_ffff) + 1;
    this.pulse.noteSent();
    this.send(frameOf(this.xid, code, body));
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private send(frame: Buffer): void {
    this.route.onSent(memberName(this.member), 1);
    this.stream?.write(frame);
  }

  private onMessage({ header, body }: ProbeReply): boolean {
    const { handshake } = this.incoming;
    if (header.err === errorCodes.SESSIONCLOSEDREQUIRESASLAUTH && !handshake.isLogin)
      this.end('refused', loginRequired);
    else if (handshake.onReply(header, body)) return false;
    else if (header.xid === xids.ping) this.pulse.answered();
    else if (header.xid > 0) this.waiting.shift()?.({ header, body });
    return false;
  }

  /** Closes the connection, but not the session. */
  end(kind: ConnectionEnd['kind'], fault: string): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    clearTimeout(this.deadline);
    this.pulse.end();
    this.incoming.handshake.abandon();
    this.incoming.clear();
    this.link.abandon();
    this.ending.resolve({ kind, fault });
    this.opening.resolve({ kind, fault });
    for (const resolve of this.waiting.splice(0)) resolve(null);
  }
}
