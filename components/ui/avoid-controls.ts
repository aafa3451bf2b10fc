import { costOf, freePlace, overlaps, type Box, type Obstacle } from './free-place';

const bars = '[data-action-bar], [data-floating], [role$=dialog] footer';
/** Links that look like buttons are `inline-flex`. */
const controls = `${bars}, button, input, textarea, summary, a.inline-flex, [role=option], [role^=menuitem]`;
/** These can fill a page. A new box avoids them, but does not move when they scroll below it. */
const content = 'a[href], [role=treeitem], [role$=dialog]';

const weightOf = (element: Element): number =>
  element.matches(bars) ? 10_000 : element.matches(controls) ? 100 : 1;

/** Leaves out what is scrolled out of view or behind a dialog. */
function obstaclesIn(area: Box, selector: string, floating: Element): Obstacle[] {
  const isOwn = (element: Element): boolean =>
    floating.contains(element) || element.closest('[data-toasts]') !== null;
  return [...document.querySelectorAll(selector)].flatMap((element) => {
    const box = element.getBoundingClientRect();
    if (box.width <= 1 || !overlaps(box, area) || isOwn(element)) return [];
    const top = document
      .elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2)
      .find((hit) => !isOwn(hit));
    return element.contains(top ?? null) ? [{ box, weight: weightOf(element) }] : [];
  });
}

function place(floating: HTMLElement, isResized: boolean): void {
  const current = floating.getBoundingClientRect();
  if (!isResized && obstaclesIn(current, controls, floating).length === 0) return;
  const { clientWidth: width, clientHeight: height } = document.documentElement;
  const obstacles = obstaclesIn({ x: 0, y: 0, width, height }, `${controls}, ${content}`, floating);
  const next = freePlace(current, { width, height }, obstacles);
  if (!isResized && costOf(next, obstacles) >= costOf(current, obstacles)) return;
  floating.style.right = `${width - next.x - next.width}px`;
  floating.style.bottom = `${height - next.y - next.height}px`;
}

/**
 * The ref of a fixed box in the bottom right corner. It moves the box off the page's controls. Reserving space for the box would instead move
 * the buttons under the user's pointer.
 */
export function avoidControls(floating: HTMLElement | null): (() => void) | undefined {
  if (floating === null) return undefined;
  let frame = 0;
  let isEmpty = true;
  const check = (): void => {
    cancelAnimationFrame(frame);
    if (!isEmpty) frame = requestAnimationFrame(() => place(floating, false));
  };
  const changes = new MutationObserver(check);
  const sizes = new ResizeObserver(() => {
    isEmpty = floating.offsetHeight === 0;
    if (isEmpty) return changes.disconnect();
    place(floating, true);
    changes.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  });
  for (const element of [floating, document.body]) sizes.observe(element);
  const mounted = new AbortController();
  for (const type of ['scroll', 'transitionend'])
    window.addEventListener(type, check, { capture: true, passive: true, signal: mounted.signal });
  return () => {
    mounted.abort();
    sizes.disconnect();
    changes.disconnect();
    cancelAnimationFrame(frame);
  };
}
