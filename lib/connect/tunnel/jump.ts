import type { Duplex } from 'node:stream';
import { type Member, memberName } from '@/lib/base/connection-string';
import { abortable } from './abortable';
import { ChannelStream } from './channel-stream';
import type { Hop } from './hop';
import { hopError, targetError } from './hop-error';
import type { SshLogin } from './login';

/** Reasons of RFC 4254, section 5.1. */
const prohibited = 1;
const connectFailed = 2;

export class JumpConnection {
  readonly channels = new Set<Duplex>();
  isPingPending = false;

  constructor(
    readonly hop: Hop,
    private readonly login: SshLogin,
  ) {}

  /** The jump host resolves the target's name. */
  forward(target: Member, signal: AbortSignal): Promise<Duplex> {
    const opening = new Promise<Duplex>((resolve, reject) => {
      this.login.client.forwardOut('127.0.0.1', 0, target.host, target.port, (error, channel) => {
        if (error) return reject(error);
        const stream = new ChannelStream(channel);
        this.channels.add(stream);
        resolve(stream.once('close', () => this.channels.delete(stream)));
      });
    }).catch(({ reason, message }: Error & { reason?: number }) => {
      if (reason === prohibited) throw hopError(this.hop, 'forbidden', { target: memberName(target) });
      if (reason === connectFailed) throw targetError(this.hop, message.replace(/^.*?failure: /, ''));
      throw hopError(this.hop, 'closed', { why: message });
    });
    return abortable(opening, signal, (late) => late.destroy());
  }

  /** ssh2 offers no ping. Cancelling a forward that does not exist changes nothing, and every server answers it. */
  ping(): void {
    if (this.isPingPending) return;
    this.isPingPending = true;
    try {
      this.login.client.unforwardIn('127.0.0.1', 0, () => (this.isPingPending = false));
    } catch {
      // The connection has just ended, so the ping stays unanswered.
    }
  }

  onClose(listener: () => void): void {
    this.login.stream.once('close', listener);
  }

  close(): void {
    const fault = hopError(this.hop, 'closed', { why: 'connection lost' });
    for (const channel of this.channels) channel.destroy(fault);
    this.login.client.end();
    this.login.stream.destroy();
  }
}
