import { BlockList } from 'node:net';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { clientHost } from '@/lib/api/member-facts/client-host';
import { formatIpRange, narrowestMatch, parseIp, parseIpRange } from '@/lib/base/ip-range';

/** Few distinct groups make overlapping ranges and runs of zeros likely. */
const octets = fc.array(fc.constantFrom(0, 1, 10, 128, 255), { minLength: 4, maxLength: 4 });
const groups = fc.array(fc.constantFrom(0, 0, 0, 1, 0x8000, 0xfd00), { minLength: 8, maxLength: 8 });
const v6 = groups.map((parts) => parts.map((part) => part.toString(16)).join(':'));
/** Node's URL parser writes the canonical form. */
const compressed = (text: string): string => new URL(`http://[${text}]`).hostname.slice(1, -1);

const address = fc.oneof(
  fc.tuple(octets, fc.nat(2)).map(([parts, form]) => {
    const text = parts.join('.');
    const written = [text, `::ffff:${text}`, compressed(`::ffff:${text}`)][form]!;
    return { family: 'ipv4' as const, text, written, offset: form === 0 ? 0 : 96 };
  }),
  fc.tuple(v6, fc.boolean()).map(([text, isShort]) => {
    return {
      family: 'ipv6' as const,
      text,
      written: isShort ? compressed(text) : text.toUpperCase(),
      offset: 0,
    };
  }),
);
const range = address.chain((one) =>
  fc.nat(one.family === 'ipv4' ? 32 : 128).map((bits) => ({ ...one, bits })),
);

test('an address matches the range with the longest prefix, in any notation', async () => {
  const matches = fc.property(
    fc.array(range, { maxLength: 12 }),
    fc.array(address, { maxLength: 8 }),
    (ranges, others) => {
      const match = narrowestMatch(
        ranges.map((one) => [parseIpRange(`${one.written}/${one.bits + one.offset}`)!, one] as const),
      );
      for (const { family, text, written } of [...ranges, ...others]) {
        const containing = ranges.filter((one) => {
          const list = new BlockList();
          list.addSubnet(one.text, one.bits, one.family);
          return one.family === family && list.check(text, family);
        });
        const found = match(parseIp(written)!);
        expect(found?.bits ?? -1).toBe(Math.max(-1, ...containing.map(({ bits }) => bits)));
        if (found !== null) expect(containing).toContain(found);
      }
    },
  );
  await fc.assert(matches, { seed: 1, numRuns: 150 });
});

test('writes an IPv6 address in its canonical form', async () => {
  const isCanonical = fc.property(v6, (text) => formatIpRange(parseIp(text)!) === compressed(text));
  await fc.assert(isCanonical, { seed: 2, numRuns: 1_000 });
});

test.each([
  [' 10.1.2.3/16 ', '10.1.0.0/16'],
  ['10.0.0.7/32', '10.0.0.7'],
  ['::FFFF:10.0.0.7/120', '10.0.0.0/24'],
  ['fe80:0:0:0:0:0:0:1%eth0', 'fe80::1'],
  ['::1/0', '::/0'],
  ['::10.0.0.7', '::a00:7'],
])('%s is stored as %s', (text, stored) => {
  expect(formatIpRange(parseIpRange(text)!)).toBe(stored);
});

test.each([
  '',
  'host',
  '10.0.0',
  '10.0.0.256',
  '010.0.0.1',
  '0x7f.1',
  '0x7f.0.0.1',
  '127.1',
  '2130706433',
  '::ffff:010.0.0.1',
  '::ffff:0x7f.0.0.1',
  '10.0.0.1/33',
  '10.0.0.1/',
  '10.0.0.1:80',
  '::1/129',
  '1::2::3',
  ':::',
  '1:2:3:4:5:6:7',
  '1:2:3:4::5:6:7:8',
  '12345::',
])('%j is not a valid range', (text) => expect(parseIpRange(text)).toBeNull());

test.each([
  ['10.0.0.1:4711', '10.0.0.1'],
  ['[::1]:4711', '::1'],
  ['0:0:0:0:0:0:0:1:4711', '0:0:0:0:0:0:0:1'],
  ['0:0:0:0:0:0:0:1', '0:0:0:0:0:0:0:1'],
  ['fd00::1', 'fd00::1'],
])('the host of %s is %s', (text, host) => expect(clientHost(text)).toBe(host));
