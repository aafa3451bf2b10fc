import { expect, test } from 'vitest';
import { safeRedirectPath } from '@/lib/base/redirect-path';

test.each(['/', '/c/orders/tree?path=%2Fapp&x=//y', '/c/a/overview#b', '/account/rights', '/logged-in'])(
  'allows a redirect to %s after login',
  (path) => expect(safeRedirectPath(path)).toBe(path),
);

test.each([
  '//evil.example',
  '/\\evil.example',
  '/\t/evil.example',
  '\\\\evil.example',
  'https://evil.example',
  'javascript:alert(1)',
  '',
  'c/a',
  '/c\\a',
  '/login?next=/login',
  '/logged-out',
  '/api/me',
  null,
  undefined,
])('redirects to the home page instead of %j', (path) => expect(safeRedirectPath(path)).toBe('/'));
