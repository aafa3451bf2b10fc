'use client';

import { useEffect } from 'react';
import { lazyComponent } from '@/components/ui/lazy';
import type { EncodingBarProps } from './encoding-bar';
import { isDefaultEncoding, isUnread, unkeptEncodingOf } from './state';

export const EncodingItems = lazyComponent(() =>
  import('./encoding-items').then((module) => module.EncodingItems),
);

const EncodingBar = lazyComponent(() => import('./encoding-bar').then((module) => module.EncodingBar));

/** Most values need no choice of an encoding, and so none of its code. */
export function EncodingNote(props: EncodingBarProps) {
  const { draft, choice, setForm } = props.value;
  const { declared } = draft.open;
  // A kept choice ends only when the znode has been read with its declaration. Any earlier, the value would flicker.
  const isKept =
    choice.form === declared && draft.chosenForm === declared && isDefaultEncoding(draft, declared);
  useEffect(() => (isKept ? setForm(null) : undefined), [isKept, setForm]);
  return (isUnread(draft) || unkeptEncodingOf(draft) !== null) && <EncodingBar key={draft.path} {...props} />;
}
