import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { csvLine, csvRecords } from '@/lib/base/csv';

test('escapes cells that a spreadsheet would run as a formula', () => {
  for (const start of ['=', '+', '-', '@', '\t=', '  =', '\uff1d', '\r']) {
    expect(csvLine([`${start}HYPERLINK("http://x")`])).toMatch(/^"'/);
  }
  expect(csvLine(['=1+1'])).toBe("'=1+1\r\n");
  expect(csvLine([-1, 'a-b', 'plain'])).toBe('-1,a-b,plain\r\n');
});

test('quotes cells that contain separators, quotes or line breaks', () => {
  expect(csvLine(['a,b', 'say "hi"', 'two\nlines', ' led'])).toBe(
    '"a,b","say ""hi""","two\nlines"," led"\r\n',
  );
});

test('parses records with their line numbers, for any line ending and quoting', () => {
  const text = 'a;"b\r\nc"\r\n\r\nsay "hi";"x""y"\rlast;';
  expect([...csvRecords(text, ';')]).toEqual([
    { cells: ['a', 'b\r\nc'], line: 1 },
    { cells: [''], line: 3 },
    { cells: ['say "hi"', 'x"y'], line: 4 },
    { cells: ['last', ''], line: 5 },
  ]);
  expect(() => [...csvRecords('a\n"b\nc', ',')]).toThrow('a quote is not closed');
});

test('csv-parse reads the same cells from the lines that we write', async () => {
  const cell = fc.string({ unit: fc.constantFrom(...'a值 ,;"\t\r\n') }).map((text) => `x${text}`);
  const isSame = fc.property(fc.array(fc.array(cell, { minLength: 1 })), (rows) => {
    const text = rows.map(csvLine).join('');
    expect(parse(text, { relax_column_count: true })).toEqual(rows);
    expect([...csvRecords(text, ',')].map(({ cells }) => cells)).toEqual(rows);
  });
  await fc.assert(isSame);
});

test('keeps the spaces of unquoted cells, and ignores those around quotes', () => {
  expect([...csvRecords(' a , "b,c" ,5"', ',')]).toEqual([{ cells: [' a ', 'b,c', '5"'], line: 1 }]);
});
