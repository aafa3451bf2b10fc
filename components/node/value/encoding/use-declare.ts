'use client';

import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { DeclareEncoding } from '@/lib/api/encodings';
import { encodingName } from '@/lib/base/encodings';
import { useDeclareEncoding } from '@/lib/queries/encodings';

/** `declare` reports the outcome in a toast, because its control is gone by then. */
export function useDeclare(cluster: string) {
  const t = useTranslations('node.encoding');
  const readable = useReadablePath();
  const toast = useToast();
  const { mutateAsync, isPending } = useDeclareEncoding(cluster);
  const declare = async (change: DeclareEncoding): Promise<void> => {
    const { encoding } = change;
    const path = readable(change.path);
    try {
      await mutateAsync(change);
    } catch (error) {
      return toast({ id: 'encoding', tone: 'danger', title: t('failed'), error: error as Error });
    }
    const title =
      encoding === null ? t('removed', { path }) : t('kept', { path, encoding: encodingName(encoding) });
    toast({ id: 'encoding', tone: 'good', title });
  };
  return { declare, isPending };
}
