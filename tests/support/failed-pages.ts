import { beforeEach } from 'vitest';
import { openPages } from './browser';

// Runs before each file of the browser tests. A timeout only says what did not appear, so this adds what the page showed instead.

const shownMax = 280;

function describePage(): string {
  const parts = [
    ...document.querySelectorAll<HTMLElement>('[role=dialog], [role=alertdialog], [role=alert]'),
  ];
  const text = parts
    .map((part) => part.innerText)
    .join(' ')
    .trim();
  return `${location.pathname}: ${text || document.querySelector('main')?.innerText}`.replace(/\s+/g, ' ');
}

beforeEach(({ onTestFailed }) => {
  onTestFailed(async ({ task }) => {
    const error = task.result?.errors?.[0];
    const page = (await openPages()).at(-1);
    const text = await page?.evaluate(describePage).catch(() => undefined);
    if (error === undefined || text === undefined) return;
    const lines = [0, 1, 2].map((line) => text.slice(line * shownMax, (line + 1) * shownMax));
    const message = `${error.message.trimEnd()}\nThe page showed ${lines.join('\n').trimEnd()}\n`;
    error.stack = error.stack?.replace(error.message, () => message);
    error.message = message;
  });
});
