import type { Page } from 'playwright-core';

/**
 * Counts the words in `main` that a sighted user can read, without and with scrolling. A word is a run of characters
 * between spaces that has a letter or a digit, so figures, paths and the labels of axes count too.
 */
export const visibleWords = (page: Page): Promise<{ inView: number; onPage: number }> =>
  page.evaluate(() => {
    const walker = document.createTreeWalker(document.querySelector('main')!, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    const counts = { inView: 0, onPage: 0 };
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement!;
      const isShown = parent.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (!isShown || parent.closest('.sr-only') !== null) continue;
      for (const word of node.textContent!.matchAll(/\S*[\p{L}\p{N}]\S*/gu)) {
        range.setStart(node, word.index);
        range.setEnd(node, word.index + word[0].length);
        const { width, top, left } = range.getBoundingClientRect();
        if (width === 0) continue;
        counts.onPage += 1;
        if (top < innerHeight && left < innerWidth) counts.inView += 1;
      }
    }
    return counts;
  });
