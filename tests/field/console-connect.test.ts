import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { formatConnectionString } from '@/lib/base/connection-string';
import { resolveConfig } from '@/lib/config/resolve';
import { fieldCases } from '../support/field-cases.ts';

/** Tests connection strings that users copy from other programs into `--connect`. */

const folder = path.join(fieldCases, 'console');
const linesOf = (name: string): string[] =>
  readFileSync(path.join(folder, name, 'connect.txt'), 'utf8')
    .trim()
    .split('\n');

/** Returns the address that the console would connect to, or its error message. */
function connectedTo(connect: string): string {
  const absolutePath = (at: string): string => at;
  const inputs = { options: { connect }, env: {}, file: null, readText: () => '', absolutePath };
  try {
    const [cluster] = resolveConfig(inputs).settings.clusters;
    return formatConnectionString(cluster!);
  } catch (error) {
    return (error as Error).message;
  }
}

test('connect-chroot-per-host: merges a chroot that each host repeats', () => {
  expect(linesOf('connect-chroot-per-host').map(connectedTo)).toEqual([
    '127.0.0.1:34201,127.0.0.1:34202/kafka',
  ]);
});

test('connect-with-scheme: accepts URLs and never prints their password', () => {
  const [mesos, secret, dubbo] = linesOf('connect-with-scheme').map(connectedTo);
  expect(mesos).toBe('127.0.0.1:34201,127.0.0.1:34202/mesos');
  expect(secret).toMatch('write 127.0.0.1:34201,127.0.0.1:34202/mesos');
  expect(secret).not.toMatch('pw7341');
  expect(dubbo).toBe('127.0.0.1:34201,127.0.0.1:34202,127.0.0.1:34203');
});

test('every connection string case has a test in this file', () => {
  const cases = readdirSync(folder).filter((name) => name.startsWith('connect-'));
  const own = readFileSync(import.meta.filename, 'utf8');
  expect(cases.filter((name) => !own.includes(`test('${name}: `))).toEqual([]);
});
