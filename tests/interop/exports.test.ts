import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { runToEnd } from '../support/child';
import { cluster } from '../support/console-host';
import { exported, plan, upload } from '../support/import-jobs';
import { root } from '../support/member';
import { serviceScene } from '../support/service-scene';
import { removeDir, tempDir } from '../support/temp';

/** Opens exports in the programs that people use for them. */

const scene = serviceScene('exports-opened', (port) => [cluster('c', [port])]);
let dir: string;
beforeAll(async () => {
  dir = await tempDir('exports-opened-files');
});
afterAll(() => removeDir(dir));

const make = async (nodes: Readonly<Record<string, string | null>>): Promise<void> => {
  for (const [at, value] of Object.entries(nodes))
    await scene.client.create(at, value === null ? null : Buffer.from(value), openAcl, 'persistent');
};

test('Java and Python read a zip of files, as Solr does', async () => {
  const files = {
    '/books': null,
    '/books/lang': '',
    '/books/lang/größe.txt': 'und',
    '/books/empty': '',
    '/books/folder': null,
    '/books/solrconfig.xml': '<config/>',
  };
  await make(files);
  const zip = path.join(dir, 'books.zip');
  await writeFile(zip, await exported('/books', 'zip'));
  const wanted = ['empty 0', 'folder/ 0', 'lang/ 0', 'lang/größe.txt 3', 'solrconfig.xml 9'];
  const java = ['-Dstdout.encoding=UTF-8', path.join(root, 'tests/interop/java/Unzip.java'), zip];
  expect((await runToEnd('java', java)).trim().split('\n').sort()).toEqual(wanted);
  const python = `import sys, zipfile
z = zipfile.ZipFile(sys.argv[1])
assert z.testzip() is None
for i in z.infolist(): sys.stdout.buffer.write(('%s %d\\n' % (i.filename, len(z.read(i)))).encode())`;
  expect((await runToEnd('/usr/bin/python3', ['-c', python, zip])).trim().split('\n').sort()).toEqual(wanted);
});

/** Excel and LibreOffice convert these to numbers, dates or formulas in at least one locale. */
const rewritten =
  `007|12345678901234567890|=1+1|1.10|true|WAHR|2024-01-02|-5|(5)|1e5|1,5|12:30|SEPT2|5 März|3 de mayo|@x|+49 30 1|50%|
  $5|1/2|1 000|'x| led |a;b,"c"|two\nlines|=cmd|' /C calc'!A0|größe 配置`.split('|');

test.each(['English', 'German'])(
  'LibreOffice in %s preserves every value of a CSV export',
  async (language) => {
    const top = `/${language}`;
    await make({
      [top]: '',
      ...Object.fromEntries(rewritten.map((value, index) => [`${top}/${index}`, value])),
    });
    const table = path.join(dir, `${language}.csv`);
    await writeFile(table, await exported(top, 'csv'));
    const office = (to: string, file: string, ...more: string[]) =>
      runToEnd('soffice', [
        '--headless',
        `-env:UserInstallation=file://${dir}/office`,
        ...more,
        '--convert-to',
        to,
        '--outdir',
        path.join(dir, 'saved'),
        file,
      ]);
    // Filter options: separator, quote, UTF-8, first row, column formats, language, quoted fields as text, detect dates
    // and other special numbers.
    const read = `--infilter=Text - txt - csv (StarCalc):44,34,76,1,,${language === 'German' ? 1031 : 1033},false,true`;
    await office('ods', table, read);
    await office('csv:Text - txt - csv (StarCalc):59,34,76,1', path.join(dir, 'saved', `${language}.ods`));
    const saved = await readFile(path.join(dir, 'saved', `${language}.csv`));
    expect(saved.toString()).toMatch(/^"path";"value"/);
    const { id, root: from } = await upload(saved);
    expect(from).toBe(top);
    const view = await plan({ kind: 'import', path: top, upload: id, overwrite: true, prune: true });
    expect(view).toMatchObject({ state: 'planned', items: 0, unchanged: rewritten.length + 1 });
  },
);
