import { expect, test } from 'vitest';
import { defaultDestination, destinationFault, isDuplicate } from '@/components/jobs/copy-destination';

const one = { paths: ['/config/pay'], isMove: false, isSameCluster: true };
const abroad = { ...one, isSameCluster: false };
const two = { paths: ['/config/a', '/config/b'] };

test.each([
  [one, '/other', '/other/pay'],
  [one, '/', '/pay'],
  [one, '/config', 'a duplicate'],
  [one, '/config/pay', 'a duplicate'],
  [one, null, 'a duplicate'],
  [{ ...one, isMove: true }, null, '/config/pay'],
  [{ ...one, isMove: true }, '/config/pay', '/config/pay'],
  [abroad, '/', '/config/pay'],
  [abroad, '/config', '/config/pay'],
  [abroad, '/config/pay', '/config/pay'],
  [abroad, null, '/config/pay'],
  [abroad, '/conf', '/conf/pay'],
  [{ ...one, ...two }, '/other', '/other'],
  [{ ...abroad, ...two }, '/', '/config'],
  [{ ...abroad, paths: ['/a/x', '/b/y'] }, '/', '/'],
])('%j pasted on %s goes to %s', (source, at, expected) => {
  const intent = { ...source, at };
  expect(isDuplicate(intent) ? 'a duplicate' : defaultDestination(intent)).toBe(expected);
});

test.each([
  [one, '/config/pay', 'same'],
  [one, '/config/pay/x', 'wrong'],
  [one, '/config/', 'wrong'],
  [abroad, '/', 'wrong'],
  [abroad, '/config/pay', null],
  [{ ...one, ...two }, '/config', 'same'],
  [{ ...one, ...two }, '/', null],
])('for %j, the destination %s has the fault %s', (source, to, fault) => {
  expect(destinationFault({ ...source, at: null }, to)).toBe(fault);
});
