import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { csvEnd, csvHead, csvRows } from '@/lib/services/bulk/transfer/export-csv';
import { parseImport } from '@/lib/data/imports/parse';

/** A walked znode without the fields that a CSV export does not use. */
const walked = (path: string, data: Buffer | null, readable = true) => ({
  path,
  data,
  readable,
  stat: null,
});
const exported = (values: Readonly<Record<string, Buffer | null>>): string =>
  csvHead('/app') +
  Object.entries(values)
    .map(([path, data]) => csvRows(walked(path, data)))
    .join('') +
  csvEnd;

async function valuesOf(file: string | Buffer): Promise<Record<string, string | null>> {
  const { nodes, format } = await parseImport(Buffer.from(file));
  expect(format).toBe('csv');
  return Object.fromEntries(nodes.map(({ path, data }) => [path, data && data.toString('latin1')]));
}
async function faultOf(text: string): Promise<string> {
  return parseImport(Buffer.from(text)).then(
    () => 'none',
    (error: Error) => error.message,
  );
}

/** Splits the exported text into cells, applying only the quoting rules. */
function tableOf(text: string): string[][] {
  const rows: string[][] = [[]];
  for (const [, quoted, plain = '', end] of text
    .slice(1)
    .matchAll(/(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r\n)/g)) {
    rows.at(-1)!.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end !== ',') rows.push([]);
  }
  return rows.slice(0, -1);
}
const quoted = (cell: string) => `"${cell.replaceAll('"', '""')}"`;

/** Simulates how Excel displays a cell and then saves it. */
function shown(cell: string): string {
  if (/^[=+\-@]/.test(cell)) return '#NAME?';
  if (/^(true|false)$/i.test(cell)) return cell.toUpperCase();
  if (/^\d+([./-])\d+(\1\d+)?$/.test(cell) && !Number.isInteger(Number(cell))) return '01/02/2024';
  if (/^\s*[\d.]+(e[+-]?\d+)?\s*$/i.test(cell) && Number.isFinite(Number(cell)))
    return Number(cell) >= 1e11 ? Number(cell).toExponential(5) : String(Number(cell));
  return cell;
}

const texts = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 30 }),
  fc.stringMatching(/^'{0,2}[=+@\-\d.,:/eE ]{1,14}$/),
  fc.constantFrom(
    'true',
    'false',
    '007',
    '1.10',
    '2024-01-02',
    '1e5',
    '12345678901234567890',
    "'",
    '',
    ' x ',
  ),
  fc.constantFrom('a\r\nb', 'a\nb', 'base64:AAAA', '\ufeffx', 'x"y', 'a;b\tc', 'SEPT2', '10.0.0.1', '#N/A'),
);
const data = fc.oneof(
  texts.map((text) => Buffer.from(text)),
  fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)),
  fc.constant(null),
);
const nodes = fc.dictionary(fc.stringMatching(/^\/app\/[a-z]{1,3}$/), data, { minKeys: 1, maxKeys: 8 });
const plain = (values: Readonly<Record<string, Buffer | null>>) =>
  Object.fromEntries(
    Object.entries(values).map(([path, value]) => [path.slice(4), value && value.toString('latin1')]),
  );
const options = { seed: 16, numRuns: 200 };

test('values survive a CSV export and import byte for byte', async () => {
  await fc.assert(
    fc.property(nodes, async (values) => {
      expect(await valuesOf(exported(values))).toEqual(plain(values));
    }),
    options,
  );
});

test('values survive being saved by a spreadsheet with its own separator, quotes and encoding', async () => {
  await fc.assert(
    fc.property(nodes, fc.constantFrom(',', ';', '\t'), fc.boolean(), async (values, separator, wide) => {
      const rows = tableOf(exported(values)).map((cells) =>
        cells.map((cell) => quoted(shown(cell).replaceAll('\r\n', '\n'))).join(separator),
      );
      const text = rows.join('\r\n');
      const file = wide ? Buffer.from(`\ufeff${text}`, 'utf16le') : Buffer.from(text);
      expect(await valuesOf(file)).toEqual(plain(values));
    }),
    options,
  );
});

test('a value that is longer than a cell takes several rows', async () => {
  const long = Buffer.from('é\r\n😀'.repeat(20_000));
  const bytes = Buffer.alloc(100_000, 0xff);
  const text = exported({ '/app/long': long, '/app/bytes': bytes });
  expect(
    Math.max(
      ...tableOf(text)
        .flat()
        .map(({ length }) => length),
    ),
  ).toBeLessThanOrEqual(32_767);
  const { nodes: found } = await parseImport(Buffer.from(text));
  expect(found.map(({ data: value }, index) => value?.equals([long, bytes][index]!))).toEqual([true, true]);
  const cut = exported({ '/app/bytes': bytes }).replace(/\r\n[^\r]*,part 2,/, '\r\n/app/bytes,,,,,part 9,');
  expect(await faultOf(cut)).toMatch('part 2 of the value of /bytes is missing');
});

