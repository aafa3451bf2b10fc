let area: HTMLElement | undefined;

/**
 * The one place for toasts and exports: the bottom edge, between the tree and the buttons at the right. Dialogs, narrow pages
 * and pages with `data-sticky-buttons` use `--toast-area` to end above it.
 */
export function toastArea(): HTMLElement {
  if (area?.isConnected) return area;
  const element = document.createElement('div');
  element.className =
    'pointer-events-none fixed inset-x-0 bottom-0 z-50 mx-auto flex max-w-110 flex-col px-3 lg:mr-54';
  new ResizeObserver(() =>
    document.documentElement.style.setProperty('--toast-area', `${element.offsetHeight}px`),
  ).observe(element);
  return (area = document.body.appendChild(element));
}
