import type { RecorderStatus } from '@/lib/data/history/recorder-messages';

/**
 * Forwards a recorder's status. A process that hangs, for example on its disk, cannot report its lag, so silence counts
 * as lag. Seconds are counted, not measured, so that a stall of the console is not blamed on the recorder.
 */

const silentSecondsMax = 4;

export class Heartbeat {
  private status: RecorderStatus | null = null;
  private silentSeconds = 0;

  constructor(private readonly report: (status: RecorderStatus) => void) {}

  beat(changed?: RecorderStatus): void {
    const wasSilent = this.silentSeconds > silentSecondsMax;
    this.silentSeconds = 0;
    this.status = changed ?? this.status;
    if (this.status !== null && (changed !== undefined || wasSilent)) this.report(this.status);
  }

  tick(): void {
    if (this.status?.phase !== 'level') return;
    this.silentSeconds += 1;
    if (this.silentSeconds > silentSecondsMax)
      this.report({ ...this.status, phase: 'lagging', behindSeconds: this.silentSeconds });
  }
}
