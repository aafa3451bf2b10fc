import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';

/**
 * Settings files. Each value is imported as written, and content that a znode cannot represent is rejected with its
 * line number.
 */

const bytesOf = (file: string | Buffer, name?: string) =>
  parseImport(Buffer.from(file), { name }).then(({ nodes }) =>
    Object.fromEntries(nodes.map(({ path, data }) => [path, data])),
  );
const read = async (file: string | Buffer, name?: string) =>
  Object.fromEntries(
    Object.entries(await bytesOf(file, name)).map(([path, data]) => [path, data?.toString() ?? null]),
  );
const faultOf = (file: string | Buffer, name?: string): Promise<string> =>
  parseImport(Buffer.from(file), { name }).then(
    ({ nodes }) => `read: ${nodes.map(({ path, data }) => `${path}=${data?.toString()}`).join(' ')}`,
    (error: Error) => error.message,
  );

test.each([
  ['a.json', '{"a": 1}'],
  ['a.yaml', 'a: 1'],
  ['a.csv', 'path,value\n/a,1'],
  ['a.csv', '/a,1\n/b,2'],
  ['a.env', 'A=1'],
  ['a.txt', 'a=1'],
  ['a.properties', 'a=1'],
])('%s with %j is rejected inside a Markdown fence, with that cause', async (name, text) => {
  const cause = (line: number) => `line ${line}: the text is inside a Markdown code fence`;
  const fence = '```';
  expect(await faultOf(`${fence}text\n${text}\n${fence}\n`, name)).toContain(cause(1));
  expect(await faultOf(`\ufeff\r\n\r\n~~~\r\n${text}\r\n~~~`, name)).toContain(cause(3));
  expect(await faultOf(`Here it is\n${fence}\n${text}\n${fence}\n`, name)).toContain(
    cause(text.split('\n').length + 3),
  );
});

test('Markdown in a value stays a value, and is not blamed for another error', async () => {
  const value = '```sh\nls\n```';
  const block = `a: |-\n${value.replaceAll(/^/gm, '  ')}\n`;
  expect(await read(block, 'a.yaml')).toEqual({ '/a': value });
  expect(await read(`path,value\n/a,"${value}"\n`, 'a.csv')).toEqual({ '/a': value });
  expect(await faultOf(`b: [\n${block}`, 'a.yaml')).not.toMatch(/^read|Markdown/);
  expect(await faultOf(`path,value\n/a,1\n/a,"${value}"\n`, 'a.csv')).toContain('appears twice');
  expect(await read('a=```sh\\n\\\nls\\n\\\n```\n', 'a.properties')).toEqual({ '/a': value });
  const { nodes } = await parseImport(Buffer.from(value), { name: 'a.md', asItIs: true });
  expect(nodes[0]!.data!.toString()).toBe(value);
});

test('numbers stay as they are written, in JSON and YAML, at any depth', async () => {
  const numbers = ['9007199254740993', '1.10', '-0.0', '2.0', '1e3', '1E-7', '0.1000'];
  const wanted = Object.fromEntries(numbers.map((number, at) => [`/a.b[${at}].c`, number]));
  const list = `[${numbers.map((number) => `{"c": ${number}}`).join(', ')}]`;
  for (const name of ['a.json', 'a.yaml']) {
    expect(await read(`{"a": {"b": ${list}}}`, name)).toEqual(wanted);
    expect(await read(`{"/a": 1.50, "/b": 2.0}`, name)).toEqual({ '/a': '1.50', '/b': '2.0' });
    expect(await read(`[{"path": "/a", "value": 12345678901234567890}]`, name)).toEqual({
      '/a': '12345678901234567890',
    });
  }
  const spellings = ['0o17', '017', '0x1F', '1_000', '22:30', 'on', 'No', '.inf', '+1', '2024-01-02'];
  expect(await read(spellings.map((text, at) => `k${at}: ${text}\n`).join(''))).toEqual(
    Object.fromEntries(spellings.map((text, at) => [`/k${at}`, text])),
  );
});

