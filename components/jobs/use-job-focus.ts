'use client';

import { useLayoutEffect, useRef, useState } from 'react';

const confirmButton = 'footer [data-confirm]:enabled';
const cancelButton = 'footer [data-cancel]';
/** The fields that may keep a plan from running. */
const requiredFields = ['[data-typed]', '[data-reason]:invalid'];

function firstOf(body: HTMLElement | null, selectors: readonly string[]): HTMLElement | null {
  const dialog = body?.closest('[role=dialog]');
  return selectors.map((one) => dialog?.querySelector<HTMLElement>(one)).find(Boolean) ?? null;
}

/**
 * Keeps the focus where the next key belongs: in a field that the plan requires, or on the button that runs it.
 * `stage` changes with the controls. With `needsReview`, the user has finished with the request's own field.
 */
export function useJobFocus(stage: string, offersRun: boolean, needsReview: boolean) {
  const body = useRef<HTMLDivElement>(null);
  const order = useRef<readonly string[]>([]);
  const [initialFocus] = useState(() => ({
    get current() {
      return firstOf(body.current, order.current);
    },
  }));
  useLayoutEffect(() => {
    const fields = needsReview
      ? [...requiredFields, '[data-request]']
      : ['[data-request]', ...requiredFields];
    // An opened job is not known until it has loaded, so the focus began on Cancel.
    const wasUnknown = offersRun && order.current.length === 1;
    order.current = offersRun ? [...fields, confirmButton, cancelButton] : [cancelButton];
    const active = document.activeElement;
    // A control that the user has moved to keeps the focus.
    const idle = [
      'body',
      '[role=dialog]',
      '[data-confirm]',
      ...(needsReview ? ['[data-request]'] : []),
      ...(wasUnknown ? [cancelButton] : []),
    ];
    if (active?.matches(idle.join()) === true) initialFocus.current?.focus();
  }, [stage, offersRun, needsReview, initialFocus]);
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
