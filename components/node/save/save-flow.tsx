'use client';

import dynamic from 'next/dynamic';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useSubmittedToast } from '@/components/ui/submit-fields';
import { useToast } from '@/components/ui/toast';
import type { ClusterView } from '@/lib/api/clusters';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { NodeResponse } from '@/lib/api/znodes';
import type { Submission } from '@/lib/queries/submission';
import { useCreateNode } from '@/lib/queries/znodes';
import { toBase64 } from '@/lib/data/values/bytes';
import type { Draft } from '../value/draft';
import type { ValueDraft } from '../value/use-value-draft';
import { useSave } from './use-save';

const SaveDialog = dynamic(() => import('./save-dialog').then((module) => module.SaveDialog), { ssr: false });

export interface SaveFlowProps {
  readonly cluster: ClusterView;
  readonly node: NodeResponse;
  readonly draft: Draft;
  readonly value: ValueDraft;
  /** Whether a review was requested, possibly before this component was loaded. */
  readonly asked: boolean;
  readonly onHandled: () => void;
}

/** Opens the review of a draft on request, and updates the draft with the outcome of the save. */
export function SaveFlow({ cluster, node, draft, value, asked, onHandled }: SaveFlowProps) {
  const t = useTranslations('node.save');
  const toast = useToast();
  const create = useCreateNode(cluster.id);
  const announce = useSubmittedToast();
  // The request now holds the new value. A draft that stayed would conflict with it once it is approved.
  const submitted = (mode: Submission['mode']): void => {
    announce(mode, draft.path);
    value.discard();
  };
  const save = useSave(
    cluster,
    draft,
    (answer, stored) => {
      toast({
        tone: 'good',
        title: t('saved', { version: String(answer.stat.version) }),
        detail: answer.path,
      });
      value.markSaved(stored, answer.stat);
    },
    submitted,
  );
  useEffect(() => {
    if (!asked) return;
    onHandled();
    if (!value.dirty) return;
    // A save based on an outdated version would fail, so show the conflict immediately.
    void (value.newerVersion === null ? save.review() : save.compare(node));
  }, [asked, onHandled, save, value.dirty, value.newerVersion, node]);
  const discard = (): void => {
    save.close();
    value.discard();
  };
  const recreate = async (stored: Uint8Array | null): Promise<void> => {
    const { mode, reason, submit } = save.submission;
    // Reuses the old znode's ACL, so that recreating it grants no extra access.
    const wanted = { path: draft.path, data: stored === null ? null : toBase64(stored), acl: node.acl };
    save.close();
    try {
      if (mode !== 'direct') return await submit({ op: 'create', ...wanted }).then(() => submitted(mode));
      await create.mutateAsync({ ...wanted, mode: 'persistent', reason });
      value.discard();
    } catch (error) {
      if (outcomeCheckOf(error)?.found === 'applied') value.discard();
      else toast({ tone: 'danger', title: draft.path, detail: (error as Error).message });
    }
  };
  if (save.step.kind === 'idle') return null;
  return (
    <SaveDialog
      cluster={cluster}
      draft={draft}
      save={save}
      onDiscard={discard}
      onKeep={(stored, version) => {
        save.close();
        void value.rebase(stored, version);
      }}
      onRecreate={(stored) => void recreate(stored)}
    />
  );
}