test('reports unreadable znodes and a missing end marker, so that an import does not delete them', async () => {
  const rows = csvRows(walked('/app', Buffer.from('1'))) + csvRows(walked('/app/secret', null, false));
  const whole = await parseImport(Buffer.from(csvHead('/app') + rows + csvEnd));
  expect(whole).toMatchObject({ nodes: [{ path: '' }], unread: ['/secret'] });
  expect((await parseImport(Buffer.from(csvHead('/app') + rows))).unread).toBeNull();
  expect(
    (await parseImport(Buffer.from('path,value,bytes,version,modified\n/a,1,1,0,\n'))).unread,
  ).toBeNull();
});

test('reads hand-made tables with titles, empty rows and keys', async () => {
  const text = 'Our settings;\n;\nKey;Value\nretries;3\n;\napp/url;"http://x;y"\n';
  expect(await valuesOf(text)).toEqual({ '/retries': '3', '/app/url': 'http://x;y' });
  expect(await valuesOf('sep=;\npath;value\n/a;1\n')).toEqual({ '/a': '1' });
  expect(await valuesOf('Path, Value\n/a, 1\n/b, "x, y"\n   \n')).toEqual({ '/a': '1', '/b': 'x, y' });
  expect(await valuesOf('/app/a;x\n/app/b;"1,5"\n')).toEqual({ '/app/a': 'x', '/app/b': '1,5' });
  for (const title of ['路径;值', '节点;内容', 'Pfad;Wert', 'CHEMIN;Valeur'])
    expect(await valuesOf(`${title}\n/app/a;1,5\n`), title).toEqual({ '/app/a': '1,5' });
  for (const title of ['Schlüssel;Wert', 'Paramètre;Valeur', '配置项;值'])
    expect(await valuesOf(`${title}\nweb.port;80\n`), title).toEqual({ '/web.port': '80' });
  await expect(parseImport(Buffer.from('Klucz;X\nweb.port;80\n'), { name: 'a.csv' })).rejects.toThrow(
    'no row has the titles “path” and “value”',
  );
});

test('reads a table that a program saved as a single column', async () => {
  expect(await valuesOf('path;value\n/a;1\n"/b;1,5"\n"/c;""x;y"""\n')).toEqual({
    '/a': '1',
    '/b': '1,5',
    '/c': 'x;y',
  });
  expect(await valuesOf('"path,value"\n"/a,1"\n')).toEqual({ '/a': '1' });
});

test('rejects an ambiguous row', async () => {
  const reasons = {
    'path,value\n/a,1,5\n':
      'line 2: the row has 3 cells, and the table has 2 columns; put a value with a comma',
    'path,value,remark\n/a,1,5,\n': 'line 2: the row has 4 cells',
    'key;value\na;one\ntwo\n': 'line 3: the row has one cell; put a value of several lines in quotes',
    'path,value\n/a,"x" y\n': 'line 2: text follows a closing quote',
    '/a;1,5\n': 'line 1: the separator could be a comma or a semicolon; name the columns',
    'path;name;value\n/a;a;1\n/a;b;2\n': 'line 3: the path /a does not end with the name b',
    '\u00ef\u00bb\u00bfpath;value\n/a;\u00c3\u00bc\n': 'line 1: a program read UTF-8 as another encoding',
  };
  for (const [text, reason] of Object.entries(reasons)) expect(await faultOf(text), text).toMatch(reason);
});

test('the parts of a value are all text or all base64', async () => {
  const data = Buffer.from(`${'a'.repeat(32_000)}base64:AAAA`);
  expect(await valuesOf(exported({ '/app/a': data }))).toEqual({ '/a': data.toString() });
  expect(await faultOf('path,value,note\n/a,é,part 1\n/a,base64:AAAA,part 2\n')).toMatch(
    'line 3: the value of /a has parts in base64 and others in text',
  );
});

test('an error names the line and what the spreadsheet did to the value', async () => {
  const head = 'path,value,bytes\n/a,1,1\n';
  expect(await faultOf(`${head}/b,1.23457E+16,17\n`)).toMatch(
    /error in line 3: a spreadsheet shortened a number/,
  );
  for (const shown of ['#NAME?', '#WERT!', '#NV', '#NOM?', '#VALEUR!'])
    expect(await faultOf(`${head}/b,${shown},40\n`)).toMatch('in place of the value');
  expect(await faultOf(`${head}/b,02/01/2024,8\n`)).toMatch('may have rewritten the date');
  expect(await faultOf(`${head}/b,${'x'.repeat(32_767)},40000\n`)).toMatch('cut the value off');
  expect(await faultOf(`${head}\n/b,"x\ny\n/c,3\n`)).toMatch('error in line 4: a quote is not closed');
  expect(await faultOf(`${head}/b,base64:?,4\n`)).toMatch('valid base64');
  expect(await faultOf(`${head}/a,2,1\n`)).toMatch('error in line 3: /a appears twice');
});

test('a space after the root / in the header does not change the paths', async () => {
  const { nodes } = await parseImport(Buffer.from('path,value,root / \n/app,1,\n'));
  expect(nodes.map(({ path }) => path)).toEqual(['/app']);
});
