'use client';

import { lazyComponent } from '@/components/ui/lazy';
import type { EncodingBarProps } from './encoding-bar';
import { isUnread, unkeptEncodingOf } from './state';

export const EncodingItems = lazyComponent(() =>
  import('./encoding-items').then((module) => module.EncodingItems),
);

const EncodingBar = lazyComponent(() => import('./encoding-bar').then((module) => module.EncodingBar));

/** Most values need no choice of an encoding, and so none of its code. */
export function EncodingNote(props: EncodingBarProps) {
  const { draft } = props.value;
  return (isUnread(draft) || unkeptEncodingOf(draft) !== null) && <EncodingBar key={draft.path} {...props} />;
}