test('any JSON settings give the same result in a .json and a .yaml file', async () => {
  const text = fc.string({ unit: 'grapheme', maxLength: 8 }).map((some) => JSON.stringify(some));
  const number = fc.oneof(fc.integer(), fc.double({ noNaN: true, noDefaultInfinity: true })).map(String);
  const leaf = fc.oneof(text, number, fc.constantFrom('true', 'null', '1.10', '[]'));
  const key = fc.stringMatching(/^[a-z][a-z0-9.-]{0,6}$/);
  const mapOf = (value: fc.Arbitrary<string>) =>
    fc
      .uniqueArray(fc.tuple(key, value), { selector: ([name]) => name, minLength: 1, maxLength: 4 })
      .map((some) => `{${some.map(([name, one]) => `"${name}": ${one}`).join(', ')}}`);
  const listOf = (value: fc.Arbitrary<string>) =>
    fc.array(value, { minLength: 1, maxLength: 3 }).map((some) => `[${some.join(', ')}]`);
  const settings = mapOf(fc.oneof(leaf, mapOf(leaf), listOf(fc.oneof(leaf, mapOf(leaf)))));
  await fc.assert(
    fc.property(settings, async (file) => {
      expect(await faultOf(file, 'a.json')).toBe(await faultOf(file, 'a.yaml'));
    }),
    { seed: 5, numRuns: 100 },
  );
});

test('rejects a duplicate key in every format, also if it is spelled differently', async () => {
  const twice = {
    'a.json': '{"a": 1,\n"b": 2,\n"a": 3}',
    'b.json': '{"a": {"b": 1},\n\n"a.b": 2}',
    'a.yaml': 'a: 1\nb: 2\na: 3\n',
    'b.yaml': 'a.b: 1\na:\n  b: 2\n',
    'c.yaml': 'a: [1]\n\n"a[0]": 2\n',
    'd.yaml': 'kind: x\n---\nkind: y\n',
    'a.properties': 'a=1\n# b\na = 2\n',
    'b.properties': 'a=1\n#---\na=2\n',
    'a.env': 'A=1\n\nexport A="2"\n',
    'paths.json': '[{"path": "/a", "value": 1},\n\n{"path": "/a", "value": 2}]',
  };
  for (const [name, text] of Object.entries(twice)) {
    expect(await faultOf(text, name), name).toMatch(
      /error in line 3: .*(appears twice|a different value in line 1)/,
    );
  }
  expect(await read('a=1\nb=2\na=1\n', 'a.properties')).toEqual({ '/a': '1', '/b': '2' });
  expect(await read('a: 1\nA: 2\n')).toEqual({ '/a': '1', '/A': '2' });
});

test('rejects unsupported content with its line number and offers to store the whole file', async () => {
  const refused: [name: string, text: string, line: number, what: string][] = [
    ['a.yaml', 'a: 1\nrules:\n  - !MASK\n    x: 1\n', 3, 'the tag !MASK'],
    ['a.yaml', 'a: !vault |\n  x\n', 1, 'the tag !vault'],
    ['a.yaml', 'a: !!set {x, y}\n', 1, 'the tag !!set'],
    ['a.yaml', 'a: 1\nb:\n  c: {}\n', 3, 'the empty map of b.c'],
    ['a.json', '{"a": 1,\n"b": {}}', 2, 'the empty map of b'],
    ['a.yaml', 'a: 1\n? [b, c]\n: 2\n', 2, 'a key is not a string'],
    ['a.yaml', '- a\n- b\n', 1, 'a list needs entries with a path'],
    ['a.properties', 'a=1\nb/c=2\n', 2, 'has a slash'],
    ['a.properties', 'a=1\n[db]\nhost=x\n[cache]\nhost=y\n', 2, '[db] begins a section'],
    ['a.conf', 'a = 1\nb {\n  c = 2\n}\n', 2, 'not of the form key=value'],
    ['run.sh', 'A=1\nif [ $A = 1 ]; then\n  B=2\nfi\n', 2, 'not of the form key=value'],
    ['a.ini', '[db]\nhost=x\n', 1, '[db] begins a section'],
    [
      'a.yaml',
      'a: 1\n---\nspring.config.activate.on-cloud-platform: kubernetes\nb: 1\n',
      3,
      'on-cloud-platform',
    ],
  ];
  for (const [name, text, line, what] of refused) {
    const fault = await faultOf(text, name);
    expect(fault, text).toMatch(`error in line ${line}: `);
    expect(fault).toMatch(what);
    expect(fault).toMatch('choose “Store the file as it is”');
  }
  expect(await faultOf('[{"path": "/a", "value": 1, "acl": "x"}]')).toMatch('this entry also has "acl"');
  expect(await faultOf('{"/a": 1,\n"b": 2}')).toMatch('line 2: "b" does not begin with a slash');
  expect(await faultOf('{"/a": {"b": 2}}')).toMatch('the value of /a is a map; write it as one text');
  expect(await faultOf('{"a": "x\\ud83d"}')).toMatch('\\ud83d is half of a character');
  expect(await faultOf('"a": 1,\n"b": 2\n', 'a.json')).toMatch(
    'error in line 1: there is unexpected text after the end',
  );
  for (const empty of ['{}', '---\n', '# a\n'])
    expect(await faultOf(empty, 'a.yaml')).toMatch('it has no settings');
  for (const name of ['.env', 'a.properties', 'a.cfg'])
    expect(await faultOf(name === '.env' ? '# a\n; b\n' : '# a=1\n', name), name).toMatch(
      'it has no settings',
    );
});

