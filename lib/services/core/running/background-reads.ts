import 'server-only';
import type { Purpose } from '@/lib/api/console';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { asPurpose } from '../meter/meter';

/** Runs background reads of a cluster, one at a time. A repeated error is logged only once. */
export class BackgroundReads {
  private isReading = false;
  private lastError = '';

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly failed: { readonly event: string; readonly message: string },
    private readonly purpose: Purpose = 'holds',
  ) {}

  get isBusy(): boolean {
    return this.isReading;
  }

  begin(read: () => Promise<void>): void {
    this.isReading = true;
    asPurpose(this.cluster.id, this.purpose, read)
      .catch((error: unknown) => {
        const { event, message } = this.failed;
        if (String(error) !== this.lastError)
          consoleHost().log.warn({ event, cluster: this.cluster.id, err: error }, message);
        this.lastError = String(error);
      })
      .finally(() => (this.isReading = false));
  }
}
