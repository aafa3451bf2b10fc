import path from 'node:path';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { openDatabase } from '@/lib/services/core/databases/database';
import type { Sample } from '@/lib/services/ensemble/metrics/fields';
import type { RunningConsole } from './console';

/**
 * Stores a sample dated one hour ago, as if the console had monitored the cluster then. Restarts the console so that it
 * reads the sample at once.
 */
export async function rememberHour(
  console: RunningConsole,
  cluster: string,
  member: string,
  sample: Sample,
): Promise<void> {
  const db = openDatabase(path.join(console.dataDir, 'console', 'metrics.db'));
  new SampleStore(db).add(cluster, [{ at: Date.now() - 3_600_000, member, sample }]);
  db.close();
  await console.killAndRestart();
}
