'use client';

import { useLayoutEffect, useRef, useState } from 'react';

const confirmButton = 'footer [data-confirm]:enabled';
const cancelButton = 'footer [data-cancel]';
/** The fields that may keep a change from being confirmed. */
const requiredFields = ['[data-typed]', '[data-reason]:invalid'];

/** For each `ReviewFocus`, the selectors of the candidates for the initial focus. The first one that matches gets it. */
const orders = {
  request: ['[data-request]', '[data-instead]', ...requiredFields, confirmButton, '[data-review]'],
  confirm: [...requiredFields, '[data-request]', confirmButton, '[data-review]'],
  cancel: [cancelButton],
};
export type ReviewFocus = keyof typeof orders;

function firstOf(body: HTMLElement | null, selectors: readonly string[]): HTMLElement | null {
  const dialog = body?.closest('[role=dialog]');
  return selectors.map((one) => dialog?.querySelector<HTMLElement>(one)).find(Boolean) ?? null;
}

/** Keeps the focus where the next key belongs. `stage` changes with the controls. */
export function useReviewFocus(stage: string, focus: ReviewFocus, refusal: unknown) {
  const body = useRef<HTMLDivElement>(null);
  const latest = useRef(focus);
  const [initialFocus] = useState(() => ({
    get current() {
      return firstOf(body.current, orders[latest.current]);
    },
  }));
  useLayoutEffect(() => {
    // A control that the user has moved to keeps the focus.
    const idle = ['body', '[role=dialog]', '[data-confirm]'];
    if (focus === 'confirm') idle.push('[data-request]');
    if (latest.current === 'cancel') idle.push(cancelButton);
    latest.current = focus;
    if (document.activeElement?.matches(idle.join()) === true) initialFocus.current?.focus();
  }, [stage, focus, initialFocus]);
  // A second Enter must not save a merge that the user has not seen.
  useLayoutEffect(() => void (refusal && body.current?.focus()), [refusal]);
  return {
    body,
    initialFocus,
    /** Presses the confirm button, or moves to the field that keeps it disabled. */
    submit(): void {
      const button = firstOf(body.current, [confirmButton]);
      if (button === null) firstOf(body.current, [...requiredFields].reverse())?.focus();
      else button.click();
    },
  };
}
