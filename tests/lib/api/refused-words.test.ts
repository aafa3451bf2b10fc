import { expect, test } from 'vitest';
import { refusedWords } from '@/lib/api/member-facts/reading-costs';

const refusal = (member: string, asked: string) => ({
  member,
  asked,
  fault: 'not allowed',
  enableWith: 'line',
});

test('refused commands are the reason only if every member that failed refused one', () => {
  const refusals = [refusal('zk1', 'cons'), refusal('zk2', 'cons'), refusal('zk1', 'dump')];
  const down = { member: 'zk3', asked: 'cons', fault: 'no connection', enableWith: null };
  expect(refusedWords(refusals)).toEqual(['cons', 'dump']);
  expect(refusedWords([...refusals, down])).toEqual([]);
  expect(refusedWords([{ ...down, fault: null }])).toEqual([]);
});
