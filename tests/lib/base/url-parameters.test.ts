import { expect, test } from 'vitest';
import { byImportance, urlOfName } from '@/lib/base/url-names';

test.each([
  [
    'anyhost=true&application=pay&deprecated=false&group=gray&pid=7&timeout=9&version=1&weight=5',
    'version=1&group=gray&weight=5&application=pay&timeout=9&anyhost=true&deprecated=false&pid=7',
  ],
  ['z=1&default.group=a&b=2&b=1&default.version=1', 'default.version=1&default.group=a&z=1&b=2&b=1'],
])('lists the parameters %s with the important ones first', (stored, listed) => {
  const { parameters } = urlOfName(encodeURIComponent(`dubbo://10.0.0.1:20880/a.b.Pay?${stored}`))!;
  expect(
    byImportance(parameters)
      .map((pair) => pair.join('='))
      .join('&'),
  ).toBe(listed);
});
