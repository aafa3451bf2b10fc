import { isComposing } from '@/components/ui/composition';

/** A key, or text that was pasted or composed. */
export type EarlyInput = KeyboardEvent | string;

/** Windows reports AltGr as Ctrl and Alt. */
export const isCharacter = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
  key.length === 1 && !metaKey && (!ctrlKey || altKey);

const isForEditor = (event: KeyboardEvent): boolean =>
  isCharacter(event) ||
  (!event.altKey && /^(Enter|Backspace|Delete|Home|End|Arrow\w+|[asz])$/.test(event.key));

/** Collects the input for an editor that is still loading, so that none is lost or runs a shortcut. The returned function ends this. */
export function collectInput(input: EarlyInput[]): () => void {
  const collecting = new AbortController();
  const stop = (): void => collecting.abort();
  const take = (event: Event, value: EarlyInput): void => {
    event.preventDefault();
    event.stopPropagation();
    input.push(value);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (isComposing(event)) return;
    const isInField =
      event.target instanceof Element && event.target.matches('input, textarea:not([data-early-input])');
    if (isInField || event.key === 'Tab' || event.key === 'Escape') stop();
    else if (isForEditor(event)) take(event, event);
  };
  const options = { capture: true, signal: collecting.signal };
  window.addEventListener('keydown', onKey, options);
  window.addEventListener(
    'paste',
    (event) => take(event, event.clipboardData?.getData('text') ?? ''),
    options,
  );
  window.addEventListener(
    'pointerdown',
    (event) => (event.target as Element).closest('.reader') ?? stop(),
    options,
  );
  return stop;
}
