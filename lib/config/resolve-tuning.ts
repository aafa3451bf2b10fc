import { parseDocument } from 'yaml';
import { z } from 'zod';
import { clusterTuning, type ClusterTuning } from '@/lib/api/cluster-tuning';
import { defaultHistorySettings } from './history-schema';
import type { ClusterSettings } from './settings';

/** The value of `--cluster-settings`. */
export const tuningText = z
  .string()
  .transform((text, context): unknown => {
    const document = parseDocument(text);
    if (document.errors.length === 0) return document.toJS();
    context.addIssue({ code: 'custom', message: 'must be YAML such as {history: {days: 7}}', input: text });
    return z.NEVER;
  })
  .pipe(clusterTuning);

/** Returns the settings that replace the defaults of a cluster without an entry in the file. */
export function tunedSettings({
  memberCriticalAfterSeconds,
  history,
}: ClusterTuning): Partial<ClusterSettings> {
  const { recorder = null, restore = null } = history ?? {};
  return {
    ...(memberCriticalAfterSeconds !== undefined && { memberCriticalAfterSeconds }),
    ...(history && { history: { ...defaultHistorySettings, ...history, recorder, restore } }),
  };
}
