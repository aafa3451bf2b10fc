'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { keepRequested } from '@/components/editing/requested-drafts';
import { outcomeOf } from '@/components/editing/use-save';
import { useSavedToast } from '@/components/editing/use-saved-toast';
import { useSubmittedToast } from '@/components/ui/submit-fields';
import { useToast } from '@/components/ui/toast';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobRequest } from '@/lib/api/jobs';
import { planSave, type Choice, type SavePlan } from '@/lib/data/editing/edit';
import { toBase64 } from '@/lib/data/values/bytes';
import { useRequestApproval } from '@/lib/queries/approvals';
import type { DraftKey } from '@/lib/queries/draft-store';
import { drafts } from '@/lib/queries/drafts';
import { useSubmission } from '@/lib/queries/submission';
import { useTransaction } from '@/lib/queries/transaction';
import { nodeQuery } from '@/lib/queries/znodes';
import type { Value } from '../save/value-merger';
import { useRefusal } from '../use-refusal';
import { reviewValues, type ReviewedValue, type ValuesReview } from './values-review';

export interface PlannedValue extends ReviewedValue {
  readonly plan: SavePlan<Value>;
  readonly choose: (id: string, choice: Choice) => void;
}

export interface SaveValuesProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  /** The drafts of the children's values. There is at least one. */
  readonly keys: readonly DraftKey[];
  readonly onClose: () => void;
}

/** Reads the znodes once, and again on request. So the review never changes just before a click. */
function useReview({ cluster, keys, onClose }: SaveValuesProps) {
  const t = useTranslations('editing.value');
  const toast = useToast();
  const client = useQueryClient();
  const refusal = useRefusal(cluster);
  const [review, setReview] = useState<ValuesReview | null>(null);
  const read = (): Promise<ValuesReview> =>
    reviewValues(keys, {
      store: drafts,
      read: (path) => client.fetchQuery({ ...nodeQuery(cluster.id, path, true), staleTime: 0 }),
      mayEdit: (path) => refusal('edit', 'at', path) === null,
    });
  const begin = useEffectEvent(() =>
    read().then(setReview, (error: Error) => {
      toast({ id: 'review', title: t('reviewFailed'), error });
      onClose();
    }),
  );
  useEffect(() => void begin(), []);
  const reread = async (): Promise<ValuesReview> => {
    const found = await read();
    setReview(found);
    return found;
  };
  return { review, reread };
}

function usePlans(review: ValuesReview | null): PlannedValue[] {
  const [choices, setChoices] = useState<Readonly<Record<string, ReadonlyMap<string, Choice>>>>({});
  return useMemo(
    () =>
      (review?.values ?? []).map((value): PlannedValue => {
        const { path } = value.key;
        const own = choices[path] ?? new Map<string, Choice>();
        return {
          ...value,
          plan: planSave(value.merger, value.edit, value.current, own),
          choose: (id, choice) => setChoices({ ...choices, [path]: new Map(own).set(id, choice) }),
        };
      }),
    [review, choices],
  );
}

const stateOf = ({ values }: ValuesReview): string =>
  values.map(({ key, current }) => `${key.path} ${current?.czxid} ${current?.version}`).join('\n');

function requestOf(writes: readonly PlannedValue[]): JobRequest {
  const values = writes.map(({ key: { path }, plan: { content }, current }) => ({
    path,
    data: content && toBase64(content),
    version: current!.version,
    czxid: current!.czxid,
  }));
  return { kind: 'setValues', values };
}

/** Writes the reviewed drafts in one transaction, directly or through approval, and then removes them. */
export function useSaveValues(props: SaveValuesProps) {
  const { cluster, path } = props;
  const t = useTranslations('jobs.done');
  const { review, reread } = useReview(props);
  const values = usePlans(review);
  const writes = values.filter(({ plan }) => plan.state !== 'same');
  const submission = useSubmission(
    cluster,
    writes.map(({ key }) => key.path),
  );
  const { mode, reason } = submission;
  const { mutateAsync: run } = useTransaction(cluster.id);
  const { mutateAsync: submit } = useRequestApproval(cluster.id);
  const reportSaved = useSavedToast(cluster.id);
  const reportSubmitted = useSubmittedToast();
  const [state, setState] = useState({ isBusy: false, wasOutdated: false, error: null as unknown });
  const write = async (request: JobRequest): Promise<void> => {
    if (mode !== 'direct') {
      const job = await submit({ request, reason, emergency: mode === 'emergency' });
      if (mode === 'request') for (const { key } of writes) keepRequested(key, job.id);
      return reportSubmitted(mode, path);
    }
    const job = await run({ request, reason });
    const change = () => run({ request: { kind: 'restore', job: job.id }, reason });
    reportSaved({ title: t('setValues', { count: writes.length }), path, change, reason });
  };
  const save = async (): Promise<void> => {
    setState({ ...state, isBusy: true });
    try {
      if (writes.length > 0) await write(requestOf(writes));
      for (const { key, stored } of values) if (JSON.stringify(drafts.read(key)) === stored) drafts.drop(key);
      props.onClose();
    } catch (error) {
      const now = outcomeOf(error) === 'outdated' ? await reread().catch(() => review) : review;
      const wasOutdated = stateOf(now!) !== stateOf(review!);
      setState({ isBusy: false, wasOutdated, error: wasOutdated ? null : error });
    }
  };
  return { review, values, writes, submission, ...state, save };
}
