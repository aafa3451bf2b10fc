import { errorCodes } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import type { Client } from './client';
import type { RequestPath, WriteFinisher } from './request-path';
import type { WriteRequest } from './requests';

/**
 * The request path of a member that is partitioned from its quorum (Apache's ReadOnlyZooKeeperServer). It serves reads,
 * and rejects everything that needs the quorum, including global sessions.
 */
export class ReadOnlyPath implements RequestPath {
  readonly outstanding = 0;
  readonly isPrimary = false;
  readonly canLag = true;
  readonly isReadOnly = true;

  constructor(private readonly finisher: WriteFinisher) {}

  submit({ type, xid }: WriteRequest, client: Client | null): void {
    if (client !== null) this.finisher.refused(client, type, xid, errorCodes.NOTREADONLY);
  }

  sync(client: Client, xid: number): void {
    this.finisher.refused(client, ops.sync.code, xid, errorCodes.NOTREADONLY);
  }

  /** Other members' sessions cannot be revalidated, and those that are known here are global. */
  claim(): boolean {
    return false;
  }
}
