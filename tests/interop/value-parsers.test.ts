import path from 'node:path';
import { stringify } from 'dot-properties';
import { afterAll, describe, test } from 'vitest';
import { leavesOf, readers, type Reader } from '../lib/data/compare/generated/readers';
import { checkFieldEdits } from '../lib/data/editing/generated/check-fields';
import { checkTypedYaml } from '../lib/data/editing/generated/check-typed';
import { checkExports, type Judge } from '../lib/data/imports/generated/check-exports';
import { checkReplacements } from '../lib/data/formats/check-replacements';
import { checkWriters, placesFor } from './parsers/check-writers';
import { startParser } from './parsers/parser';

/** Runs the generated edits against the parsers that applications use. `FIELD_SEEDS` chooses other seeds. */

const script = (name: string) => path.join(import.meta.dirname, 'parsers', name);
const jar = process.env.SNAKEYAML_JAR ?? '/usr/share/java/snakeyaml.jar';
const java = startParser('java', '-XX:TieredStopAtLevel=1', '-cp', jar, script('Parsers.java'));
const python = startParser('/usr/bin/python3', script('parsers.py'));
afterAll(() => [java, python].forEach((parser) => parser.stop()));

const yaml = [java, python].map(
  (parser): Reader =>
    (text) =>
      parser.ask<unknown[]>('readYaml', text).flatMap((document, index) => leavesOf(document, String(index))),
);
const properties: Reader[] = [(text) => leavesOf(java.ask('readProperties', text), '')];

describe('SnakeYAML, PyYAML and Properties', { timeout: 3_600_000 }, () => {
  test('read edited YAML as it was typed', () => checkFieldEdits('yaml', () => yaml));
  test('read edited properties as they were typed', () => checkFieldEdits('properties', () => properties));
  test('read a text that Fields, a merge or a sync wrote in any position', () => checkTypedYaml(yaml));
  test('read the replacements in continued lines', () =>
    checkReplacements((k) => stringify({ k }, { lineWidth: 30 }), properties));

  test('read an export as YAML', () =>
    checkExports(
      'yaml',
      [java, python].map((parser) => (text) => parser.ask<ReturnType<Judge>[]>('readYaml', text)[0]!),
    ));
  test('read an export as properties', () =>
    checkExports('properties', [(text) => java.ask('readProperties', text)]));

  test.each([
    ['Properties', java, 'writeProperties', properties],
    ['SnakeYAML', java, 'writeYaml', yaml],
    ['PyYAML', python, 'writeYaml', yaml],
    ['json.dumps', python, 'writeJson', readers.json],
  ] as const)('read the replacements in what %s wrote', (_, writer, command, judges) =>
    checkReplacements((text) => writer.ask(command, text), judges),
  );
});

test.each(placesFor(java, python))(
  'Fields, Sync and Replace write a text into $name that is read as it was typed, or they warn',
  { timeout: 3_600_000 },
  checkWriters,
);
