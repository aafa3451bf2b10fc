import { expect, test } from 'vitest';
import { parseConfigFile } from '@/lib/config/file';
import { configFile } from '@/lib/config/file-schema';
import { withoutQuotes } from '@/lib/config/quoted-values';
import { alternatives, settingsOf, settingsSchema } from '../../docs/settings-schema';

const parse = (text: string) => parseConfigFile('z.yaml', text);
const inCluster = (fields: string): string => `clusters: [{ id: a, connect: zk1, ${fields} }]`;

function outcome(text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    return (error as Error).message;
  }
}

test('every setting that takes a number or a boolean takes it in quotes, unless it also takes that text', () => {
  const nested = (path: string, value: unknown): unknown =>
    path
      .split('.')
      .reduceRight(
        (inner, key) => (key.endsWith('[]') ? { [key.slice(0, -2)]: [inner] } : { [key]: inner }),
        value,
      );
  const scalars = settingsOf(settingsSchema()).flatMap(({ path, schema }) =>
    alternatives(schema).flatMap(({ type, const: only = true }) => {
      const types: unknown[] = [type].flat();
      if (types.includes('integer') || types.includes('number')) return { path, value: 14 as unknown };
      return types.includes('boolean') ? { path, value: only } : [];
    }),
  );
  const staysText = scalars.filter(({ path, value }) => {
    const read = withoutQuotes(nested(path, String(value)), [configFile]);
    return JSON.stringify(read) !== JSON.stringify(nested(path, value));
  });
  expect(scalars.length).toBeGreaterThan(40);
  expect([...new Set(staysText.map(({ path }) => path.replace('clusters[].', '')))].sort()).toEqual([
    'checks[].expect.children',
    'checks[].expect.value',
    'checks[].expect.value.is',
    'checks[].expect.value.isNot',
    'history.kerberos.ticketCache',
    'kerberos.ticketCache',
    'ssh.agent',
    'ssh.config',
  ]);
});

test.each(['14', '14.0', '0', '-1', '1.5', '3651', '999999999999999'])(
  '"%s" has the same result or error as without quotes',
  (days) => {
    expect(outcome(inCluster(`history: { days: "${days}" }`))).toEqual(
      outcome(inCluster(`history: { days: ${days} }`)),
    );
  },
);

test.each(['14 days', '', ' 14', '1e3', '0x10', '010', '1,000', '1.000', '１４', 'true', '9007199254740993'])(
  '"%s" is not a number',
  (text) => expect(outcome(`port: "${text}"`)).toBe(`z.yaml: port: must be a number (it is "${text}")`),
);

test('only the spellings of YAML are booleans', () => {
  expect(parse('{ mcp: "True", reverseDns: "false", manage: "FALSE" }')).toMatchObject({
    mcp: true,
    reverseDns: false,
    manage: false,
  });
  for (const text of ['yes', '1', ''])
    expect(outcome(`mcp: "${text}"`)).toBe(`z.yaml: mcp: must be true or false (it is "${text}")`);
});

test('text stays text, also where it shares an anchor with a number', () => {
  const checks = 'checks: [{ name: "1", path: /a, expect: { value: "9007199254740993" } }]';
  const text = `clusters:
  - { id: "007", connect: zk1, label: "true", labels: &shared { days: "14" }, history: *shared, ${checks} }`;
  expect(parse(text).clusters[0]).toMatchObject({
    id: '007',
    label: 'true',
    labels: { days: '14' },
    history: { days: 14 },
    checks: [{ name: '1', expect: { value: { is: '9007199254740993' } } }],
  });
});
