import { isDeepStrictEqual } from 'node:util';
import { fireEvent, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { defaultWaitMs } from '../wait';
import { all } from './read-page';

/** Reads and operates a page through selectors. In jsdom, a query by role costs more than the render that it waits for. */

export const contentOf = (node: Node | null | undefined): string =>
  (node?.textContent ?? '').replace(/\s+/g, ' ').trim();

export const contentsOf = (selector: string, root?: ParentNode | null): string[] =>
  all(selector, root).map(contentOf);

/** Returns each text in an element separately, so that neighboring numbers do not run together. */
export function partsOf(node: Node | null | undefined): string[] {
  if (node === null || node === undefined) return [];
  return node instanceof Text ? [contentOf(node)].filter(Boolean) : [...node.childNodes].flatMap(partsOf);
}

const notYet = new Error('The page differs.');

/** Checks at an interval, not after each change of the page. It gives up before the test does, so that `explain` can throw. */
async function waitUntil(isShown: () => boolean, explain: () => void): Promise<void> {
  const check = (): void => {
    if (!isShown()) throw notYet;
  };
  await waitFor(check, { container: document.head, interval: 80, timeout: defaultWaitMs }).catch(explain);
}

/** Waits until `read` returns exactly this. */
export const expectExactly = <Value>(read: () => Value, expected: NoInfer<Value>): Promise<void> =>
  waitUntil(
    () => isDeepStrictEqual(read(), expected),
    () => expect(read()).toStrictEqual(expected),
  );

/** Waits for the enabled element that has this text or label. */
export async function find(
  selector: string,
  name: string,
  root = (): ParentNode | null => document,
): Promise<HTMLElement> {
  let found: HTMLElement | undefined;
  const isWanted = (one: HTMLElement): boolean =>
    (one.getAttribute('aria-label') === name || contentOf(one) === name) &&
    !one.matches(':disabled, [aria-disabled=true]');
  await waitUntil(
    () => (found = all(selector, root()).find(isWanted)) !== undefined,
    () =>
      expect.fail(
        `No ${selector} is named "${name}". Shown: ${partsOf(dialog() ?? all('main')[0]).join(' | ')}`,
      ),
  );
  return found!;
}

/** The topmost dialog. A toast has the same role. */
export const dialog = (): HTMLElement | null =>
  [...document.body.children]
    .filter((part) => part.hasAttribute('data-base-ui-portal'))
    .flatMap((portal) => all('[role=dialog]', portal))
    .findLast((one) => one.closest('[data-toasts]') === null) ?? null;

/** Clicks a control as soon as it is enabled. */
export async function press(name: string, root?: () => ParentNode | null): Promise<void> {
  fireEvent.click(await find('button, input', name, root));
}

export async function pressInMenu(menu: string, item: string): Promise<void> {
  await press(menu);
  fireEvent.click(await find('[role=menuitem]', item));
}

/** Replaces the text of a field. */
export async function fill(label: string, value: string): Promise<HTMLElement> {
  const found = await find('input, label', label, () => dialog() ?? document);
  const field = found instanceof HTMLLabelElement ? found.control! : found;
  fireEvent.change(field, { target: { value } });
  return field;
}

/** Chooses an option of a dropdown. */
export async function choose(current: string, option: string): Promise<void> {
  await press(current, dialog);
  const item = await find('[role=option]', option);
  fireEvent.mouseMove(item);
  fireEvent.keyDown(item, { key: 'Enter' });
}
