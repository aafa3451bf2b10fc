'use client';

import { useTranslations } from 'use-intl';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName } from '@/lib/base/encodings';
import { namedEncodingOf, type OpenValue } from '../value/open-value';

export interface EncodingLineProps {
  readonly before: OpenValue | null;
  readonly after: OpenValue | null;
}

/** Names the encoding of a changed text unless it is UTF-8, or says that the new bytes are not valid in it. */
export function EncodingLine({ before, after }: EncodingLineProps) {
  const t = useTranslations('node.encoding');
  const shown = after ?? before;
  if (shown === null) return null;
  const { encoding } = shown.codec;
  const name = encodingName(encoding);
  const isUnknown = shown.text === null || shown.isUndecoded;
  if (after !== null && encoding !== 'utf-8' && isUnknown && decodeAs(after.inner, encoding) === null)
    return <p className="text-sm font-medium text-warn-text">{t('notWritten', { encoding: name })}</p>;
  const from = before !== null && before.form === before.codec.encoding ? before.form : encoding;
  if (isUnknown || shown.form !== encoding || (namedEncodingOf(shown) === null && from === encoding))
    return null;
  return (
    <p className="text-sm text-ink-2">
      {t('named', { encoding: from === encoding ? name : `${encodingName(from)} → ${name}` })}
    </p>
  );
}
