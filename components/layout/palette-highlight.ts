import { useEffect, useEffectEvent, useState } from 'react';

/** This long after the last key, the palette no longer waits for rows that are loading. */
const waitMaxMs = 1_000;

interface HighlightOptions {
  readonly text: string;
  /** One for each row. */
  readonly keys: readonly string[];
  /** Rows that are still loading could precede the first one. */
  readonly isAwaiting: boolean;
  readonly onEnter: (index: number) => void;
}

interface Highlight {
  /** -1 if no row is highlighted. */
  readonly current: number;
  readonly setChosen: (index: number) => void;
  readonly enter: () => void;
}

/**
 * Once a row is highlighted, it stays so until the user types or chooses another, whatever arrives later. So no row is
 * highlighted while the best one is still loading, and Enter waits for it.
 */
export function useHighlight({ text, keys, isAwaiting, onEnter }: HighlightOptions): Highlight {
  const [chosen, choose] = useState<{ readonly text: string; readonly key: string } | null>(null);
  const [enteredAt, setEnteredAt] = useState<string | null>(null);
  const [overdue, setOverdue] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(text), waitMaxMs);
    return () => clearTimeout(timer);
  }, [text]);
  if (enteredAt !== null && enteredAt !== text) setEnteredAt(null);
  const kept = chosen?.text === text ? keys.indexOf(chosen.key) : -1;
  const current = kept >= 0 ? kept : (isAwaiting && overdue !== text) || keys.length === 0 ? -1 : 0;
  if (kept < 0 && current === 0) choose({ text, key: keys[0]! });
  const isDue = enteredAt === text && current >= 0;
  const enterNow = useEffectEvent(() => onEnter(current));
  useEffect(() => {
    if (isDue) enterNow();
  }, [isDue]);
  return {
    current,
    setChosen: (index) => choose({ text, key: keys[index]! }),
    enter: () => (current >= 0 ? onEnter(current) : setEnteredAt(text)),
  };
}
