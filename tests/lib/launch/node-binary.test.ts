import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeNode } from '@/lib/launch/portable/node-binary';

/** tests/portable packs real binaries for Windows and Linux. These are the headers of the others. */

function binary(header: string, text = 'node.js/v26.1.0'): Buffer {
  const bytes = Buffer.alloc(8192);
  bytes.write(header, 'hex');
  bytes.write(text, 512);
  return bytes;
}

const elf = (machine: string): string => `7f454c46${'00'.repeat(14)}${machine}`;

test.each([
  [binary('cffaedfe0c000001'), 'macos-arm64'],
  [binary('cffaedfe07000001'), 'macos-x64'],
  [binary(elf('b700')), 'linux-arm64'],
  [binary(elf('3e00'), '/lib/ld-musl-x86_64.so.1 node.js/v26.1.0'), 'linux-musl-x64'],
])('recognizes the system of binary %#', (bytes, label) => {
  expect(describeNode('node', bytes)).toMatchObject({ label, version: '26.1.0' });
});

test('refuses an old Node, and a universal binary for macOS', () => {
  expect(() => describeNode('old', binary(elf('3e00'), 'node.js/v18.20.0'))).toThrow(
    /^old: .* Node 18\.20\.0/,
  );
  expect(() => describeNode('both', binary('cafebabe00000002'))).toThrow('both is not a program for');
});

test('any other bytes get an error that names the file', async () => {
  const start = fc.constantFrom('4d5a', '7f454c46', 'cffaedfe', '');
  await fc.assert(
    fc.property(
      start,
      fc.uint8Array({ minLength: 64, maxLength: 100 }),
      fc.nat(8192),
      (magic, rest, length) => {
        const bytes = binary(magic + Buffer.from(rest).toString('hex'), '').subarray(0, length);
        expect(() => describeNode('given', bytes)).toThrow(/^given /);
      },
    ),
  );
});
