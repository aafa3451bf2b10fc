/** Buffers what is typed or pasted before the field of the palette or the search has the focus, for example while its code is loading. */
const timeoutMs = 30_000;

let end: (() => string) | null = null;

/** Starts buffering keys. It stops when the field takes them, on Escape or a click, or after a timeout. */
export function startKeyBuffer(): void {
  if (end !== null || isOpen()) return;
  let text = '';
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') return void end?.();
    if (event.ctrlKey || event.metaKey || event.altKey || isOpen()) return;
    if (event.key === 'Backspace') text = text.slice(0, -1);
    else if (event.key.length === 1) text += event.key;
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onPaste = (event: ClipboardEvent): void => {
    if (isOpen()) return;
    // A field would join the lines too.
    text += event.clipboardData?.getData('text').replace(/[\r\n]+/g, ' ') ?? '';
    event.preventDefault();
    event.stopPropagation();
  };
  window.addEventListener('paste', onPaste, true);
  // Capture on the window, to run before the single-letter shortcuts that listen on the document.
  window.addEventListener('keydown', onKey, true);
  const cancel = (): void => void end?.();
  window.addEventListener('pointerdown', cancel, true);
  const timer = setTimeout(cancel, timeoutMs);
  end = () => {
    window.removeEventListener('paste', onPaste, true);
    window.removeEventListener('keydown', onKey, true);
    window.removeEventListener('pointerdown', cancel, true);
    clearTimeout(timer);
    end = null;
    return text;
  };
}

export function takeBufferedKeys(): string {
  return end?.() ?? '';
}

function isOpen(): boolean {
  return document.activeElement?.matches('[data-palette]') === true;
}
