import { isUtf8 } from 'node:buffer';
import { expect } from 'vitest';
import type { TextFormat } from '@/lib/api/transfer';
import { parseImport } from '@/lib/data/imports/parse';
import { TextExport, type ExportedZnode } from '@/lib/data/imports/text-export/text-export';
import { joinPath, parentPath, pathError } from '@/lib/protocol/path';
import { Random } from '../../../../sim/random';
import { randomText, seeds } from '../../editing/generated/texts';

const names = [
  ...'server.port a=b a:b 数据库 007 null <<  ;a [a] [0] #a !a ϵͳ content h t leftOut'.split(' '),
  'a b',
  ' a',
  'a ',
  'a\\',
  'spring.profiles',
  'spring.config.activate.on-cloud-platform',
  'x'.repeat(1_100),
];
const values = [
  'a=b=c',
  'x,path,value',
  '::',
  'export A=1',
  '"a"',
  'ϵͳ',
  '\ufeffa',
  'a\r\nb\r',
  '\\u0041',
  '\u0003',
  '# 注释\na:\n\t- b\n\n  c\n',
  '#---\n',
  '---\n...\n',
  '# End of the export\n',
  '{'.repeat(1_100),
  `a\n${' '.repeat(1_100)}b`,
  `${'-'.repeat(1_100)}\nb`,
  'a\n\u3000\nb',
  '\u3000a\u3000',
  '\ufffd',
];

function randomValue(random: Random): Buffer | null {
  const lines = () => Array.from({ length: random.int(2, 4) }, () => randomText(random)).join('\n');
  return random.pick([
    () => null,
    () => Buffer.alloc(0),
    () =>
      Buffer.from(
        random.pick([
          [0xff, 0],
          [0xcf, 0xb5, 0xd6],
          [0, 0, 0, 41],
        ]),
      ),
    () => Buffer.from(random.pick(values)),
    () => Buffer.from(lines()),
    () => Buffer.from(randomText(random)),
    () => Buffer.from(randomText(random) + randomText(random)),
  ])();
}

/** Half of the trees are folders of settings. */
function randomTree(random: Random): ExportedZnode[] {
  const isFlat = random.int(0, 1) === 0;
  const top = isFlat ? random.pick([null, Buffer.alloc(0)]) : randomValue(random);
  const tree: ExportedZnode[] = [
    { path: '/', data: top },
    { path: '/kept', data: Buffer.from('1') },
  ];
  for (let count = random.int(0, 8); count > 0; count -= 1) {
    const parent = isFlat ? '/' : random.pick(tree.filter(({ why }) => why === undefined)).path;
    const name = random.pick([random.pick(names), randomText(random)]).replaceAll('/', '');
    const path = joinPath(parent, name);
    if (pathError(path) !== null || tree.some((one) => one.path === path)) continue;
    const why = (['unreadable', 'ephemeral'] as const)[random.int(0, 15)];
    tree.push({ path, data: why === 'unreadable' ? null : randomValue(random), why });
  }
  return tree;
}

export function exportOf(format: TextFormat, tree: readonly ExportedZnode[]) {
  const file = new TextExport(format, '/config');
  for (const znode of tree) file.add(znode);
  return { text: [...file.lines()].join(''), leftOut: file.leftOut };
}

type Values = Map<string, Buffer | null>;

/** Adds the parents that an import creates. */
function withParents(found: Values): Values {
  for (const path of found.keys()) if (!found.has(parentPath(path))) found.set(parentPath(path), null);
  return found;
}

async function checkImport(text: string, name: string, held: Values, leftOut: readonly string[]) {
  const { nodes, unread, left = [] } = await parseImport(Buffer.from(text), { name });
  const found = withParents(new Map(nodes.map(({ path, data }) => [path || '/', data])));
  // A znode that was left out may still be created as a parent, but never with a value.
  for (const path of leftOut) if (found.get(path) === null) found.delete(path);
  expect(found, text).toEqual(held);
  const named = [...unread!, ...left.map(({ path }) => path)].map((path) => path || '/');
  expect(named.sort(), text).toEqual(leftOut);
}

/** Another program's reading of a file: its keys, with texts, null or `{ base64 }`. */
export type Judge = (text: string) => Record<string, string | null | { base64?: string }>;

function checkJudge(judge: Judge, text: string, held: Values): void {
  const found: Values = new Map();
  for (const [key, value] of Object.entries(judge(text))) {
    const path = key.startsWith('/') ? key : `/${key}`;
    if (value === null || typeof value === 'string')
      found.set(path, value === null ? null : Buffer.from(value));
    else if (value.base64 !== undefined) found.set(path, Buffer.from(value.base64, 'base64'));
    else expect(value, text).toHaveProperty('leftOut');
  }
  // Only these can lack a line of their own: parents without a value, and the folder of plain keys.
  const hasLine = ([path, data]: [string, Buffer | null]) =>
    found.has(path) || (data !== null && (path !== '/' || data.length > 0));
  expect(found, text).toEqual(new Map([...held].filter(hasLine)));
}

/** Every znode is either read back with its bytes, or named for a reason that is true. */
export async function checkExports(format: TextFormat, judges: readonly Judge[] = []): Promise<void> {
  for (const seed of seeds) {
    const random = new Random(seed);
    const tree = randomTree(random);
    const { text, leftOut } = exportOf(format, tree);
    const held: Values = new Map();
    for (const { path, data, why } of tree) {
      const reason = leftOut.find((one) => one.path === path)?.why;
      const isBinary = format !== 'yaml' && data !== null && !isUtf8(data);
      const mayLack = format === 'properties' && data === null ? [undefined, 'noValue'] : [undefined];
      expect((why ?? isBinary) ? [why ?? 'binary'] : mayLack, `${seed} ${path}`).toContain(reason);
      if (reason === undefined) held.set(path, data);
    }
    const name = random.pick([`a.${format}`, '', 'a.txt']);
    await checkImport(
      text,
      name,
      held,
      leftOut.map(({ path }) => path),
    );
    for (const judge of judges) checkJudge(judge, text, held);
  }
}
