import type { Duplex } from 'node:stream';
import { type Member, memberName } from '@/lib/base/connection-string';
import { abortable } from './abortable';
import { ChannelStream } from './channel-stream';
import { hopFault, targetFault } from './hop-fault';
import type { Login } from './login';
import type { Hop } from './route';

/** Reasons of RFC 4254, section 5.1. */
const [prohibited, connectFailed] = [1, 2];

export class Jump {
  readonly channels = new Set<Duplex>();
  /** True while `ping` waits for its answer. */
  owesAnswer = false;

  constructor(
    readonly hop: Hop,
    private readonly login: Login,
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
      if (reason === prohibited) throw hopFault(this.hop, 'forbidden', { target: memberName(target) });
      if (reason === connectFailed) throw targetFault(this.hop, message.replace(/^.*?failure: /, ''));
      throw hopFault(this.hop, 'closed', { why: message });
    });
    return abortable(opening, signal, (late) => late.destroy());
  }

  /** ssh2 offers no ping. Cancelling a forward that does not exist changes nothing, and every server answers it. */
  ping(): void {
    if (this.owesAnswer) return;
    this.owesAnswer = true;
    try {
      this.login.client.unforwardIn('127.0.0.1', 0, () => (this.owesAnswer = false));
    } catch {
      // The connection has just ended, so the ping stays unanswered.
    }
  }

  onClose(listener: () => void): void {
    this.login.stream.once('close', listener);
  }

  close(): void {
    const fault = hopFault(this.hop, 'closed', { why: 'connection lost' });
    for (const channel of this.channels) channel.destroy(fault);
    this.login.client.end();
    this.login.stream.destroy();
  }
}
