import { expect, test } from 'vitest';
import { maskedConfigText } from '@/server/admin/system-properties';

test.each([
  ['ssl.keyStore.password = a b\r\ntickTime=1', 'ssl.keyStore.password = ***\r\ntickTime=1'],
  ['ssl.keyStore.password secret\n', 'ssl.keyStore.password ***\n'],
  ['ssl.keyStore.password=se\\\n  cret\ntickTime=1\n', 'ssl.keyStore.password=***\n***\ntickTime=1\n'],
  ['#password rules\nssl.keyStore.password=\n', '#password rules\nssl.keyStore.password=\n'],
])('masks the passwords of %j', (fileText, masked) => {
  expect(maskedConfigText({ fileText })).toBe(masked);
});
