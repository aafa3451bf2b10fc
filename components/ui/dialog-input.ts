import { useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { isComposing } from './composition';
import { shortcutOf } from './shortcuts';

const oneLineField = 'input:not([type=search], [type=checkbox], [type=radio], [type=file], [role=combobox])';

/** React passes on the events of nested dialogs and popups, although they are elsewhere in the document. */
function ownTarget({ target, currentTarget }: SyntheticEvent): Element | null {
  return target instanceof Element && currentTarget.contains(target) ? target : null;
}

/** Records the controls of a dialog that the user has changed. Filters do not count. */
class InputTracker {
  private readonly changed = new Set<Element>();
  private popup: HTMLElement | null = null;

  /** A control that was removed has been submitted or discarded. */
  hasInput(): boolean {
    return [...this.changed].some((control) => control.isConnected && !isEmptyField(control));
  }

  hasForm(): boolean {
    return this.popup?.querySelector('form') instanceof Element;
  }

  readonly noteChoice = (): void => this.note(this.popup);

  readonly popupProps = {
    ref: (popup: HTMLElement | null): void => void (this.popup = popup),
    onInputCapture: (event: SyntheticEvent): void => this.note(ownTarget(event)),
    onPasteCapture: (event: SyntheticEvent): void =>
      this.note(ownTarget(event)?.closest('[contenteditable=true]')),
    onDropCapture: (event: SyntheticEvent): void => this.note(ownTarget(event)?.closest('form')),
    onClickCapture: (event: SyntheticEvent): void =>
      this.note(ownTarget(event)?.closest('[role=switch], form [aria-pressed=false]')),
  };

  private note(control: Element | null | undefined): void {
    if (control && !control.matches('[type=search]')) this.changed.add(control);
  }
}

function isEmptyField(control: Element): boolean {
  return control.matches(`${oneLineField}, textarea`) && (control as HTMLInputElement).value === '';
}

export function useInputTracker(): InputTracker {
  return useState(() => new InputTracker())[0];
}

/** Submits a dialog on Ctrl+S, Ctrl+Enter, and Enter in a one-line field. */
export function submitOnKey(event: KeyboardEvent, onSubmit: (() => void) | undefined): void {
  const target = ownTarget(event);
  if (target === null || event.defaultPrevented || isComposing(event)) return;
  // Only the browser knows whether Enter chooses one of a field's suggestions.
  const isEnter = event.key === 'Enter' && target.matches(`${oneLineField}:not([list])`);
  if (!isEnter && shortcutOf(event, 'dialog') === null) return;
  const submit = onSubmit ?? defaultSubmit(event.currentTarget, target);
  if (submit === null) return;
  event.preventDefault();
  event.stopPropagation();
  // The key that opened the dialog may still be held down.
  if (!event.repeat) submit();
}

/** Presses the dialog's own button, so that the keys do nothing while it is disabled. */
function defaultSubmit(popup: Element, target: Element): (() => void) | null {
  const form = target.closest('form') ?? popup.querySelector('form');
  if (form !== null) {
    const button = [...form.elements].find((element) => element.matches('[type=submit]'));
    return () => (button instanceof HTMLElement ? button.click() : form.requestSubmit());
  }
  // A dialog that asks for a reason confirms one change. An approver's comment could be for either decision.
  if (!target.matches(oneLineField) || popup.querySelector('[data-reason]') === null) return null;
  return () => popup.querySelector<HTMLElement>('footer [data-confirm]')?.click();
}
