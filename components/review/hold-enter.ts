import { isComposing } from '@/components/ui/composition';

const holdMs = 10_000;
let holding: AbortController | undefined;

/**
 * Call this when a draft's review is requested. Until it has the focus, an Enter that is meant for it would add a line to
 * the value. Any other input ends the wait.
 */
export function holdEnter(): void {
  holding?.abort();
  const hold = (holding = new AbortController());
  const options = { capture: true, signal: hold.signal };
  let isPressed = false;
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || isComposing(event)) return hold.abort();
    event.preventDefault();
    event.stopPropagation();
    isPressed ||= !event.repeat;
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
