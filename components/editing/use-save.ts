'use client';

import { useState } from 'react';
import { useSubmittedToast } from '@/components/ui/submit-fields';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { StatView } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import type { PlannedChange } from '@/lib/api/jobs';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { NodeResponse } from '@/lib/api/znodes';
import type { DraftKey } from '@/lib/queries/draft-store';
import { drafts } from '@/lib/queries/drafts';
import { useSubmission, type Submission } from '@/lib/queries/submission';
import { keepRequested } from './requested-drafts';
import { useSavedToast } from './use-saved-toast';

/** The znode that an editor writes to. */
export interface SaveTarget {
  /** Null if the znode was deleted. */
  readonly current: NodeResponse | null;
  readonly reread: () => Promise<NodeResponse | null>;
}

export interface Write {
  /** The change as it is submitted for approval. */
  readonly change: PlannedChange;
  readonly allowLockout?: boolean;
  readonly direct: (
    reason: string,
  ) => Promise<{ readonly stat: StatView | null; readonly change: number | null }>;
  readonly titleOf: (stat: StatView | null) => string;
}

export interface Save {
  readonly cluster: ClusterInfo;
  readonly key: DraftKey;
  readonly submission: Submission;
  /**
   * The znode that the review compares with.
   * It is read again only if a write was outdated, so it never changes just before a click.
   */
  readonly node: NodeResponse | null;
  readonly isBusy: boolean;
  /** The last write was refused, because the znode had changed. */
  readonly wasOutdated: boolean;
  readonly error: unknown;
  readonly send: (write: Write) => Promise<void>;
  readonly close: () => void;
}

/** After `unknown`, the write may have been applied, so the dialog does not offer to send it again. */
export function outcomeOf(error: unknown): 'applied' | 'outdated' | 'unknown' | 'failed' {
  const found = outcomeCheckOf(error)?.found;
  if (found === 'applied') return 'applied';
  if ((['VERSION_CONFLICT', 'NO_NODE', 'NODE_EXISTS'] as const).some((code) => isApiError(error, code)))
    return 'outdated';
  return isApiError(error, 'OUTCOME_UNKNOWN') && found !== 'notApplied' ? 'unknown' : 'failed';
}

/** The write was applied, or may have been. */
export const isFinal = (error: unknown): boolean =>
  outcomeOf(error) === 'unknown' || isApiError(error, 'RECREATED_DURING_WRITE');

const stateOf = (node: NodeResponse | null): string =>
  `${node?.stat.czxid} ${node?.stat.version} ${node?.stat.aversion}`;

/** Writes a draft, directly or through approval, and removes it once that has succeeded. It never retries by itself. */
export function useSave(cluster: ClusterInfo, key: DraftKey, target: SaveTarget, close: () => void): Save {
  const { path } = key;
  const [state, setState] = useState({ node: target.current, wasOutdated: false, error: null as unknown });
  const [isBusy, setBusy] = useState(false);
  const submission = useSubmission(cluster, [path]);
  const reportSaved = useSavedToast(cluster.id);
  const reportSubmitted = useSubmittedToast();
  const { mode, reason } = submission;
  const apply = async ({ change, allowLockout, direct, titleOf }: Write): Promise<void> => {
    if (mode !== 'direct') {
      const job = await submission.submit(change, allowLockout);
      if (mode === 'request') keepRequested(key, job.id);
      return reportSubmitted(mode, path);
    }
    const saved = await direct(reason).catch((error: unknown) => {
      if (outcomeOf(error) !== 'applied') throw error;
      return { stat: outcomeCheckOf(error)!.stat, change: null };
    });
    reportSaved({ title: titleOf(saved.stat), path, change: saved.change, reason });
  };
  const send = async (write: Write): Promise<void> => {
    const sent = JSON.stringify(drafts.read(key));
    setBusy(true);
    try {
      await apply(write);
      // After Back, or in another tab, the user may have typed more by now.
      if (JSON.stringify(drafts.read(key)) === sent) drafts.drop(key);
      close();
    } catch (error) {
      const node =
        outcomeOf(error) === 'outdated' ? await target.reread().catch(() => state.node) : state.node;
      const wasOutdated = stateOf(node) !== stateOf(state.node);
      setState({ node, wasOutdated, error: wasOutdated ? null : error });
    }
    setBusy(false);
  };
  return { cluster, key, submission, ...state, isBusy, send, close };
}
