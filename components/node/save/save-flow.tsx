'use client';

import dynamic from 'next/dynamic';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import type { ClusterView } from '@/lib/api/clusters';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { NodeResponse } from '@/lib/api/znodes';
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
  const save = useSave(cluster.id, draft, (answer, stored) => {
    toast({ tone: 'good', title: t('saved', { version: String(answer.stat.version) }), detail: answer.path });
    value.markSaved(stored, answer.stat);
  });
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
      onRecreate={(stored) => {
        save.close();
        create.mutate(
          {
            path: draft.path,
            data: stored === null ? null : toBase64(stored),
            mode: 'persistent',
            // Reuses the old znode's ACL, so that recreating it grants no extra access.
            acl: node.acl,
            reason: save.reason.text,
          },
          {
            onSuccess: value.discard,
            onError: (error) => {
              const applied = outcomeCheckOf(error)?.found === 'applied';
              if (applied) value.discard();
              else toast({ tone: 'danger', title: draft.path, detail: error.message });
            },
          },
        );
      }}
    />
  );
}
