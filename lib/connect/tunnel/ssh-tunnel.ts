import type { Transport } from '@/lib/client/dialer';
import { runAfter } from '@/lib/client/run-after';
import { abortable } from './abortable';
import type { Hop } from './hop';
import { hopError, type HopError, toHopError } from './hop-error';
import { JumpConnection } from './jump';
import { sshLogIn } from './login';

/** One SSH connection through a chain of jump hosts. It opens on first use, and again after it was lost. */

export const loginMs = 15_000;
/** Jump hosts ban clients that fail often, so the pause doubles with each failure. */
const pauseMs = { first: 1_000, longest: 30_000 };

export class SshTunnel {
  private jumps: JumpConnection[] = [];
  private opening: Promise<JumpConnection> | null = null;
  private failed: { readonly fault: HopError; readonly until: number; readonly pause: number } | null = null;
  private attempt = new AbortController();

  constructor(
    readonly hops: readonly Hop[],
    private readonly passphrase: string | undefined,
    /** The transport to the first jump host. */
    private readonly first: Transport,
  ) {}

  get channels(): number {
    return this.jumps.at(-1)?.channels.size ?? 0;
  }

  readonly transport: Transport = async (target, { withinMs, signal }) => {
    let cancelTimer = (): void => {};
    try {
      const last = await abortable(this.open(), signal);
      // If a channel does not open, only a ping shows whether a jump host hangs or the member's host is down.
      cancelTimer = runAfter(withinMs / 4, () => this.jumps.forEach((jump) => jump.ping()));
      return await last.forward(target, signal);
    } catch (error) {
      if (error !== signal.reason) throw error;
      const silent =
        this.jumps.find(({ isPingPending }) => isPingPending)?.hop ?? this.hops[this.jumps.length];
      throw silent === undefined ? error : (this.failed?.fault ?? hopError(silent, 'silent'));
    } finally {
      cancelTimer();
    }
  };

  private open(): Promise<JumpConnection> {
    if (this.failed !== null && performance.now() < this.failed.until)
      return Promise.reject(this.failed.fault);
    this.opening ??= this.connect();
    return this.opening;
  }

  private async connect(): Promise<JumpConnection> {
    const attempt = (this.attempt = new AbortController());
    for (const hop of this.hops) {
      const cancelTimer = runAfter(loginMs, () => attempt.abort(hopError(hop, 'silent')));
      try {
        await this.add(hop, attempt.signal);
      } catch (error) {
        const pause = Math.min(pauseMs.longest, this.failed === null ? pauseMs.first : this.failed.pause * 2);
        const fault = toHopError(hop, attempt.signal.reason ?? error);
        this.failed = { fault, pause, until: performance.now() + pause };
        if (this.attempt === attempt) this.close();
        throw fault;
      } finally {
        cancelTimer();
      }
    }
    this.failed = null;
    return this.jumps.at(-1)!;
  }

  private async add(hop: Hop, signal: AbortSignal): Promise<void> {
    const before = this.jumps.at(-1);
    const open = () => before?.forward(hop, signal) ?? this.first(hop, { withinMs: loginMs, signal });
    const jump = new JumpConnection(hop, await sshLogIn(hop, open, this.passphrase, signal));
    this.jumps.push(jump);
    jump.onClose(() => {
      if (this.jumps.includes(jump)) this.close(hopError(hop, 'closed', { why: 'connection lost' }));
    });
  }

  close(why?: HopError): void {
    this.attempt.abort(why);
    this.opening = null;
    for (const jump of this.jumps.splice(0).reverse()) jump.close();
  }
}
