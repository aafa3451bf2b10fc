import { expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import type * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import type * as searches from '@/app/api/clusters/[cluster]/searches/route';
import type { ChildColumn } from '@/components/node/children/columns';
import type { SeriesName, SpanName } from '@/lib/api/measures';
import type { BinaryForm } from '@/lib/data/values/decoded-value';
import type { metrics } from '@/lib/i18n/en/metrics';
import type { node } from '@/lib/i18n/en/node';
import { nodeFault } from '@/lib/launch/node-version.mjs';
import type * as http from '@/lib/services/http';
import { checkedFiles } from '../support/compiler';
import type * as host from '../support/console-host';
import { projectFiles } from '../support/project-files.ts';

// `npm run typecheck` fails if a marked line compiles. The functions around those lines are never called.

test('a handler gets only the parameters that its route declares', () => {
  const reply = z.string();
  const needs = { permission: 'read', where: 'somewhere', params: ['id'] } as const;
  expectTypeOf(({ clusterGet, rawClusterRoute, route, settingsRoute }: typeof http) => [
    clusterGet({ ...needs, reply }, (_, { params }) => params.id),
    // @ts-expect-error The name is misspelled.
    clusterGet({ ...needs, reply }, (_, { params }) => String(params.idd)),
    // @ts-expect-error The name is misspelled.
    rawClusterRoute(needs, (_, __, params) => new Response(params.idd)),
    // @ts-expect-error The name is misspelled.
    settingsRoute({ params: ['id'], reply }, ({ params }) => String(params.idd)),
    // @ts-expect-error The route declares no parameter.
    route({ auth: 'people', reply }, ({ params }) => String(params.id)),
  ]).toBeFunction();
});

test('callRoute has the types of the route that it calls', () => {
  const body = { path: '/', text: 'a', places: ['name'] } as const;
  expectTypeOf(async ({ callRoute }: typeof host, { GET }: typeof items, { POST }: typeof searches) => [
    callRoute(GET, 'GET', 'main', { params: { id: '1' }, query: { limit: 1 } }),
    // @ts-expect-error The parameter is misspelled.
    callRoute(GET, 'GET', 'main', { params: { idd: '1' } }),
    // @ts-expect-error The query has no such field.
    callRoute(GET, 'GET', 'main', { params: { id: '1' }, query: { limmit: 1 } }),
    // @ts-expect-error The body has no such field.
    callRoute(POST, 'POST', 'main', { body: { ...body, matchcase: true } }),
    (await callRoute(POST, 'POST', 'main', { body })).body.id,
    // @ts-expect-error The reply has no such field.
    (await callRoute(POST, 'POST', 'main', { body })).body.idd,
  ]).toBeFunction();
});

// At a call of `t`, a missing text is only reported as "Expected 2-3 arguments". These lines name it.
test('each column of Children, series and value format has an English text', () => {
  expectTypeOf((nodeTexts: typeof node, metricsTexts: typeof metrics) => [
    nodeTexts.children satisfies Record<ChildColumn, string>,
    nodeTexts.value.forms satisfies Record<BinaryForm, string>,
    metricsTexts.series satisfies Record<Exclude<SeriesName, `${SpanName}Median`>, string>,
  ]).toBeFunction();
});

test('the type checker covers the JavaScript source and the test runner', () => {
  // @ts-expect-error The JSDoc comment requires a string.
  expectTypeOf(() => nodeFault(20)).toBeFunction();
  const { files, checksJavaScript } = checkedFiles();
  expect(checksJavaScript).toBe(true);
  const scripts = projectFiles().filter((file) => /^(?!tests\/.*\/).*\.[cm]?js$/.test(file));
  expect(scripts).toContain('lib/launch/start.mjs');
  expect(scripts.filter((file) => !files.includes(file))).toEqual([]);
});
