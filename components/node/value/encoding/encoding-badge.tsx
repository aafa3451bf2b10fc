'use client';

import { ChevronDown } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Menu } from '@/components/ui/menu';
import { decodeAs, isInDoubt } from '@/lib/base/decode-text';
import { encodingName } from '@/lib/base/encodings';
import { namedEncodingOf } from '../open-value';
import type { ShownValue } from '../use-value-draft';
import { EncodingItems } from './lazy';

/** Names the encoding of a text, or says that the value is not text. It opens the list of encodings. */
export function EncodingBadge({ value }: { readonly value: ShownValue }) {
  const t = useTranslations('node.encoding');
  const { open } = value.draft;
  const { encoding } = open.codec;
  const named = open.text === null ? null : namedEncodingOf(open);
  const isText = open.text !== null && !open.isUndecoded;
  const unread = useMemo(() => {
    if (isText) return 'binary';
    if (isInDoubt(open.inner, encoding)) return 'unsure';
    return decodeAs(open.inner, encoding) === null ? 'not' : 'binary';
  }, [isText, open, encoding]);
  if (named === null && isText) return null;
  const name = encodingName(encoding);
  const trigger = (
    <button type="button" title={t('choose')} className="flex min-h-6 items-center rounded-base">
      <Badge tone={named === null ? 'neutral' : 'accent'}>
        {named !== null ? name : t(unread, { encoding: name })}
        <ChevronDown aria-hidden size={12} />
      </Badge>
    </button>
  );
  return (
    <Menu key={value.draft.path} trigger={trigger}>
      <EncodingItems value={value} />
    </Menu>
  );
}
