'use client';

import { PencilLine } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useDiscard } from '@/components/editing/use-discard';
import { useDraft } from '@/components/editing/use-draft';
import { Button } from '@/components/ui/button';
import { NoticeBar } from './notice-bar';

type FormPart = 'child' | 'quota';

interface FormDraftsProps {
  readonly cluster: string;
  readonly path: string;
  readonly onOpen: (part: FormPart) => void;
}

/** Offers to continue the unfinished forms of a znode. */
export function FormDrafts(props: FormDraftsProps) {
  return (
    <>
      <FormDraft {...props} part="child" />
      <FormDraft {...props} part="quota" />
    </>
  );
}

const isObject = (stored: unknown): stored is object => typeof stored === 'object';

function FormDraft({ cluster, path, part, onOpen }: FormDraftsProps & { readonly part: FormPart }) {
  const t = useTranslations('node.formDrafts');
  const editing = useTranslations('editing');
  const discard = useDiscard();
  const { value, memoryOnly, key } = useDraft(cluster, path, part, isObject);
  if (value === null) return null;
  return (
    <NoticeBar
      tone="accent"
      icon={PencilLine}
      title={t(part)}
      actions={
        <>
          <Button onClick={() => discard(key)}>{editing('discard')}</Button>
          <Button onClick={() => onOpen(part)}>{t('continue')}</Button>
        </>
      }
    >
      {t(memoryOnly === null ? 'stored' : 'inMemory')}
    </NoticeBar>
  );
}
