import { isComposing } from '@/components/ui/composition';

const holdMs = 10_000;
let holding: AbortController | undefined;
let isPressed = false;

/**
 * Returns whether this key is an Enter to hold back for the review that is opening (see `holdEnter`).
 * Any other key ends the hold.
 */
export function takesKey(event: KeyboardEvent): boolean {
  if (event.key !== 'Enter' || isComposing(event)) holding?.abort();
  if (holding?.signal.aborted !== false) return false;
  isPressed ||= !event.repeat;
  return true;
}

/**
 * Call this when a draft's review is requested. It holds back Enter until the dialog has the focus, because the editor would
 * otherwise insert a line break into the value.
 */
export function holdEnter(): void {
  holding?.abort();
  const hold = (holding = new AbortController());
  const options = { capture: true, signal: hold.signal };
  isPressed = false;
  const onKey = (event: KeyboardEvent): void => {
    if (!takesKey(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onFocus = ({ target }: FocusEvent): void => {
    if (!(target instanceof HTMLElement) || target.closest('[role=dialog]') === null) return;
    hold.abort();
    if (isPressed && target.matches('[data-early=true]')) target.click();
  };
  window.addEventListener('keydown', onKey, options);
  window.addEventListener('focusin', onFocus, options);
  window.addEventListener('pointerdown', () => hold.abort(), options);
  setTimeout(() => hold.abort(), holdMs);
}
