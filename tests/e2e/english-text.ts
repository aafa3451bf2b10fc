import type { Page } from 'playwright-core';
import { zhCN } from '@/lib/i18n/zh-CN';
import { zhCN as serverTexts } from '@/lib/i18n/zh-CN/server';

/** Finds English on a Chinese page. */

/**
 * A word, followed by words in lower case. Product names have capitals, and identifiers have digits, capitals or
 * punctuation inside, so neither is such a phrase.
 */
const phrase = /(?<![\w./:@=%$-])[A-Za-z][A-Za-z’']*(?: [a-z][a-z’']*(?![\w/@=%-]|[.:]\w))+/g;

/** Chinese texts keep short commands and terms as they are, such as `npm start`. */
const keptWordsMax = 3;
const catalogues = JSON.stringify([zhCN, serverTexts], (_, text: unknown) =>
  typeof text === 'string' ? text.replace(/\{\w+, \w+,|\b(other|one|no|yes) \{/g, '{') : text,
);
const kept = new Set(catalogues.match(phrase)?.filter((one) => one.split(' ').length <= keptWordsMax));

/** ZooKeeper's terms and ACL schemes, which Chinese does not translate. */
const terms = /\b(?:epoch|digest|zxid|chroot|scheme|world|anyone|auth|sasl|ip|id|broker)\b/g;

export const hasEnglish = (text: string): boolean =>
  (text.replace(terms, '·').match(phrase) ?? []).some((one) => !kept.has(one));

/** Code, and the data of users. `lang="en"` is no excuse: the console's own English must be folded away. */
const quoted = 'code, pre, samp, kbd, textarea, [role=textbox], .cm-editor, [translate=no]';

/** Returns the page's title, its visible lines, and the texts of its attributes. */
export const textsOn = (page: Page): Promise<string[]> =>
  page.evaluate((skipped) => {
    const attributes = ['title', 'aria-label', 'aria-description', 'aria-valuetext', 'placeholder', 'alt'];
    const texts = [document.title];
    const read = (node: Node): string => {
      if (node instanceof Text) return node.data;
      if (!(node instanceof Element)) return '';
      const { display } = getComputedStyle(node);
      if (node.matches(skipped) || (display !== 'contents' && !node.checkVisibility())) return '\n';
      texts.push(...attributes.flatMap((name) => node.getAttribute(name) ?? []));
      const inner = [...node.childNodes].map(read).join('');
      return display === 'inline' || display === 'contents' ? inner : `\n${inner}\n`;
    };
    texts.push(...read(document.body).split('\n'));
    return [...new Set(texts.map((text) => text.trim()))];
  }, quoted);

/** Focuses each button as the keyboard does, and returns the tooltips that appear. */
export async function tooltipsOn(page: Page): Promise<string[]> {
  await page.keyboard.press('Shift');
  return page.evaluate(async () => {
    const texts = new Set<string>();
    const before = document.activeElement as HTMLElement;
    for (const button of document.querySelectorAll<HTMLElement>('button:not([role]), span[tabindex]')) {
      button.focus({ preventScroll: true });
      // React renders the tooltip in a microtask.
      await Promise.resolve();
      const text = document.querySelector('[role=tooltip]')?.textContent;
      if (text) texts.add(text);
      button.blur();
    }
    before.focus({ preventScroll: true });
    return [...texts];
  });
}
