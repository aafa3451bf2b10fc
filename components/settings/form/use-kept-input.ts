'use client';

import { useEffect, useState } from 'react';
import { useVisitor } from '@/components/account/visitor';
import { loginGate } from '@/lib/queries/login-gate';
import type { Draft } from './draft';

/** The changed fields of each form. They include secrets, so they stay in this tab's memory, and a reload asks first. */
const kept = new Map<string, Partial<Draft>>();

function askBeforeUnload(event: BeforeUnloadEvent): void {
  if (kept.size > 0 && !loginGate.isLeaving) event.preventDefault();
}

/**
 * Holds a form's values, and restores the changed ones when the user returns to its page. The forms for one `task` have
 * their own values, and forget them together.
 */
export function useKeptInput(task: string, form: string, initial: Draft) {
  const prefix = JSON.stringify([useVisitor().person?.name, task]);
  const key = prefix + form;
  const [draft, setDraft] = useState<Draft>(() => ({ ...initial, ...kept.get(key) }));
  const [isRestored, setRestored] = useState(() => kept.has(key));
  useEffect(() => {
    const changed = Object.entries(draft).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(initial[name as keyof Draft]),
    );
    if (changed.length === 0) return void kept.delete(key);
    kept.set(key, Object.fromEntries(changed));
    window.addEventListener('beforeunload', askBeforeUnload);
  }, [key, draft, initial]);
  return {
    draft,
    setDraft,
    isRestored,
    forget: (): void => {
      for (const one of kept.keys()) if (one.startsWith(prefix)) kept.delete(one);
    },
    discard: (): void => {
      setDraft(initial);
      setRestored(false);
    },
  };
}
