import 'server-only';
import { z } from 'zod';
import { ApiError } from '@/lib/api/errors';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import type { DataLoss } from '@/lib/services/core/probes/leaders/data-loss';
import { clusterProber, ensembleHistoryOf } from '@/lib/services/core/probes/prober';
import { recoveryMonitor } from '../../recovery/recovery-monitor';
import {
  type Acknowledgement,
  acknowledgementAfter,
  acknowledgementOf,
  latestLoss,
  lossAfterRebuild,
} from './loss-facts';

/** A cluster's current loss of data, which a user can acknowledge as intended. */

const storedAcknowledgement = z.object({ lossAt: z.number(), until: z.number(), awaitsSession: z.boolean() });

const acknowledgements = perCluster(
  'lossAcknowledgements',
  (cluster: string): { last: Acknowledgement | null } => {
    const row = journalDatabase()
      .prepare<{ state: string }>('SELECT state FROM acknowledgedLosses WHERE cluster = ?')
      .get(cluster);
    return {
      last: row === undefined ? null : parseStored(storedAcknowledgement, row.state, 'acknowledged loss'),
    };
  },
  'forget',
);

function store(cluster: string, acknowledgement: Acknowledgement | null): void {
  const db = journalDatabase();
  if (acknowledgement === null) db.prepare('DELETE FROM acknowledgedLosses WHERE cluster = ?').run(cluster);
  else
    db.prepare('INSERT OR REPLACE INTO acknowledgedLosses VALUES (?, ?)').run(
      cluster,
      JSON.stringify(acknowledgement),
    );
  acknowledgements(cluster).last = acknowledgement;
}

const setBackOf = ({ id, members }: ClusterSettings) => lineageOf(id).lossIn(members);

export function currentLoss(cluster: ClusterSettings): DataLoss | null {
  const watch = ensembleHistoryOf(cluster).data;
  const setBack = setBackOf(cluster);
  const known = acknowledgements(cluster.id);
  const acknowledgement = acknowledgementAfter(known.last, watch.loss, setBack);
  if (acknowledgement !== known.last) {
    known.last = acknowledgement;
    try {
      store(cluster.id, acknowledgement);
    } catch (err) {
      const fields = { event: 'acknowledgementNotKept', cluster: cluster.id, err };
      consoleHost().log.warn(fields, 'the acknowledgement of a loss of data could not be updated');
    }
  }
  const rebuilt = recoveryMonitor.made(cluster.id)?.record.rebuilt ?? null;
  return lossAfterRebuild(latestLoss(watch, setBack, acknowledgement?.until), rebuilt);
}

function noteChange(cluster: string, method: 'PUT' | 'DELETE', lossAt: number): void {
  const route = `${method} acknowledged-loss`;
  const details = { request: route, route, lossAt: new Date(lossAt).toISOString() };
  recordAuditEvent({ act: 'settings', cluster, details });
  const kind = method === 'PUT' ? 'lossAcknowledged' : 'lossReopened';
  new EventStore(metricsDatabase()).add(cluster, {
    at: clock.now(),
    kind,
    member: null,
    from: null,
    to: null,
  });
}

/** `lossAt` names the loss that the user has seen, so that a later one is not acknowledged by accident. */
export async function acknowledgeLoss(cluster: ClusterSettings, lossAt: number): Promise<void> {
  const loss = currentLoss(cluster);
  if (loss?.at !== lossAt) {
    const found = loss === null ? 'It has none.' : `Its latest is that of ${loss.at}. Review that one first.`;
    throw new ApiError(
      'UNKNOWN_LOSS',
      `The cluster ${cluster.id} has no current loss of data with lossAt ${lossAt}. ${found}`,
    );
  }
  if (loss.isAcknowledged === true) return;
  // The probes must not report a loss as new that only the session has found so far.
  if (loss !== ensembleHistoryOf(cluster).data.loss) await clusterProber(cluster).refresh(0);
  store(cluster.id, acknowledgementOf(loss, setBackOf(cluster), clock.now()));
  noteChange(cluster.id, 'PUT', lossAt);
}

export function reopenLoss(cluster: ClusterSettings): void {
  const loss = currentLoss(cluster);
  if (loss?.isAcknowledged !== true)
    throw new ApiError('UNKNOWN_LOSS', `The cluster ${cluster.id} has no acknowledged loss of data.`);
  store(cluster.id, null);
  noteChange(cluster.id, 'DELETE', loss.at);
}
