import { expect, test } from 'vitest';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { findVoterLists, formatVoterLists, isDecisive, withList } from '@/server/quorum/voter-lists';

test.each([1, 2, 3, 4, 5, 6, 7])(
  'any two decisive sets of %i voters overlap, and every majority is one',
  (size) => {
    const list = Array.from({ length: size }, (_, index) => index + 1);
    const subsets = Array.from({ length: 2 ** size }, (_, bits) => bits);
    const idsOf = (bits: number): number[] => list.filter((id) => bits & (1 << (id - 1)));
    const decisive = subsets.filter((bits) => isDecisive(list, new Set([...idsOf(bits), 99])));
    expect(decisive.filter((a) => decisive.some((b) => (a & b) === 0))).toEqual([]);
    expect(decisive).toEqual(expect.arrayContaining(subsets.filter((bits) => idsOf(bits).length * 2 > size)));
  },
);

test('the list that is known to have served stays first, and repeated attempts add nothing', () => {
  const one = [1];
  const two = [1, 2];
  const three = [1, 2, 3];
  expect(withList([], two)).toEqual([two]);
  expect(withList([two], two)).toEqual([two]);
  expect(withList([two, three], two)).toEqual([two, three, two]);
  expect(withList([two, three, two], three)).toEqual([two, three]);
  expect(withList([two, three], one)).toEqual([two, three, one]);
});

test('the lists are a comment in the text of a config', () => {
  const config = parseQuorumText('server.1=a:2888:3888').toText();
  const text = `${config}\n${formatVoterLists([[1, 2, 10], [1]])}`;
  expect(parseQuorumText(text).toText()).toBe(config);
  expect(findVoterLists(text)).toEqual([[1, 2, 10], [1]]);
  for (const bad of [config, '# voters=', '# voters=1,,2', '# voters=1  2', '# voters=1234'])
    expect(findVoterLists(bad), bad).toBeNull();
});
