import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import type { MemberKind } from './capabilities';
import { KindQuestions } from './member-kind';
import { frameOf } from './protocol-request';
import { saslLogin, type SaslLogin, type SaslStep, type SaslTarget } from './sasl-login';
import type { ConnectionOptions } from './session-status';

/** The session to resume (id 0 requests a new one), and the last zxid that the client has seen. */
export interface SessionOffer {
  readonly sessionId: bigint;
  readonly password: Buffer;
  readonly timeoutMs: number;
  readonly lastZxid: bigint;
  readonly readOnly: boolean;
  /** Connect with zxid 0, and check the member's zxid before the session is used. */
  readonly checksZxid: boolean;
  /** The member's version is known, so its system znodes need not be read. */
  readonly hasVersion: boolean;
  readonly credentials: readonly { readonly scheme: string; readonly auth: Buffer }[];
}

export interface OpenSession {
  readonly sessionId: bigint;
  readonly password: Buffer;
  readonly timeoutMs: number;
  readonly isReadOnly: boolean;
}

/** ClickHouse Keeper sends this protocol version to refuse a session when it has no leader. */
const keeperRejects = 42;

const notServing = 'serves no requests: it has no quorum, or is still starting';

/** `fault` is a message that follows the member's name. */
export type HandshakeEnd =
  | { readonly kind: 'open'; readonly session: OpenSession }
  | { readonly kind: 'expired'; readonly checksZxid: boolean }
  | { readonly kind: 'behind' }
  /** The session cannot open now, but may at the next attempt. */
  | { readonly kind: 'unavailable'; readonly fault: string }
  | { readonly kind: 'refused'; readonly fault: string };

/**
 * Opens a session on a new connection, in the order that members require: connect request, SASL login, credentials,
 * identification of the member, watches. The member handles them in this order, before any other request.
 */
export class Handshake {
  private phase: 'hello' | 'sasl' | 'auth' | 'proof' | 'done' = 'hello';
  private session: OpenSession | null = null;
  private sasl: SaslLogin | null = null;
  private firstSaslStep: SaslStep | null = null;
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
    this.isIdentified = offer.hasVersion;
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

  /**
   * Gets the ticket before the connect request. Each request renews the session, so a client that cannot log in would
   * keep its locks for as long as the KDC is down.
   */
  start(): void {
    if (this.options.sasl === null) return this.sendConnect();
    this.sasl = saslLogin(this.options.sasl);
    const begin = (step: SaslStep): void => {
      if (this.isAbandoned) return;
      if (step !== 'passed' && 'fault' in step) return this.onSaslStep(step);
      this.firstSaslStep = step;
      this.sendConnect();
    };
    const first = this.sasl.start(this.options.target());
    if (first instanceof Promise) void first.then(begin);
    else begin(first);
  }

  private sendConnect(): void {
    const { offer } = this;
    const writer = new JuteWriter(64);
    writer.int(0);
    proto.connectRequest.write(writer, {
      protocolVersion: 0,
      lastZxidSeen: offer.checksZxid ? 0n : offer.lastZxid,
      timeOut: offer.timeoutMs,
      sessionId: offer.sessionId,
      passwd: offer.password,
    });
    writer.boolean(offer.readOnly);
    writer.patchInt(0, writer.size - 4);
    this.send(writer.copy());
  }

  /** Handles the connect response, which has no reply header. */
  onConnect(bytes: Buffer): void {
    const reader = new JuteReader(bytes);
    const response = proto.connectResponse.read(reader);
    if (response.protocolVersion === keeperRejects)
      return this.onEnd({ kind: 'unavailable', fault: notServing });
    const isReadOnly = reader.remaining > 0 && reader.boolean();
    if (response.timeOut <= 0) return this.onEnd({ kind: 'expired', checksZxid: this.offer.checksZxid });
    this.session = {
      sessionId: response.sessionId,
      password: detachedBytes(response.passwd ?? Buffer.alloc(16)),
      timeoutMs: response.timeOut,
      isReadOnly,
    };
    if (this.firstSaslStep === null) return this.sendAuth();
    this.phase = 'sasl';
    this.onSaslStep(this.firstSaslStep);
  }

  /** Ignores pending results, such as a Kerberos ticket, after the connection has closed. */
  abandon(): void {
    this.isAbandoned = true;
  }

  /** Handles a reply. Returns false if it is not part of the handshake. */
  onReply(header: proto.ReplyHeader, body: JuteReader): boolean {
    if (this.phase === 'sasl') this.onSaslStep(this.sasl!.onReply(header.err, body));
    else if (header.xid === proto.xids.auth) this.onAuthReply(header.err);
    else if (this.questions.isAnswer(header)) this.onKindReply(header, body);
    else if (header.xid === proto.xids.ping && this.phase === 'proof') this.checkZxid(header.zxid);
    else return false;
    return true;
  }

  private onSaslStep(step: SaslStep): void {
    if (step === 'passed') this.sendAuth();
    else if ('send' in step) this.send(step.send);
    else this.onEnd({ kind: step.isOutage === true ? 'unavailable' : 'refused', fault: step.fault });
  }

  private sendAuth(): void {
    const { credentials } = this.offer;
    this.phase = 'auth';
    this.authRepliesDue = credentials.length;
    for (const { scheme, auth } of credentials)
      this.send(frameOf(proto.xids.auth, ops.auth.code, proto.authPacket.encode({ type: 0, scheme, auth })));
    if (!this.isIdentified) this.questions.start();
    this.restoreIfReady();
  }

  private onAuthReply(err: number): void {
    if (err !== 0) return this.onEnd({ kind: 'refused', fault: 'refused the credentials' });
    this.authRepliesDue -= 1;
    this.restoreIfReady();
  }

  private onKindReply(header: proto.ReplyHeader, body: JuteReader): void {
    const kind = this.questions.onReply(header, body);
    if (kind === null) return;
    this.isIdentified = true;
    this.options.onKind(kind);
    this.restoreIfReady();
  }

  private restoreIfReady(): void {
    if (this.authRepliesDue === 0 && this.isIdentified && this.phase === 'auth') this.restoreWatches();
  }

  /** Restores the watches, once the session is open, all credentials are accepted and the member is identified. */
  private restoreWatches(): void {
    for (const frame of this.options.watchFrames(this.offer.lastZxid)) this.send(frame);
    if (!this.offer.checksZxid) return this.finish();
    this.phase = 'proof';
    this.send(frameOf(proto.xids.ping, ops.ping.code, null));
  }

  private checkZxid(zxid: bigint): void {
    if (zxid >= this.offer.lastZxid) this.finish();
    else this.onEnd({ kind: 'behind' });
  }

  private finish(): void {
    this.phase = 'done';
    this.onEnd({ kind: 'open', session: this.session! });
  }
}
