import type { Packet } from 'node-zookeeper-client/lib/ConnectionManager.js';
import { JuteReader } from '@/lib/jute/reader';
import { errorCodes } from '@/lib/protocol/errors';
import { isWrite } from '@/lib/protocol/ops';
import { isOptional, type Knowledge } from './capabilities';
import { ProtocolRequest, type RawReply } from './protocol-request';

/**
 * Tries operations that a member may not support. Such a member closes the connection, with or without a reply, which
 * fails all other requests in flight. So a trial is sent alone, and after a refusal nothing is sent until it is clear
 * whether the connection survived. A network fault also closes it without a reply, so such a trial is sent once more.
 */

export interface TrialPorts {
  readonly knows: (code: number) => Knowledge;
  readonly learn: (code: number, has: boolean) => void;
  readonly ping: () => void;
}

/** The outcome when a member closes the connection because of an unknown operation. */
export interface TrialEnd {
  /** The request, unless it is a write. It must not fail with the connection. */
  readonly withdrawn: Packet | null;
  /** It must be sent first on the next connection. Otherwise `deliver` calls its callback. */
  readonly isRepeated?: true;
  /** Call this after the next connection attempt has started. */
  readonly deliver: () => void;
}

const codeOf = ({ request }: Packet): number => request.header?.type ?? 0;

export class Trials {
  private trial: Packet | null = null;
  private repeated: Packet | null = null;
  /** Callbacks that deliver pending refusals. Several requests that were sent together may all be refused. */
  private refusals: (() => void)[] = [];
  private isHolding = false;
  /** A batch repeats one operation, which is looked up once. */
  private knownCode: number | null = null;

  constructor(private readonly ports: TrialPorts) {}

  beginBatch(): void {
    this.knownCode = null;
  }

  /** Whether the first packet of the queue may be sent now. If so, the caller must send it. */
  admits(packet: Packet, inFlight: number): boolean {
    this.isHolding = this.trial !== null || this.refusals.length > 0;
    if (this.isHolding) return false;
    const code = codeOf(packet);
    if (!(packet.request instanceof ProtocolRequest) || code === this.knownCode) return true;
    if (this.ports.knows(code) !== 'unknown') this.knownCode = code;
    else if (inFlight > 0) this.isHolding = true;
    else this.trial = packet;
    return !this.isHolding;
  }

  get canResume(): boolean {
    return this.isHolding && this.trial === null && this.refusals.length === 0;
  }

  /** Handles a reply. Calls `deliver` at once or, for a refusal, when it is known whether the connection survived. */
  answered(packet: Packet, err: number, deliver: () => void): void {
    const code = codeOf(packet);
    const isTrial = this.trial === packet;
    if (isTrial) this.trial = null;
    if (err === errorCodes.UNIMPLEMENTED && isOptional(code)) {
      this.ports.learn(code, false);
      this.refusals.push(deliver);
      this.ports.ping();
      return;
    }
    if (isTrial) this.ports.learn(code, true);
    deliver();
  }

  /** Delivers the refusals after a ping reply has shown that the connection survived. */
  deliverRefusals(): void {
    for (const deliver of this.refusals.splice(0)) deliver();
  }

  /** Handles the end of the connection. Returns null if no trial or refusal caused it. */
  ended(byMember: boolean, member: string): TrialEnd | null {
    const { trial } = this;
    this.trial = null;
    const refusals = this.refusals.splice(0);
    if (refusals.length > 0)
      return { withdrawn: null, deliver: () => refusals.forEach((deliver) => deliver()) };
    if (trial === null || !byMember) return null;
    const code = codeOf(trial);
    if (!isWrite(code) && trial !== this.repeated) {
      this.repeated = trial;
      return { withdrawn: trial, isRepeated: true, deliver: () => undefined };
    }
    this.ports.learn(code, false);
    // The connection may have closed for another reason, after the write was applied.
    if (isWrite(code)) return { withdrawn: null, deliver: () => undefined };
    const header = { xid: trial.request.header?.xid ?? 0, zxid: 0n, err: errorCodes.UNIMPLEMENTED };
    const reply: RawReply = { header, body: new JuteReader(Buffer.alloc(0)), member };
    return { withdrawn: trial, deliver: () => trial.callback(null, reply) };
  }
}
