import type { Way } from '@/lib/client/dialer';
import { runAfter } from '@/lib/client/run-after';
import { abortable } from './abortable';
import { hopFault, type HopFault, notReached } from './hop-fault';
import { Jump } from './jump';
import { logIn } from './login';
import type { Hop } from './route';

/** One SSH connection through a chain of jump hosts. It opens on first use, and again after it was lost. */

export const loginMs = 15_000;
/** Jump hosts ban clients that fail often, so the pause doubles with each failure. */
const pauseMs = { first: 1_000, longest: 30_000 };

export class SshTunnel {
  private jumps: Jump[] = [];
  private opening: Promise<Jump> | null = null;
  private failed: { readonly fault: HopFault; readonly until: number; readonly pause: number } | null = null;
  private attempt = new AbortController();

  constructor(
    readonly hops: readonly Hop[],
    private readonly passphrase: string | undefined,
    /** The transport to the first jump host. */
    private readonly first: Way,
  ) {}

  get channels(): number {
    return this.jumps.at(-1)?.channels.size ?? 0;
  }

  readonly way: Way = async (target, { withinMs, signal }) => {
    let callOff = (): void => {};
    try {
      const last = await abortable(this.open(), signal);
      // If a channel does not open, only a ping shows whether a jump host hangs or the member's host is down.
      callOff = runAfter(withinMs / 4, () => this.jumps.forEach((jump) => jump.ping()));
      return await last.forward(target, signal);
    } catch (error) {
      if (error !== signal.reason) throw error;
      const silent = this.jumps.find(({ owesAnswer }) => owesAnswer)?.hop ?? this.hops[this.jumps.length];
      throw silent === undefined ? error : (this.failed?.fault ?? hopFault(silent, 'silent'));
    } finally {
      callOff();
    }
  };

  private open(): Promise<Jump> {
    if (this.failed !== null && performance.now() < this.failed.until)
      return Promise.reject(this.failed.fault);
    this.opening ??= this.connect();
    return this.opening;
  }

  private async connect(): Promise<Jump> {
    const attempt = (this.attempt = new AbortController());
    for (const hop of this.hops) {
      const callOff = runAfter(loginMs, () => attempt.abort(hopFault(hop, 'silent')));
      try {
        await this.add(hop, attempt.signal);
      } catch (error) {
        const pause = Math.min(pauseMs.longest, this.failed === null ? pauseMs.first : this.failed.pause * 2);
        const fault = notReached(hop, attempt.signal.reason ?? error);
        this.failed = { fault, pause, until: performance.now() + pause };
        if (this.attempt === attempt) this.close();
        throw fault;
      } finally {
        callOff();
      }
    }
    this.failed = null;
    return this.jumps.at(-1)!;
  }

  private async add(hop: Hop, signal: AbortSignal): Promise<void> {
    const before = this.jumps.at(-1);
    const open = () => before?.forward(hop, signal) ?? this.first(hop, { withinMs: loginMs, signal });
    const jump = new Jump(hop, await logIn(hop, open, this.passphrase, signal));
    this.jumps.push(jump);
    jump.onClose(() => {
      if (this.jumps.includes(jump)) this.close(hopFault(hop, 'closed', { why: 'connection lost' }));
    });
  }

  close(why?: HopFault): void {
    this.attempt.abort(why);
    this.opening = null;
    for (const jump of this.jumps.splice(0).reverse()) jump.close();
  }
}
