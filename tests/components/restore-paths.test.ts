import { expect, test } from 'vitest';
import { nestedCopy, subtreeInBackup } from '@/components/transfer/restore-paths';

test.each([
  ['/', '/', '/'],
  ['/', '/app/billing', '/app/billing'],
  ['/app', '/app', '/'],
  ['/app', '/app/billing', '/billing'],
  ['/app', '/application', null],
  ['/app', '/', null],
  ['/app', '/app/', null],
  ['/', 'app', null],
])('in a backup of %s, the path %s is the subtree %s', (root, path, subtree) => {
  expect(subtreeInBackup(root, path)).toBe(subtree);
});

test.each([
  ['/', '/app/billing', '/app/billing/app/billing'],
  ['/app', '/app/billing', '/app/billing/billing'],
  ['/app', '/app', null],
  ['/app', '/app-copy', null],
  ['/', '/', null],
])('restoring %s into %s nests the target at %s', (subtree, target, nested) => {
  expect(nestedCopy(subtree, target)).toBe(nested);
});
