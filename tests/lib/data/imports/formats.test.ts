import { expect, test } from 'vitest';
import { parseImport } from '@/lib/data/imports/parse';

const read = async (text: string, name?: string) => {
  const { format, nodes } = await parseImport(Buffer.from(text), { name });
  return [format, ...nodes.map(({ path, data }) => `${path} ${data === null ? 'null' : data.toString()}`)];
};
const faultOf = (text: string, name?: string): Promise<string> =>
  parseImport(Buffer.from(text), { name }).then(
    () => 'none',
    (error: Error) => error.message,
  );

test('YAML keeps numbers as they are written', async () => {
  const text =
    'version: 1.10\nid: 12345678901234567890\nmode: 0x1F\nnone: ~\nempty:\non: yes\nday: 2024-01-02\n';
  const wanted = [
    '/version 1.10',
    '/id 12345678901234567890',
    '/mode 0x1F',
    '/none ',
    '/empty ',
    '/on yes',
    '/day 2024-01-02',
  ];
  expect(await read(text)).toEqual(['yaml', ...wanted]);
});

test('creates a znode for each Spring profile', async () => {
  const yaml = `spring.application.name: orders
retries: 3
---
spring:
  config:
    activate:
      on-profile: dev, test
retries: 1
`;
  const wanted = [
    '/orders/spring.application.name orders',
    '/orders/retries 3',
    '/orders,dev/retries 1',
    '/orders,test/retries 1',
  ];
  expect(await read(yaml)).toEqual(['yaml', ...wanted]);
  const properties = `spring.application.name=orders
retries=3
#---
spring.config.activate.on-profile=dev,test
retries=1
`;
  expect(await read(properties)).toEqual(['properties', ...wanted]);
  expect(await read('a: 1\nb: 1\n---\nc: 2\nb: 1\n')).toEqual(['yaml', '/a 1', '/b 1', '/c 2']);
  expect(await faultOf('a: 1\n---\nspring.profiles: "!prod"\n')).toMatch(
    /error in line 3: the profile "!prod" is an expression/,
  );
});

test('reads paths and values from hand-written YAML and JSON', async () => {
  const wanted = ['/app/a 1', '/app/b null'];
  expect(await read('- path: /app/a\n  value: 1\n- path: /app/b\n')).toEqual(['yaml', ...wanted]);
  expect(await read('/app/a: 1\n/app/b:\n')).toEqual(['yaml', ...wanted]);
  expect(await read('[{"path": "/app/a", "value": "1"}, {"path": "/app/b"}]')).toEqual(['json', ...wanted]);
  expect(await read('{"/app/a": 1, "/app/b": null}')).toEqual(['json', ...wanted]);
});

test('a zk_shell backup of a znode without a value is read', async () => {
  expect(await read('{"/a": {"content": null, "acls": []}, "/b": {"content": "MQ=="}}')).toEqual([
    'zk_shell',
    '/a null',
    '/b 1',
  ]);
});

test('an error names the line and the reason', async () => {
  expect(await faultOf('a:\n  b: 1\n\tc: 2\n')).toMatch(/error in line 3: it is indented with a tab/);
  expect(await faultOf('a:\u00a01\n')).toMatch('error in line 1: a no-break space');
  expect(await faultOf('a: 1\nb: [1\n')).toMatch(/error in line \d/);
  expect(await faultOf('a: 1\nb: 2\na: 3\n')).toMatch('error in line 3: the key "a" appears twice');
  expect(await faultOf('a: *x\n')).toMatch('error in line 1: *x has no anchor before it');
  expect(await faultOf('a=1\n\nb=\\\n  \\u12\n')).toMatch(/error in line 3: .*four hexadecimal digits/);
  expect(await faultOf('{"a": 1,\n "b" 2}')).toMatch('error in line 2: a colon is missing at character 6');
  expect(await faultOf('/app=a=1\n/app\n')).toMatch('error in line 2: a line of zkui must read');
  expect(await faultOf('- a\n- b\n', 'list.yml')).toMatch('a list needs entries with a path and a value');
  for (const text of ['<config/>', 'hello'])
    expect(await faultOf(text), text).toMatch(
      /backups by this console, CSV files .*“Store the file as it is”/,
    );
});

test('the file extension decides the format of ambiguous text', async () => {
  expect(await read('{a: {b: 1}}', 'application.yml')).toEqual(['yaml', '/a.b 1']);
  expect(await read('a: 1\nb: c: d\n', 'a.properties')).toEqual(['properties', '/a 1', '/b c: d']);
  expect(await read('name value\n', 'some.properties')).toEqual(['properties', '/name value']);
});

test.each([
  '/app\r\n/app/url::amRiYw==\r\n',
  '\ufeff/app::a=b=c\n/app/hosts::a,b\n',
  '/app::\n/app/rule::force: true\nenabled: false\n',
])('refuses the dump %j, and names its format', async (text) => {
  for (const name of ['dump', 'zk.txt', 'zk.properties'])
    expect(await faultOf(text, name)).toContain('/path::value');
});

test('two colons in a value or in one name do not make a dump', async () => {
  expect(await read('/a=host=::1\n/a::b=c=d\n')).toEqual(['zkui', '/a/host ::1', '/a::b/c d']);
});

test('refuses an exported table that ends within a value', async () => {
  const text = 'path,value,bytes,version,modified,note,root /x\n/x/c,cha';
  expect(await faultOf(text, 'x.csv')).toContain('ends within a row');
});
