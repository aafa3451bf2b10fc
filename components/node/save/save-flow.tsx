'use client';

import { useTranslations } from 'use-intl';
import { UnsavedBar } from '@/components/editing/edit-bars';
import type { KeptDraft } from '@/components/editing/use-draft';
import type { NodeResponse } from '@/lib/api/znodes';
import { driftOf } from '@/lib/data/editing/edit';
import { useReadersBaseline } from '@/lib/queries/readers';
import type { ValueDraft } from '../value/use-value-draft';
import type { ValueRecord } from '../value/value-record';
import { SaveValueDialog, type SaveValueDialogProps } from './save-value-dialog';

export interface SaveFlowProps extends Pick<
  SaveValueDialogProps,
  'cluster' | 'target' | 'onGoTo' | 'onClose'
> {
  readonly node: NodeResponse;
  readonly kept: KeptDraft<ValueRecord>;
  readonly value: ValueDraft;
  readonly readOnly: string | null;
  /** False while another editor shows the bar of its own draft. */
  readonly hasBar: boolean;
  readonly isReviewing: boolean;
  readonly onReview: () => void;
  /** Null if the user cannot reveal a masked value. */
  readonly onReveal: (() => void) | null;
}

/** The bar and the review of a value. It is mounted while the value has a draft. */
export function SaveFlow(props: SaveFlowProps) {
  const { cluster, node, kept, value, target, readOnly, isReviewing } = props;
  const t = useTranslations('editing.value');
  useReadersBaseline(cluster.id, node.path);
  // A large value is still being loaded.
  const draft = readOnly === null && target.current?.dataOmitted !== 'tooLarge' ? value.draft : null;
  const isOpen = isReviewing && draft !== null;
  return (
    <>
      {props.hasBar && (
        <UnsavedBar
          kept={kept}
          label={t(
            value.draft === null && node.dataOmitted === 'masked' && props.onReveal !== null
              ? 'reveal'
              : 'unsaved',
          )}
          drift={isOpen ? 'none' : driftOf(kept.value!.base, target.current?.stat ?? null)}
          onReview={draft === null ? null : props.onReview}
        />
      )}
      {isOpen && (
        <SaveValueDialog
          {...props}
          draftKey={kept.key}
          draft={draft}
          acl={node.acl}
          onRebase={value.rebase}
        />
      )}
    </>
  );
}
