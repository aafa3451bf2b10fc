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
    const where = addresses.map(javaAddress).join('|');
    const exception = connectException(reason);
    this.logOf(serverId).warnAs(
      `${where} ${exception}`,
      `Cannot open channel to ${serverId} at election address ${where}: ${exception}. Server ${serverId} cannot be reached: ${reason}.`,
    );
  }

  /** A connection outlives a partition for many minutes, so no attempt to connect fails meanwhile. */
  silent(serverId: ServerId, addresses: readonly Address[], silentMs: number): void {
    const where = addresses.map(javaAddress).join('|');
    this.logOf(serverId).warnAs(
      'silent',
      `Notification time out: ${Math.round(silentMs)} ms. Server ${serverId} at election address ${where} has not answered on its open connection. The network may drop its packets, or the server may be frozen.`,
    );
  }

  reached(serverId: ServerId): void {
    this.logs.delete(serverId);
  }

  private logOf(serverId: ServerId): LimitedLog {
    return this.logs.getOrInsertComputed(
      serverId,
      () => new LimitedLog({ info: this.warn, warn: this.warn }),
    );
  }
}
