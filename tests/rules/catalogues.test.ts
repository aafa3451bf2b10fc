import { expect, test } from 'vitest';
import { en } from '@/lib/i18n/en';
import { loginFaults as loginFaultsEn } from '@/lib/i18n/en/login-faults';
import { sample as sampleEn } from '@/lib/i18n/en/sample';
import { startPage as startPageEn } from '@/lib/i18n/en/start-page';
import { zhCN } from '@/lib/i18n/zh-CN';
import { loginFaults as loginFaultsZh } from '@/lib/i18n/zh-CN/login-faults';
import { sample as sampleZh } from '@/lib/i18n/zh-CN/sample';
import { startPage as startPageZh } from '@/lib/i18n/zh-CN/start-page';

// Both languages say the same things: the same keys, and in each message the same arguments and tags.

type Catalogue = { readonly [key: string]: string | Catalogue };

function flatten(catalogue: Catalogue, prefix = ''): Map<string, string> {
  const messages = new Map<string, string>();
  for (const [key, value] of Object.entries(catalogue)) {
    if (typeof value === 'string') messages.set(`${prefix}${key}`, value);
    else for (const [inner, message] of flatten(value, `${prefix}${key}.`)) messages.set(inner, message);
  }
  return messages;
}

/** Argument and tag names of an ICU message; a plural's own words are not arguments. */
function slots(message: string): string[] {
  const names = [...message.matchAll(/\{\s*(\w+)\s*[,}]|<(\w+)>/g)].map(
    (match) => match[1] ?? `<${match[2]}>`,
  );
  return [...new Set(names)].sort();
}

// These words are loaded apart from the pages.
const english = flatten({
  ...en,
  sample: sampleEn,
  loginFaults: loginFaultsEn,
  startPage: startPageEn,
} as Catalogue);
const chinese = flatten({
  ...zhCN,
  sample: sampleZh,
  loginFaults: loginFaultsZh,
  startPage: startPageZh,
} as Catalogue);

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

test('a Chinese message of several words is not left in English', () => {
  const left = [...chinese].filter(
    ([key, message]) => english.get(key) === message && /[a-z]+ [a-z]+ [a-z]+/.test(message),
  );
  expect(left).toEqual([]);
});
