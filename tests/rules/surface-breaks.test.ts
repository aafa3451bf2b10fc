import { expect, test } from 'vitest';
import { z } from 'zod';
import { schemaBreaks, type Direction } from '../releases/surface/schema-breaks';
import { storedSurface } from '../releases/surface/store';
import { surfaceBreaks } from '../releases/surface/surface';

/** Plants changes in the last release's surface, and in small schemas. */

const released = storedSurface('programs');

/** Returns a copy with another value at this path. Undefined removes it. */
function planted<Value extends object>(
  within: Value,
  [key, ...rest]: readonly string[],
  value: unknown,
): Value {
  const copy = (Array.isArray(within) ? [...within] : { ...within }) as Record<string, unknown>;
  copy[key!] = rest.length === 0 ? value : planted(copy[key!] as object, rest, value);
  if (copy[key!] === undefined) delete copy[key!];
  return copy as Value;
}

const breaksAfter = (path: string, value: unknown): string[] =>
  surfaceBreaks(released, planted(released, path.split('>'), value));

const json = 'content>application/json>schema';
const route = 'openApi>paths>/api/clusters/{cluster}/metrics>get';
const reply = `${route}>responses>200>${json}>properties`;
const body = `openApi>paths>/api/clusters/{cluster}/jobs/{id}>post>requestBody>${json}>properties`;
const settings = 'inputs>zoodeck.yaml>properties';
const check = 'inputs>zkData check-backup';

test.each<[string, string, unknown]>([
  ['GET /api/clusters/{cluster}/metrics was removed', route, undefined],
  ['x-right changed', `${route}>x-right`, 'edit'],
  ['query.range became required', `${route}>parameters>1>required`, true],
  ['query.range default changed from "15m" to "1h"', `${route}>parameters>1>schema>default`, '1h'],
  ['reply.stepMs was removed', `${reply}>stepMs`, undefined],
  ['series[] can no longer be', `${reply}>members>items>properties>series>propertyNames>enum>0`, 'renamed'],
  ['body.confirm maxLength changed from 100000 to 10', `${body}>confirm>maxLength`, 10],
  [
    'failure.error.code can no longer be',
    `openApi>components>responses>failure>${json}>properties>error>properties>code>enum>0`,
    'RENAMED',
  ],
  ['zoodeck.yaml.port was removed', `${settings}>port`, undefined],
  ['zoodeck.yaml.port minimum changed', `${settings}>port>minimum`, 1024],
  ['zoodeck.yaml.archive.keep default changed', `${settings}>archive>properties>keep>default`, 2],
  ['default of cluster history days changed from 30 to 7', 'resolved>cluster>history>days', 7],
  ['variable ZOODECK_PORT was removed', 'fixed>variable>ZOODECK_PORT', undefined],
  ['zoo.cfg tickTime was removed', 'fixed>zoo.cfg>tickTime', undefined],
  ['zkData check-backup was removed', check, undefined],
  ['--max-age-hours was removed', `${check}>properties>--max-age-hours`, undefined],
  ['--max-age-hours became required', `${check}>required>1`, '--max-age-hours'],
  ['--wait default changed', 'inputs>zk-rolling>properties>--wait>default', '60'],
  ['zoodeck_archive_failing was removed', 'fixed>console metric>zoodeck_archive_failing', undefined],
  ['znode_count changed from "gauge" to "counter"', 'fixed>server metric>znode_count', 'counter'],
  ['chart value ensemble replicas changed from 3 to 5', 'fixed>chart value>ensemble>replicas', 5],
  ['values.yaml.fullname pattern changed', 'inputs>values.yaml>definitions>fullname>pattern', '^a$'],
])('reports: %s', (message, path, value) => {
  expect(breaksAfter(path, value)).toEqual([expect.stringContaining(message)]);
});

test.each([
  'openApi>paths',
  reply,
  body,
  settings,
  'inputs',
  `${check}>properties`,
  'fixed>console metric',
  'fixed>chart value>console',
  'resolved>cluster',
])('accepts an addition to %s', (path) => {
  expect(breaksAfter(`${path}>added`, { type: 'string' })).toEqual([]);
});

const text = z.string();
const kind = (name: string, more = {}) => z.object({ kind: z.literal(name), ...more });
const kinds = z.union([kind('a', { text }), kind('b', { text })]);

test.each<[string, z.ZodType, z.ZodType, Direction[]]>([
  ['a new value', z.literal('a'), z.enum(['b', 'a']), []],
  ['a new kind', kinds, z.union([kind('c'), kinds]), []],
  ['a higher limit', text.max(1), text.max(2), []],
  [
    'a default with more keys',
    z.looseObject({}).default({ a: 1 }),
    z.looseObject({}).default({ a: 1, b: 2 }),
    [],
  ],
  ['a new limit', z.array(text), z.array(text.max(2)), ['input']],
  ['a new required field', z.object({}), z.object({ text }), ['input']],
  ['refusing unknown fields', z.object({}), z.strictObject({}), ['input']],
  ['no more fractions', z.number(), z.int(), ['input']],
  ['no more null', text.nullable(), text, ['input']],
  ['a new null', text, text.nullable(), ['output']],
  ['an optional field', z.object({ text }), z.object({ text: text.optional() }), ['output']],
  ['another type', z.number(), text, ['input', 'output']],
  ['a lost value', z.enum(['a', 'b']), z.enum(['a']), ['input', 'output']],
  ['a lost kind', kinds, kind('a', { text }), ['input', 'output']],
  ['a lost field of one kind', kinds, z.union([kind('a', { text }), kind('b')]), ['input', 'output']],
])('judges %s', (_, was, now, broken) => {
  const breaks = (io: Direction) =>
    schemaBreaks(z.toJSONSchema(was, { io }), z.toJSONSchema(now, { io }), io, '');
  expect((['input', 'output'] as const).filter((io) => breaks(io).length > 0)).toEqual(broken);
});