test('reads YAML strings, binary data, anchors and empty values as Spring does', async () => {
  const yaml = `%YAML 1.1
---
base: &base {retries: 3, url: x}
"own":
  retries: 5
  <<: *base
text: |
  one
    two
folded: >-
  one
  two
none: ~
denied: []
quoted: "null"
tagged: !!str 007
paths: {"[/api/v1]": no}
404: gone
`;
  expect(await faultOf(yaml)).toMatch('line 17: the key "paths[/api/v1]" has a slash');
  expect(await read(yaml.replace('/api/v1', 'api.v1'))).toEqual({
    '/base.retries': '3',
    '/base.url': 'x',
    '/own.retries': '5',
    '/own.url': 'x',
    '/text': 'one\n  two\n',
    '/folded': 'one two',
    '/none': '',
    '/denied': '',
    '/quoted': 'null',
    '/tagged': '007',
    '/paths[api.v1]': 'no',
    '/404': 'gone',
  });
  expect(await bytesOf('key: !!binary |\n  AP8\n  B\n')).toEqual({ '/key': Buffer.from([0, 0xff, 1]) });
  expect(await faultOf('a: 1\nkey: !!binary "*"\n')).toMatch(
    'line 2: the value after !!binary is not valid base64',
  );
  const bomb = Array.from({ length: 9 }, (_, at) => `a${at + 1}: &a${at + 1} [${`*a${at},`.repeat(9)}]\n`);
  expect(await faultOf(`a0: &a0 x\n${bomb.join('')}`)).toMatch('more than 100000 znodes');
});

test('detects the format from the content if the file extension is wrong', async () => {
  const wanted = { '/web.port': '80', '/db.url': 'jdbc:x?a=b' };
  const yaml = '# c\nweb:\n  port: 80\ndb:\n  url: jdbc:x?a=b\n';
  const properties = '# c\nweb.port=80\ndb.url=jdbc:x?a=b\n';
  for (const text of [yaml, properties, '{"web": {"port": 80}, "db": {"url": "jdbc:x?a=b"}}'])
    for (const name of ['a.yml', 'a.properties', 'a.txt'])
      expect(await read(text, name), name).toEqual(wanted);
  expect(await faultOf('title = "x" # c\n', 'a.conf')).toMatch(
    'line 1: in .properties the quotes belong to the value',
  );
  expect(await faultOf('/a=b=c\n', 'a.properties')).toMatch(
    'its lines could be zkui entries or paths with values',
  );
  expect(await read('/a=b\n/c=d=e\n', 'a.properties')).toEqual({ '/a': 'b', '/c': 'd=e' });
});

