'use client';

import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import { copyText } from '@/components/ui/values';
import { decodeAs } from '@/lib/base/decode-text';
import { fromBase64 } from '@/lib/data/values/bytes';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { readNode } from '@/lib/queries/znodes';

/** Returns a function that reads a znode's stored value and puts it on the clipboard. Bytes are copied as Base64. */
export function useCopyValue(cluster: string): (path: string) => void {
  const t = useTranslations('node.copied');
  const toast = useToast();
  const at = usePointInTime()?.at;
  const id = 'copy-value';
  const copy = async (path: string): Promise<void> => {
    const { data, dataOmitted, encoding } = await readNode(cluster, path, { full: true, at });
    if (dataOmitted !== null)
      return toast({ id, title: t(dataOmitted === 'masked' ? 'masked' : 'unreadable') });
    if (data === null || data === '') return toast({ id, title: t('empty') });
    const text = decodeAs(fromBase64(data), encoding);
    // Clipboards cut text at a zero byte.
    const isText = text !== null && !text.includes('\0');
    if (!(await copyText(isText ? text : data))) return toast({ id, tone: 'danger', title: t('failed') });
    toast({ id, tone: 'good', title: t(isText ? 'text' : 'base64') });
  };
  return (path) =>
    void copy(path).catch((error: Error) => toast({ id, tone: 'danger', title: t('failed'), error }));
}
