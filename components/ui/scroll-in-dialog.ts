/** The ref of a message in a dialog. After a submit by keyboard, the message could otherwise appear out of view. */
export function scrollInDialog(message: HTMLElement | null): void {
  if (message?.closest('[role$=dialog]')) message.scrollIntoView({ block: 'nearest' });
}
