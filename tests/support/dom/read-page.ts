import { waitFor } from '@testing-library/react';
import { expect } from 'vitest';

/** Reads a page with selectors, which cost far less in jsdom than queries by role. */

export const all = (selector: string, root: ParentNode | null = document): HTMLElement[] => [
  ...(root?.querySelectorAll<HTMLElement>(selector) ?? []),
];

function spaced(node: Node): string {
  if (node.nodeType === Node.TEXT_NODE) return node.textContent!;
  return ` ${[...node.childNodes].map(spaced).join('')} `;
}

/** An element's text, with a space between its parts. The parts of a path stay together. */
export const textOf = (node: Node | null | undefined): string =>
  node
    ? spaced(node)
        .replace(/\s+/g, ' ')
        .replace(/(?<=(?:^ |\d |\w)\/) (?=[a-z])/g, '')
        .trim()
    : '';

export const textsOf = (selector: string, root?: ParentNode): string[] => all(selector, root).map(textOf);

/** The texts of the cells in each row, with the header first. */
export const tableOf = (label: string): string[][] =>
  all(`[role=region][aria-label="${label}"] tr`).map((row) => textsOf('th, td', row));

/** Waits for the last control with this text or label, which is that of a dialog if one is open. */
export async function controlOf(name: string): Promise<HTMLElement> {
  return waitFor(() => {
    const found = all('button, a, [role^=menuitem], [role=option]').findLast(
      (one) => one.getAttribute('aria-label') === name || textOf(one) === name,
    );
    if (found === undefined) throw new Error(`No control is named ${name}.`);
    return found;
  });
}

/** Waits until `read` returns this. A failure shows the difference. */
export const expectShown = (read: () => unknown, expected: unknown): Promise<void> =>
  expect.poll(() => read()).toEqual(expected);

/** The terms of the description lists, with their values. */
export const factsOf = (root?: ParentNode): Record<string, string> =>
  Object.fromEntries(all('dt', root).map((term) => [textOf(term), textOf(term.nextElementSibling)]));

/** The labels of the elements, or else their texts. */
export const namesOf = (selector: string): string[] =>
  all(selector).map((one) => one.getAttribute('aria-label') ?? textOf(one));