test('errors for common YAML and JSON mistakes suggest a fix', async () => {
  const advice: [file: string, reason: string][] = [
    ['a: 1\nb: @app.version@\n', 'line 2: .*character @; put the value in quotes'],
    ['a: 1\nb: *\n', 'line 2: .*put a value that begins with \\* in quotes'],
    ['a: 1\nb: "C:\\data"\n', 'line 2: .*within double quotes write'],
    ['a: 1\nb: x: y\n', 'line 2: .*put a value with a colon and a space in quotes'],
    ['a: 1\nb: {{ .Values.b }}\n', 'line 2: .*put a template such as {{ name }} in quotes'],
    ["{'a': 1}", 'line 1: a string is not in double quotes at character 2'],
  ];
  for (const [text, reason] of advice) expect(await faultOf(text), text).toMatch(new RegExp(reason));
});

test('reads .properties files as Java does', async () => {
  const text = 'größe=1\\\n   2\r\nk\\ e\\=y : v\\u00e9\\t\nname value\n! c\nempty\n';
  const wanted = { '/größe': '12', '/k e=y': 'vé\t', '/name': 'value', '/empty': '' };
  expect(await read(text, 'a.properties')).toEqual(wanted);
});

test('.env files are read as shells and Docker Compose read them', async () => {
  const text = `# c
  export HOST="db.example" # primary
PORT = 5432 # default
EMPTY=
URL=http://\${HOST}:$PORT/#top
SINGLE='a\\n"b" #c'
DOUBLE="a\\n\\"b\\" \\$X \\d"
KEY="-----BEGIN
two
-----END"
LAST='x'`;
  const wanted = {
    '/HOST': 'db.example',
    '/PORT': '5432',
    '/EMPTY': '',
    '/URL': 'http://${HOST}:$PORT/#top',
    '/SINGLE': 'a\\n"b" #c',
    '/DOUBLE': 'a\n"b" $X \\d',
    '/KEY': '-----BEGIN\ntwo\n-----END',
    '/LAST': 'x',
  };
  for (const name of ['.env', '.env.local', 'orders.env', 'vars.txt'])
    for (const file of [text, text.replaceAll('\n', '\r\n'), `\ufeff${text}`])
      expect(await read(file, name)).toEqual(wanted);
  expect(await faultOf('A="1\n2\n3"x\n', '.env')).toMatch(
    'line 3: there is unexpected text after the closing quote',
  );
  expect(await faultOf('A=1\nB="2\n', '.env')).toMatch('line 2: a quote is not closed');
  expect(await read('COLOUR=#0af #blue\n; c\nNONE= # none\nHOST: db\nMOTTO: "a: b"\n', 'shop.env')).toEqual({
    '/COLOUR': '#0af',
    '/NONE': '',
    '/HOST': 'db',
    '/MOTTO': 'a: b',
  });
  expect(await faultOf('A=1\nB\n', '.env')).toMatch('line 2: B has no value; write B= for an empty one');
  expect(await faultOf('A=1\nset B=2\n', '.env')).toMatch('line 2: it is not of the form NAME=value');
  expect(await faultOf('export A=1 B=2\n', 'run.sh')).toMatch('line 1: it sets several variables');
  expect(await faultOf('A=1\\\n2\n', '.env')).toMatch('line 1: it ends with a backslash');
});

test.each([
  ['a.toml', 'title = "x"\n'],
  ['A.TOML.txt', 'title = "x"\n'],
  ['a.toml', 'port = 1_000 # comment\n'],
  ['a.toml', '# c\n[[servers]]\nport = 1\n'],
  ['settings', 'title = "x"\n\n[db]\nhost = "a"\n[cache]\nhost = "b"\n'],
  ['a.txt', '[db."eu-1"] # comment\nports = [1, 2]\n'],
])('rejects TOML and names the format in the error: %s, %j', async (name, text) => {
  expect(await faultOf(text, name)).toMatch('it is TOML');
});

test('imports YAML with embedded TOML, and TOML that is also valid .properties', async () => {
  expect(await read('port = 1\n', 'a.toml')).toEqual(await read('port=1\n', 'a.properties'));
  const yaml = 'file: |\n  [db]\n  host = "a"\n';
  expect(await read(yaml, 'settings')).toEqual(await read(yaml, 'a.yaml'));
});
