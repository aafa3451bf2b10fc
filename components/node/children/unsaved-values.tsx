'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { UnsavedBar } from '@/components/editing/edit-bars';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { drafts } from '@/lib/queries/drafts';
import type { SaveValuesProps } from './use-save-values';

const dialogs = onDemand(() => import('./save-values-dialog'));

/** The bar and the review of the children's changed values. */
export function UnsavedValues(props: Omit<SaveValuesProps, 'onClose'>) {
  const { keys } = props;
  const t = useTranslations('node.children.save');
  const dialog = useOnDemand(dialogs, true);
  const [isReviewing, setReviewing] = useState(false);
  const memoryOnly = keys.map((key) => drafts.memoryOnlyCause(key)).find((cause) => cause !== null) ?? null;
  return (
    <>
      <UnsavedBar
        kept={{ key: keys[0]!, memoryOnly }}
        others={keys.slice(1)}
        label={t('unsaved', { count: keys.length })}
        drift="none"
        onReview={() => {
          // Retries if loading failed.
          dialogs.request();
          setReviewing(true);
        }}
      />
      {isReviewing && dialog !== null && (
        // The dialog reads its values only once.
        // The key remounts it when the masked paths change, so that it hides newly masked values.
        <dialog.SaveValuesDialog
          key={props.cluster.maskedPaths?.join()}
          {...props}
          onClose={() => setReviewing(false)}
        />
      )}
    </>
  );
}
