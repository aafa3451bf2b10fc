import { textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { startsWithUtf16Mark } from '@/lib/data/values/bytes';
import { isEncoding, type ValueForm } from '@/lib/data/values/decoded-value';
import type { Draft } from '../draft';

/** These have no marker of their own, so short texts can look like them. */
const weakForms: readonly (ValueForm | null)[] = ['number', 'messagepack', 'thrift', 'protobuf'];

/** Whether the value may be a text that another encoding would show. */
export function isUnread({ open, chosenForm }: Draft): boolean {
  if (open.isUndecoded) return true;
  return chosenForm === null && weakForms.includes(open.form) && startsWithUtf16Mark(open.inner);
}

/** Whether the value is read in this encoding without a choice. */
export const isDefaultEncoding = ({ open, protobuf }: Draft, encoding: Encoding): boolean =>
  encoding === open.declared && !protobuf && textIn(open.inner, encoding) !== null;

/** Returns the encoding that the user chose for this value, unless it is also the declared one. */
export function unkeptEncodingOf({ open, chosenForm }: Draft): Encoding | null {
  const isChosen = chosenForm !== null && isEncoding(chosenForm) && open.text !== null;
  return isChosen && chosenForm !== open.declared ? chosenForm : null;
}
