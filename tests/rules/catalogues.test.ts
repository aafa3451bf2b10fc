import compile from 'icu-minify/compile';
import { expect, test } from 'vitest';
import { en } from '@/lib/i18n/en';
import { advisories as advisoriesEn } from '@/lib/i18n/en/advisories';
import { guide as guideEn } from '@/lib/i18n/en/guide';
import { recovery as recoveryEn } from '@/lib/i18n/en/recovery';
import { sample as sampleEn } from '@/lib/i18n/en/sample';
import { en as serverEn } from '@/lib/i18n/en/server';
import { startPage as startPageEn } from '@/lib/i18n/en/start-page';
import { texts as termsEn } from '@/lib/i18n/terms/en';
import { texts as termsZh } from '@/lib/i18n/terms/zh-CN';
import { zhCN } from '@/lib/i18n/zh-CN';
import { advisories as advisoriesZh } from '@/lib/i18n/zh-CN/advisories';
import { guide as guideZh } from '@/lib/i18n/zh-CN/guide';
import { recovery as recoveryZh } from '@/lib/i18n/zh-CN/recovery';
import { sample as sampleZh } from '@/lib/i18n/zh-CN/sample';
import { zhCN as serverZh } from '@/lib/i18n/zh-CN/server';
import { startPage as startPageZh } from '@/lib/i18n/zh-CN/start-page';
import { sources } from '../support/sources';

// Both languages must have the same keys, and the same arguments and tags in each message.

function flatten(catalogue: object, prefix = ''): Map<string, string> {
  const messages = new Map<string, string>();
  for (const [key, value] of Object.entries(catalogue) as [string, string | object][]) {
    if (typeof value === 'string') messages.set(`${prefix}${key}`, value);
    else for (const [inner, message] of flatten(value, `${prefix}${key}.`)) messages.set(inner, message);
  }
  return messages;
}

/** A compiled argument or tag is its name, then its type and branches or its content. */
function namesIn(parts: unknown): string[] {
  if (typeof parts !== 'object' || parts === null) return [];
  return Object.values(parts).flatMap((part) => {
    if (!Array.isArray(part)) return [];
    const [name, type, options] = part;
    const isTag = part.length > 1 && (typeof type !== 'number' || type === 0);
    return isTag
      ? [`<${name}>`, ...namesIn(part.slice(1))]
      : [name, ...Object.values(options ?? {}).flatMap(namesIn)];
  });
}

/** Argument and tag names of an ICU message. */
const slots = (message: string): string[] => [...new Set(namesIn(compile(message)))].sort();

// The added catalogues are loaded separately from the pages.
const english = flatten({
  ...en,
  advisories: advisoriesEn,
  guide: guideEn,
  recovery: recoveryEn,
  sample: sampleEn,
  server: serverEn,
  startPage: startPageEn,
  terms: termsEn,
});
const chinese = flatten({
  ...zhCN,
  advisories: advisoriesZh,
  guide: guideZh,
  recovery: recoveryZh,
  sample: sampleZh,
  server: serverZh,
  startPage: startPageZh,
  terms: termsZh,
});

test('both catalogues have the same keys', () => {
  expect([...chinese.keys()].sort()).toEqual([...english.keys()].sort());
  expect(english.size).toBeGreaterThan(100);
});

test('each message has the same arguments and tags in both', () => {
  const wrong = [...english].filter(([key, message]) => {
    const other = chinese.get(key);
    return other !== undefined && slots(message).join() !== slots(other).join();
  });
  expect(wrong).toEqual([]);
});

/** The keys of all branches of a compiled message, such as `znodes` and `other`. */
function branchesIn(parts: unknown): string[] {
  if (typeof parts !== 'object' || parts === null) return [];
  return [...(Array.isArray(parts) ? [] : Object.keys(parts)), ...Object.values(parts).flatMap(branchesIn)];
}

test('the keys of a message’s branches are not translated', () => {
  const translated = [...chinese].filter(([, message]) =>
    /\p{sc=Han}/u.test(branchesIn(compile(message)).join()),
  );
  expect(translated).toEqual([]);
  expect(branchesIn(compile('{by, select, znodes {a} other {b}}'))).toEqual(['znodes', 'other']);
});

test('a Chinese message of several words is not left in English', () => {
  const left = [...chinese].filter(
    ([key, message]) => english.get(key) === message && /[a-z]+ [a-z]+ [a-z]+/.test(message),
  );
  expect(left).toEqual([]);
});

test('every server message is valid ICU', () => {
  for (const [key, message] of flatten({ en: serverEn, zh: serverZh }))
    expect(() => compile(message), key).not.toThrow();
});

const code = sources(/^(app|components|lib|server)\/.*\.tsx?$/);
const filesWith = (pattern: RegExp, allowed: RegExp): string[] =>
  code.filter(({ file, text }) => !allowed.test(file) && pattern.test(text)).map(({ file }) => file);

test('only lenses have inline translations', () => {
  const inline = /import \{[^}]*\bsay\b[^}]*\} from '[^']*lenses\/|\bzh: ['"`]/;
  expect(filesWith(inline, /^lib\/lenses\//)).toEqual([]);
});

test('browsers load neither the ICU compiler nor the server’s messages', () => {
  // layers.json keeps components from importing the allowed folders, except lib/i18n.
  const serverOnly = /from '(icu-minify\/compile|[^']*\/(localize|compiled|(en|zh-CN)\/server(\/\w+)?))'/;
  const allowed =
    /^(app\/(layout|c\/.*\/recovery\/page)\.tsx|app\/page-texts\/|lib\/(services|snapshot|connect|data\/checks|i18n\/(localize|compiled|zh-CN\/server)))/;
  expect(filesWith(serverOnly, allowed)).toEqual([]);
});

test('the explanations of terms are loaded only on demand', () => {
  const eager = /^import (?!type )[^;]*from '(@\/lib\/i18n\/terms|\.)\/(en|zh-CN)\b/m;
  expect(filesWith(eager, /^lib\/i18n\/(?!terms\/)/)).toEqual([]);
});
