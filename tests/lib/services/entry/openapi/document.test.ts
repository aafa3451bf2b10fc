import { Validator } from '@seriousme/openapi-schema-validator';
import { expect, test } from 'vitest';
import { openApiOf, type DescribedRoute } from '@/lib/services/entry/openapi/document';
import { exampleOf, type JsonSchema } from '@/lib/services/entry/openapi/example';
import { summariesIn } from '@/lib/services/entry/openapi/summaries';
import { apiDocs } from '@/lib/i18n/en/api-docs';
import { z } from 'zod';
import { routes } from '../../../../support/routes';

const described: DescribedRoute[] = routes.map(({ id, method, handler }) => ({
  path: id.slice(method.length + 1),
  method,
  spec: handler.spec,
}));
const around = {
  version: '1.0.0',
  url: 'https://zk.example.org/console',
  needsLogin: true,
  cluster: 'orders',
};

test('every route is in the document, which is valid OpenAPI 3.1', async () => {
  const document = openApiOf(described, around) as { paths: Record<string, Record<string, object>> };
  const found = Object.entries(document.paths).flatMap(([path, operations]) =>
    Object.keys(operations).map((method) => `${method.toUpperCase()} ${path}`),
  );
  const onDisk = described.map(({ method, path }) => `${method} /api/${path.replace(/\[(\w+)\]/g, '{$1}')}`);
  expect(found.sort()).toEqual(onDisk.sort());
  const { valid, errors } = await new Validator().validate(
    JSON.parse(JSON.stringify(document)) as Record<string, unknown>,
  );
  expect(errors ?? []).toEqual([]);
  expect(valid).toBe(true);
});

test('every route has a summary, and every summary has a route', () => {
  const onDisk = described.map(({ method, path }) => `${method} ${path}`);
  expect([...summariesIn('en').keys()].sort()).toEqual(onDisk.sort());
});

test('routes are grouped by topic, znodes first, and described in Chinese on request', () => {
  const { paths } = openApiOf(described, { ...around, locale: 'zh-CN' }) as {
    paths: Record<string, Record<string, { summary: string; 'x-topic': string }>>;
  };
  const operations = Object.values(paths).flatMap((path) => Object.values(path));
  const topics = operations.map((one) => one['x-topic']).filter((topic, at, all) => topic !== all[at - 1]);
  expect(topics[0]).toBe('znodes');
  expect(topics).toEqual(Object.keys(apiDocs.topics));
  expect(operations.filter(({ summary }) => !/\p{Script=Han}/u.test(summary))).toEqual([]);
});

test('operation IDs are unique', () => {
  const { paths } = openApiOf(described, around) as {
    paths: Record<string, Record<string, { operationId: string }>>;
  };
  const ids = Object.values(paths).flatMap((path) =>
    Object.values(path).map(({ operationId }) => operationId),
  );
  expect(new Set(ids).size).toBe(ids.length);
});

test.each(
  described
    .filter(({ spec }) => spec.body !== undefined)
    .map((route) => [`${route.method} ${route.path}`, route] as const),
)('the example body of %s passes its schema', (_, { spec }) => {
  const schema = z.toJSONSchema(spec.body!, { io: 'input', unrepresentable: 'any' }) as JsonSchema;
  const result = spec.body!.safeParse(exampleOf(schema));
  expect(result.error?.issues ?? []).toEqual([]);
});
