import type { ServerId } from '@/server/quorum/contract';
import { connectException, javaAddress } from '@/server/transport/connect-phrases';
import { LimitedLog } from '@/server/transport/limited-log';
import type { Address } from '@/server/transport/transport';

/**
 * Logs the members whose election port cannot be reached. A reason is repeated once a minute, or as soon as a member
 * that was connected fails again.
 */
export class UnreachableLog {
  private readonly logs = new Map<ServerId, LimitedLog>();

  constructor(private readonly warn: (sentence: string) => void) {}

  failed(serverId: ServerId, addresses: readonly Address[], reason: string): void {
    const log = this.logs.get(serverId) ?? new LimitedLog({ info: this.warn, warn: this.warn });
    this.logs.set(serverId, log);
    const where = addresses.map(javaAddress).join('|');
    const exception = connectException(reason);
    log.warnAs(
      `${where} ${exception}`,
      `Cannot open channel to ${serverId} at election address ${where}: ${exception}. Server ${serverId} cannot be reached: ${reason}.`,
    );
  }

  reached(serverId: ServerId): void {
    this.logs.delete(serverId);
  }
}
