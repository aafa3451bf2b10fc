'use client';

import { useState } from 'react';
import { sameBytes } from '@/lib/data/values/bytes';
import { hexState, type HexState } from './hex-model';

/** Holds the editor's state. Different bytes from outside reset it, but keep the cursor. */
export function useHexState(
  bytes: Uint8Array,
  onChange: (bytes: Uint8Array) => void,
): readonly [HexState, (next: HexState) => void] {
  const [state, setState] = useState(() => hexState(bytes));
  const [lastBytes, setLastBytes] = useState(bytes);
  if (bytes !== lastBytes) {
    setLastBytes(bytes);
    if (!sameBytes(bytes, state.bytes)) {
      setState({ ...hexState(bytes), cursor: Math.min(state.cursor, bytes.length), pane: state.pane });
    }
  }
  const put = (next: HexState): void => {
    setState(next);
    if (next.bytes !== state.bytes) onChange(next.bytes);
  };
  return [state, put];
}
