import 'server-only';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { consoleHost } from '@/lib/config/host';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import type { Db } from '@/lib/store/sqlite/driver';
import { openOrWait } from '@/lib/store/sqlite/open-or-wait';
import type { Ensemble } from '../assignment/ensemble';
import type { Evidence } from '../assignment/evidence';
import { readCopies } from './ensemble-rows';

const largeTables = ['samples', 'minutes', 'keyPoints', 'loadPeriods', 'usageSummaries', 'folderSizes'];

const noFacts: Evidence = {
  zxid: 0n,
  sessions: [],
  peers: null,
  endpoints: [],
  landmarks: [],
  completeTo: null,
};

export const metricsFile = (): string => path.join(consoleHost().settings.dataDir, 'console', 'metrics.db');

export const openMetricsFile = (): Db =>
  openOrWait(metricsFile(), { migrations: metricsMigrations, largeTables, canShrink: true });

/** Returns the copies of the records, for a journal that has none. Call it before the metrics database is in use. */
export function recoverEnsembles(): Ensemble[] {
  if (!existsSync(metricsFile())) return [];
  try {
    using db = openMetricsFile();
    // The lost lineage may have shown that members have answered, so another address is not just a correction.
    return readCopies(db).map((one) => ({ ...one, evidence: one.evidence ?? noFacts }));
  } catch (error) {
    consoleHost().log.error({ event: 'ensemblesNotRecovered', err: error }, 'former cluster ids are unknown');
    return [];
  }
}
