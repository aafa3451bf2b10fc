import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { compareRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { formatFor, loadFormat, readDocument, type FieldDocument } from '@/lib/data/editing/fields/document';
import { lockOf } from '@/lib/data/editing/fields/entry-edits';
import { formOf, refusedField, setValue } from '@/lib/data/editing/fields/form';
import { rowsOf } from '@/lib/data/editing/fields/rows';
import { shapeOf } from '@/lib/data/formats/shape';
import type { WriteOptions } from '@/lib/data/formats/write/misread';
import { replaceInValue } from '@/lib/data/parser-process/replace';
import { randomText, seeds } from '../../lib/data/editing/generated/texts';
import { Random } from '../../sim/random';
import type { startParser } from './parser';

/** Puts the same texts in the place of OLD by each method of writing. Only the parsers of applications judge the result. */

type Parser = ReturnType<typeof startParser>;
type Judge = (text: string) => unknown;

interface Place {
  readonly name: string;
  readonly values: readonly string[];
  readonly judges: readonly Judge[];
  readonly path?: string;
  readonly options?: WriteOptions;
  /** The share of the texts that may need a warning although quotes and escapes are always added. */
  readonly warnedMax?: number;
}

export function placesFor(java: Parser, python: Parser): Place[] {
  const by = (parser: Parser, command: string): Judge => {
    const known = new Map<string, unknown>();
    return (text) => known.get(text) ?? known.set(text, parser.ask(command, text)).get(text);
  };
  const properties = [by(java, 'readProperties'), by(java, 'readLatin1Properties')];
  const env = [by(python, 'readEnv')];
  const either = ['K=OLD\nZ=1\n', 'http_proxy=x\nK=a-OLD-b\nZ=1', 'k=OLD\r\nz=1\r\n'];
  const quoted = ['K="OLD"\nZ="1"\n', "K='a OLD'\nZ='1'\n", 'K=OLD # note\nZ=1\n'];
  return [
    {
      name: 'YAML',
      values: [
        'a:\n  k: OLD # note\nz: 1\n',
        'k: OLD',
        'k: a OLD b OLD\nz: 1',
        "k: 'OLD'\r\nz: 1\r\n",
        'k: "a\\t OLD"\nt: "\\u4e2d"\n',
        'k: [first, OLD, last]\nz: {y: OLD}',
        'k:\n- OLD\n- b\n',
        'k: first\n  OLD\n  last\nz: 1\n',
        'k: |\n  a OLD\n  b\nz: 1\n',
        'k: >-\n  a OLD b\n  c\nz: 1\n',
      ],
      judges: [by(java, 'readYaml'), by(python, 'readYaml')],
      warnedMax: 0.1,
    },
    {
      name: 'JSON',
      values: ['{"k":"OLD","z":1}', '[\n  "a\\/OLD\\u4e2d",\n  1\n]'],
      judges: [by(python, 'readJson')],
    },
    {
      name: 'properties',
      values: ['a.k=OLD\nz=1\n', 'K=db\\:OLD\nZ=1', 'a.k = x,\\\n  OLD\nz: 1\n'],
      judges: properties,
    },
    { name: 'properties in UTF-8', values: ['a.k=OLD\nz=订单\n'], judges: properties.slice(0, 1) },
    { name: 'a .properties znode', path: '/db.properties', values: either, judges: properties },
    { name: 'a .env znode', path: '/.env', values: [...either, ...quoted], judges: env, warnedMax: 0.05 },
    { name: 'exported variables', values: ['export K=OLD\nexport Z=1\n'], judges: env, warnedMax: 0.05 },
    {
      name: 'either format',
      values: [...either, ...quoted],
      judges: [...properties, ...env],
      warnedMax: 0.9,
    },
    {
      name: 'chosen properties',
      values: either,
      judges: properties,
      options: { keyValueFormat: 'properties' },
    },
    {
      name: 'a chosen .env',
      values: quoted,
      judges: env,
      options: { keyValueFormat: 'env' },
      warnedMax: 0.05,
    },
    {
      name: 'XML',
      values: ['<a>OLD</a>', '<a k="x OLD"><b/></a>', "<a k='OLD'>&lt;OLD</a>", '<a><![CDATA[OLD]]></a>'],
      judges: [by(java, 'readXml')],
      warnedMax: 0.1,
    },
    {
      name: 'a URL',
      values: ['jdbc%3Amysql%3A%2F%2FOLD%2Fa', 'a=b%3Ac&k=OLD&z=1'],
      judges: [by(java, 'readUrl')],
    },
  ];
}

const ordinary = [
  ...String.raw`!qwe123 &Xk3p9 0123456 123456 #Xk39 DOM\svc DOM\tom C:\new 订单 a"b it's "1.10" '007' [a,b] {noop}x`.split(
    ' ',
  ),
  ...String.raw`db\:3306 \u8ba2 a\\b a\"b a&amp;b a&b 100% a+b a%3Ab <b> ]]> pa$$word *alias`.split(' '),
  'Xk3 #9',
  '*/5 * * * *',
];

const withText = (read: unknown, typed: string): unknown =>
  JSON.parse(JSON.stringify(read), (_, part) =>
    typeof part === 'string' ? part.split('OLD').join(typed) : part,
  );

/** Each returns the new value, or null if the user is warned or asked. */
async function writersFor({ path = '/a' }: Place, value: string, typed: string, options: WriteOptions) {
  const data = Buffer.from(value);
  const wanted = { text: 'OLD', replacement: typed, syntax: 'text', matchCase: true, ...options } as const;
  const replaced = await replaceInValue(
    wanted,
    { path, data, schema: null, encoding: 'utf-8' as const },
    1e6,
  );
  const synced = syncedValue(data, null, compareRules([], [`OLD=${typed}`], options).forValue(path));
  const results: Record<string, string | null> = {
    Replace: 'skipped' in replaced || replaced.misread !== null ? null : String(replaced.data),
    Sync: typeof synced === 'string' || synced.misread !== undefined ? null : String(synced.data),
  };
  const shape = shapeOf(value, path);
  if (shape !== 'json' && shape !== 'yaml' && shape !== 'properties') return results;
  const format = formatFor(await loadFormat(shape), value, path, options.keyValueFormat);
  let form = formOf(readDocument(format, value) as FieldDocument);
  const rows = rowsOf(form.document).filter(({ field }) => field.text.includes('OLD'));
  for (const row of rows) form = setValue(form, row, row.field.text.split('OLD').join(typed));
  const asks = refusedField(form) !== undefined || rows.some((row) => lockOf(form.document, row) !== null);
  return { ...results, Fields: asks ? null : form.text };
}

export async function checkWriters(place: Place): Promise<void> {
  const { values, judges, warnedMax = 0 } = place;
  const inputs = [
    ...values.flatMap((value) => ordinary.map((typed) => [value, typed, 0] as const)),
    ...seeds.map((seed) => {
      const random = new Random(seed);
      return [
        random.pick(values),
        randomText(random) + (random.chance(0.3) ? random.pick(ordinary) : ''),
        seed,
      ] as const;
    }),
  ];
  const misread: string[] = [];
  let warned = 0;
  let written = 0;
  for (const [value, typed, seed] of inputs)
    for (const escapes of ['auto', 'always', 'never'] as const)
      for (const [way, text] of Object.entries(
        await writersFor(place, value, typed, { ...place.options, escapes }),
      )) {
        if (escapes === 'always') {
          warned = warned + Number(text === null);
          written = written + 1;
        }
        if (text === null) continue;
        const isRight = (read: Judge): boolean => {
          try {
            return isDeepStrictEqual(read(text), withText(read(value), typed));
          } catch {
            return false;
          }
        };
        if (!judges.every(isRight))
          misread.push(`FIELD_SEEDS=${seed} ${way} ${escapes}: ${JSON.stringify([value, typed, text])}`);
      }
  expect(misread.slice(0, 20)).toEqual([]);
  expect(warned / written).toBeLessThanOrEqual(warnedMax);
}
