import { cleanup, configure } from '@testing-library/react';
import { afterAll, afterEach, vi } from 'vitest';
import { defaultWaitMs } from '../wait';

// Runs before each test file with components.

/** Says what the dialog or page shows. The default prints markup, and is cut off within the frame. */
function getElementError(message: string | null): Error {
  const [problem] = (message ?? '').split(/\n\n(?:Shown: |Here are the )/);
  const part = [...document.querySelectorAll('[role$=dialog]')].at(-1) ?? document.querySelector('main');
  const text = (part ?? document.body).innerHTML.replace(/(\s*<[^>]*>\s*)+/g, ' | ');
  return new Error(`${problem}\n\nShown: ${text.slice(0, 3_000)}`);
}

// The limit only ends a wait that would fail anyway. A page compiles its lazy parts while a test waits for them.
configure({ asyncUtilTimeout: defaultWaitMs, getElementError });

// jsdom has no layout. Its window acts like a laptop's, in which nothing changes size or scrolls.
const nothing = (): void => undefined;
window.matchMedia = (media) =>
  Object.assign(new EventTarget(), {
    media,
    matches: media.includes('min-width'),
    onchange: null,
    addListener: nothing,
    removeListener: nothing,
  });
window.ResizeObserver = class {
  observe = nothing;
  unobserve = nothing;
  disconnect = nothing;
};
// Everything is in view.
window.IntersectionObserver = class {
  constructor(private report: (entries: object[]) => void) {}
  observe(target: Element): void {
    queueMicrotask(() => this.report([{ target, isIntersecting: true }]));
  }
  disconnect(): void {
    this.report = nothing;
  }
  unobserve = nothing;
} as unknown as typeof IntersectionObserver;
Object.assign(Element.prototype, { scrollIntoView: nothing, scrollTo: nothing });
Object.assign(Range.prototype, { getClientRects: () => [] });
HTMLCanvasElement.prototype.getContext = () => null;

afterEach(() => {
  // Drops the changes of the URL that are not written yet. They would reach the next test's page.
  window.dispatchEvent(new PopStateEvent('popstate'));
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
});

// A lazy part that is still loading when its file ends would fail, also for the worker's later files.
afterAll(() => vi.dynamicImportSettled());
