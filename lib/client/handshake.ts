import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import type { MemberKind } from './capabilities';
import { KindQuestions } from './member-kind';
import { frameOf } from './protocol-request';
import { saslLogin, type SaslLogin, type SaslTarget } from './sasl-login';
import type { ConnectionOptions } from './session-status';

/** The session to resume (id 0 requests a new one), and the last zxid that the client has seen. */
export interface SessionOffer {
  readonly sessionId: bigint;
  readonly password: Buffer;
  readonly timeoutMs: number;
  readonly lastZxid: bigint;
  readonly readOnly: boolean;
  /** Connect with zxid 0, and check the member's zxid before the session is used. */
  readonly isDoubted: boolean;
  /** The member's version is known, so its system znodes need not be read. */
  readonly isKnown: boolean;
  readonly credentials: readonly { readonly scheme: string; readonly auth: Buffer }[];
}

export interface OpenSession {
  readonly sessionId: bigint;
  readonly password: Buffer;
  readonly timeoutMs: number;
  readonly takesNoWrites: boolean;
}

/** ClickHouse Keeper sends this protocol version to refuse a session when it has no leader. */
const keeperRejects = 42;

/** `fault` is a message that follows the member's name. */
export type HandshakeEnd =
  | { readonly kind: 'open'; readonly session: OpenSession }
  | { readonly kind: 'expired'; readonly isDoubted: boolean }
  | { readonly kind: 'behind' }
  | { readonly kind: 'notServing' }
  | { readonly kind: 'refused'; readonly fault: string };

/**
 * Opens a session on a new connection, in the order that members require: connect request, SASL login, credentials,
 * identification of the member, watches. The member handles them in this order, before any other request.
 */
export class Handshake {
  private phase: 'hello' | 'sasl' | 'auth' | 'proof' | 'done' = 'hello';
  private session: OpenSession | null = null;
  private sasl: SaslLogin | null = null;
  private authRepliesDue = 0;
  private isAbandoned = false;
  private readonly questions: KindQuestions;
  private isIdentified: boolean;

  constructor(
    private readonly offer: SessionOffer,
    private readonly options: Pick<ConnectionOptions, 'sasl'> & {
      readonly target: () => SaslTarget;
      readonly watchFrames: (lastZxid: bigint) => Buffer[];
      readonly onKind: (kind: MemberKind) => void;
    },
    private readonly send: (frame: Buffer) => void,
    private readonly onEnd: (end: HandshakeEnd) => void,
  ) {
    this.questions = new KindQuestions(send);
    this.isIdentified = offer.isKnown;
  }

  /** The member has not replied yet, so it may not speak ZooKeeper's protocol. */
  get isFirst(): boolean {
    return this.phase === 'hello';
  }

  get isLogin(): boolean {
    return this.phase === 'sasl';
  }

  get isDone(): boolean {
    return this.phase === 'done';
  }

  start(): void {
    const { offer } = this;
    const writer = new JuteWriter(64);
    writer.int(0);
    proto.connectRequest.write(writer, {
      protocolVersion: 0,
      lastZxidSeen: offer.isDoubted ? 0n : offer.lastZxid,
      timeOut: offer.timeoutMs,
      sessionId: offer.sessionId,
      passwd: offer.password,
    });
    writer.boolean(offer.readOnly);
    writer.patchInt(0, writer.size - 4);
    this.send(writer.copy());
  }

  /** Handles the connect response, which has no reply header. */
  greeted(bytes: Buffer): void {
    const reader = new JuteReader(bytes);
    const response = proto.connectResponse.read(reader);
    if (response.protocolVersion === keeperRejects) return this.onEnd({ kind: 'notServing' });
    const takesNoWrites = reader.remaining > 0 && reader.boolean();
    if (response.timeOut <= 0) return this.onEnd({ kind: 'expired', isDoubted: this.offer.isDoubted });
    this.session = {
      sessionId: response.sessionId,
      password: Buffer.from(response.passwd ?? Buffer.alloc(16)),
      timeoutMs: response.timeOut,
      takesNoWrites,
    };
    if (this.options.sasl === null) return this.introduce();
    this.phase = 'sasl';
    this.sasl = saslLogin(this.options.sasl);
    const first = this.sasl.start(this.options.target());
    if (first instanceof Promise) void first.then((move) => this.isAbandoned || this.onSaslMove(move));
    else this.onSaslMove(first);
  }

  /** Ignores pending results, such as a Kerberos ticket, after the connection has closed. */
  abandon(): void {
    this.isAbandoned = true;
  }

  /** Handles a reply. Returns false if it is not part of the handshake. */
  heard(header: proto.ReplyHeader, body: JuteReader): boolean {
    if (this.phase === 'sasl') this.onSaslMove(this.sasl!.heard(header.err, body));
    else if (header.xid === proto.xids.auth) this.onAuthReply(header.err);
    else if (this.questions.isAnswer(header)) this.onKindReply(header, body);
    else if (header.xid === proto.xids.ping && this.phase === 'proof') this.prove(header.zxid);
    else return false;
    return true;
  }

  private onSaslMove(move: ReturnType<SaslLogin['heard']>): void {
    if (move === 'passed') this.introduce();
    else if ('send' in move) this.send(move.send);
    else this.onEnd({ kind: 'refused', fault: move.fault });
  }

  private introduce(): void {
    const { credentials } = this.offer;
    this.phase = 'auth';
    this.authRepliesDue = credentials.length;
    for (const { scheme, auth } of credentials)
      this.send(frameOf(proto.xids.auth, ops.auth.code, proto.authPacket.encode({ type: 0, scheme, auth })));
    if (!this.isIdentified) this.questions.start();
    this.settleOnceReady();
  }

  private onAuthReply(err: number): void {
    if (err !== 0) return this.onEnd({ kind: 'refused', fault: "refused the console's credentials" });
    this.authRepliesDue -= 1;
    this.settleOnceReady();
  }

  private onKindReply(header: proto.ReplyHeader, body: JuteReader): void {
    const kind = this.questions.heard(header, body);
    if (kind === null) return;
    this.isIdentified = true;
    this.options.onKind(kind);
    this.settleOnceReady();
  }

  private settleOnceReady(): void {
    if (this.authRepliesDue === 0 && this.isIdentified && this.phase === 'auth') this.settle();
  }

  /** Restores the watches, once the session is open, all credentials are accepted and the member is identified. */
  private settle(): void {
    for (const frame of this.options.watchFrames(this.offer.lastZxid)) this.send(frame);
    if (!this.offer.isDoubted) return this.finish();
    this.phase = 'proof';
    this.send(frameOf(proto.xids.ping, ops.ping.code, null));
  }

  private prove(zxid: bigint): void {
    if (zxid >= this.offer.lastZxid) this.finish();
    else this.onEnd({ kind: 'behind' });
  }

  private finish(): void {
    this.phase = 'done';
    this.onEnd({ kind: 'open', session: this.session! });
  }
}
