/** A keyboard event of the browser or of React. */
export interface CompositionState {
  readonly isComposing?: boolean;
  readonly keyCode?: number;
  readonly nativeEvent?: { readonly isComposing?: boolean };
}

/** Safari ends the composition before it reports the last key, so only this code identifies that key. */
const inputMethodKeyCode = 229;

/** Whether the key belongs to an input method, where Enter chooses a word and Escape cancels it. */
export function isComposing(press: CompositionState): boolean {
  return (press.nativeEvent ?? press).isComposing === true || press.keyCode === inputMethodKeyCode;
}

/** Hides an input method's keys from all handlers of the page. CodeMirror needs them, and is left alone. */
export function hideCompositionKeys(): void {
  const onKey = (event: KeyboardEvent): void => {
    const isEditor = event.target instanceof HTMLElement && event.target.isContentEditable;
    if (isComposing(event) && !isEditor) event.stopImmediatePropagation();
  };
  window.addEventListener('keydown', onKey, true);
}
