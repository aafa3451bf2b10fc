import path from 'node:path';
import { AjvJsonSchemaValidator } from '@modelcontextprotocol/sdk/validation/ajv';
import { Command } from 'commander';
import { format } from 'oxfmt';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import formatting from '@/.oxfmtrc.json';
import { parseConfigFile } from '@/lib/config/file';
import { parseOptions } from '@/lib/launch/options';
import { descriptions, startOptions } from '../docs/settings-descriptions';
import { settingsReference } from '../docs/settings-reference';
import { settingsOf, settingsSchema, withQuotedValues } from '../docs/settings-schema';
import { root } from '../support/project-files.ts';
import { sources } from '../support/sources';

/** The settings reference and the JSON Schema match the console. `npm run docs:settings` runs this file with `--update` to write both. */

const schema = settingsSchema();
const published = JSON.stringify(withQuotedValues(schema));
const validate = new AjvJsonSchemaValidator().getValidator(JSON.parse(published));
const schemaErrors = (text: string): string | undefined => validate(parse(text)).errorMessage;

test('every setting has a description, and every description has a setting', () => {
  const paths = new Set(settingsOf(schema).map((setting) => setting.path));
  expect(Object.keys(descriptions).sort()).toEqual([...paths].sort());
});

test('the reference lists the options and variables of `zoodeck --help`', () => {
  const options = vi.spyOn(Command.prototype, 'option');
  const helpTexts = vi.spyOn(Command.prototype, 'addHelpText');
  parseOptions([], '0.0.0', { checkout: true, start: 'zoodeck' });
  const flags = options.mock.calls.map(([flag]) => flag);
  const variables = new Set(helpTexts.mock.calls.join().match(/ZOODECK_\w+/g));
  options.mockRestore();
  helpTexts.mockRestore();
  expect(startOptions.flatMap(([flag]) => flag ?? []).sort()).toEqual(flags.sort());
  expect(startOptions.flatMap(([, variable]) => variable ?? []).sort()).toEqual([...variables].sort());
});

test.each([
  ['docs/reference/settings.md', settingsReference(schema)],
  ['docs/zoodeck.schema.json', published],
])('%s is up to date (npm run docs:settings)', async (file, text) => {
  const filepath = path.join(root, file);
  const { code } = await format(filepath, text, formatting);
  await expect(code).toMatchFileSnapshot(filepath);
});

/** The first key of the YAML examples that configure other programs: Prometheus, Kubernetes, Helm, Traefik and Spring. */
const otherProgram =
  /^(# values\.yaml|(scrape_configs|groups|apiVersion|entryPoints|http|server|spring[\w.]*):)/;

const examples = sources(/^(docs\/.*|\w+)\.md$/).flatMap(({ file, text }) =>
  [...text.matchAll(/^(?:```yaml|cat > \S+\/zoodeck\.yaml <<END)\n([^]*?)^(?:```|END)$/gm)]
    .map(([, example], index) => [`${file}, example ${index + 1}`, example!] as const)
    .filter(([, example]) => !otherProgram.test(example)),
);

test('the docs have examples of zoodeck.yaml', () => {
  expect(examples.length).toBeGreaterThan(15);
});

const inCluster = (settings: string): string =>
  `clusters:\n  - id: a\n    connect: zk1:2181\n    ${settings}\n`;
const inCheck = (expected: string): string =>
  inCluster(`checks: [{ name: a, path: /a, expect: ${expected} }]`);

test.each<readonly [string, string]>([
  ...examples,
  ['an empty file', '# nothing yet\n'],
  ['values in quotes', `port: '3000'\nmcp: 'True'\n${inCluster("tls: 'true'\n    adminServer: 'false'")}`],
  ['jump hosts in one string', inCluster("ssh: { jump: 'ops@bastion,inner' }")],
  ['a SOCKS5 proxy as a string', inCluster('socks5: proxy:1080')],
  ['a webhook as a string', inCluster('restart: { webhook: https://example.org/restart }')],
  ['`exists` without a value', inCheck('{ exists }')],
  ...['up', '1.10', 'true'].map(
    (value) => [`the expected value ${value}`, inCheck(`{ value: ${value} }`)] as const,
  ),
  ['a name that ends in a line break', inCluster('checks: [{ name: "a\\n", path: /a, expect: { exists } }]')],
])('the console and the JSON Schema accept %s', (_, text) => {
  expect(() => parseConfigFile('zoodeck.yaml', text)).not.toThrow();
  expect(schemaErrors(text)).toBeUndefined();
});

test.each([
  ['a misspelled key', 'prot: 3000'],
  ['a misspelled key of a cluster', inCluster('readonly: true')],
  ['a misspelled key where a short form exists', inCluster('socks5: { proxy: proxy, usrname: ops }')],
  ['a missing key', 'clusters: [{ id: a }]'],
  ['a number out of range', 'port: 70000'],
  ['a number with a unit', "sampleEverySeconds: '14 days'"],
  ['another word for true', "mcp: 'yes'"],
  ...['false', "'false'"].map((value) => [`tls: ${value}`, inCluster(`tls: ${value}`)]),
  ['a wrong type', inCluster('socks5: 1080')],
])('the console and the JSON Schema reject %s', (_, text) => {
  expect(() => parseConfigFile('zoodeck.yaml', text)).toThrow();
  expect(schemaErrors(text)).toBeDefined();
});
