import { expect, test } from 'vitest';
import { distinctNames, neighboursOf, type ShownPath } from '@/components/ui/neighbours';
import { summaryName } from '@/lib/base/readable-names';

function shownOf(path: string): ShownPath {
  const stored = path.split('/');
  return { path, stored, shown: stored.map((name) => summaryName(name)) };
}
const distinct = (paths: readonly string[]): string[] =>
  paths.map((path) => distinctNames(shownOf(path), paths.map(shownOf)).join('/'));

const provider = (host: number, pid: number) =>
  encodeURIComponent(
    `dubbo://10.0.0.${host}:20880/com.example.OrderService?anyhost=true&side=provider&pid=${pid}`,
  );

test('only names that collide in one folder get a checksum', () => {
  const [first, restarted, ...others] = distinct([
    `a/${provider(1, 7)}`,
    `a/${provider(1, 8)}`,
    `a/${provider(2, 7)}`,
    `b/${provider(1, 9)}`,
  ]);
  expect(first).toMatch(/^a\/dubbo:\/\/10\.0\.0\.1:20880 #[\da-f]{6}$/);
  expect(restarted).toMatch(/^a\/dubbo:\/\/10\.0\.0\.1:20880 #[\da-f]{6}$/);
  expect(first).not.toBe(restarted);
  expect(others).toEqual(['a/dubbo://10.0.0.2:20880', 'b/dubbo://10.0.0.1:20880']);
});

test('a decoded name differs from a name that is stored with the same text', () => {
  expect(distinct(['A', '%41', '%42'])).toEqual(['A', '%41', 'B']);
});

test('a class is compared with its namesakes anywhere in a long list', () => {
  const names = Array.from({ length: 3_000 }, (_, at) => `com.example.m${at}.Class${at % 2_901}Service`);
  const neighbours = neighboursOf(names, 7);
  expect(neighbours).toContain(names[2_908]);
  expect(neighbours.length).toBeLessThan(100);
});
