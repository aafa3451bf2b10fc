import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bestMatch, matcherOf } from '@/components/tree/tree-filter';
import { longestWordOf } from '@/lib/base/matches-words';
import { nameRanker } from '@/lib/api/applications/name-matches';
import { utcClock } from '@/lib/base/readable-names';
import { matchedWords, rangesOf } from '@/lib/base/word-ranges';
import { Matcher } from '@/lib/data/parser-process/match';

const service = 'com.example.member.api.IMemberAddressService';
const searchFinds = (name: string, text: string, words: boolean): boolean =>
  new Matcher({ text, places: ['name'], matchCase: false, words }).simple(`/dubbo/${name}`, null, 'utf-8') !==
  null;
/** The answers of the palette, of the tree's loaded folders and of the search in closed ones. */
const answers = (name: string, text: string): boolean[] => [
  nameRanker(text)(name) !== null,
  matcherOf({ text, clock: utcClock })(`/dubbo/${name}`),
  searchFinds(name, text, true),
];

test.each([
  ['member address', true],
  ['Address  MEMBER', true],
  ['address\u3000member', true],
  ['member order', false],
  ['member dubbo', false],
])('the palette and the tree agree on %j', (text, isFound) => {
  expect(answers(service, text)).toEqual([isFound, isFound, isFound]);
});

test('several words find a URL only by what its row shows', () => {
  const url = encodeURIComponent(
    'consumer://10.0.0.1/a.ItemService?application=order&methods=query&version=2.0',
  );
  expect(answers(url, 'order query').slice(1)).toEqual([false, false]);
  expect(answers(url, 'order 10.0.0.1').slice(1)).toEqual([true, true]);
  expect(answers(url, 'query').slice(1)).toEqual([true, true]);
});

test('a search without the option needs the text as it was typed', () => {
  expect(searchFinds(service, 'member address', false)).toBe(false);
  expect(searchFinds('member address', 'member address', false)).toBe(true);
});

test('a name with the typed space comes first, then a class with all words', () => {
  const names = ['old member address', service, 'com.example.member.api.AddressService'];
  const ranks = names.map((name) => nameRanker('member address')(name)!);
  expect(ranks[0]).toBeLessThan(ranks[1]!);
  expect(ranks[1]).toBeLessThan(ranks[2]!);
  expect(bestMatch([`/a/${service}`, `/b/${names[0]}`], 'Member address')).toBe(`/b/${names[0]}`);
});

test('an address among the words does not match a longer one', () => {
  const rankOf = nameRanker('worker 10.0.0.1');
  expect(rankOf('10.0.0.1_worker')).not.toBeNull();
  expect(rankOf('10.0.0.12_worker')).toBeNull();
});

test('each word is marked as the name spells it, and only in a name that has all of them', () => {
  expect(matchedWords([service], 'address member')).toEqual(['Address', 'member']);
  expect(matchedWords(['address member address'], 'member address')).toEqual(['member address']);
  expect(matchedWords(['member'], 'member address')).toEqual([]);
});

test('any parts of a name find it, and their marks do not overlap', async () => {
  const part = fc.tuple(fc.nat(service.length - 1), fc.integer({ min: 1, max: 9 }));
  const property = fc.property(fc.array(part, { minLength: 1 }), (parts) => {
    const words = parts.map(([at, length]) => service.slice(at, at + length));
    const text = words.join(' ');
    expect(answers(service, text)).toEqual([true, true, true]);
    expect(service).toContain(longestWordOf(text));
    const ranges = rangesOf(service, words);
    expect(ranges.flat()).toEqual(ranges.flat().sort((one, other) => one - other));
    for (const word of words)
      expect(ranges.some((range) => service.slice(...range).includes(word))).toBe(true);
  });
  await fc.assert(property);
});
