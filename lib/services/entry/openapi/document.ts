import { z } from 'zod';
import { errorStatus } from '@/lib/api/errors';
import type { Locale } from '@/lib/i18n/locale';
import type { RouteSpec } from '@/lib/services/http';
import { exampleOf, type JsonSchema } from './example';
import { summariesIn, type RouteSummary } from './summaries';

/** Generates the OpenAPI 3.1 document from the schemas that validate requests and responses. */

export interface DescribedRoute {
  /** The route's folder path, such as `clusters/[cluster]/node`. */
  readonly path: string;
  readonly method: string;
  readonly spec: RouteSpec;
}

export interface OpenApiContext {
  readonly version: string;
  /** The public URL, or the base path if that is unknown. */
  readonly url: string;
  readonly needsLogin: boolean;
  readonly cluster: string | undefined;
  /** The language of the summaries. The default is English. */
  readonly locale?: Locale;
}

const errorBody = {
  type: 'object',
  required: ['error'],
  properties: {
    error: {
      type: 'object',
      required: ['code', 'message', 'details'],
      properties: {
        code: { type: 'string', enum: Object.keys(errorStatus) },
        message: {
          type: 'string',
          description: 'Describes the error, including the limit and the value if they apply.',
        },
        details: { type: 'object' },
      },
    },
  },
};

/** Converting all schemas blocks the event loop, so each is converted once. */
const converted = { input: new WeakMap<object, JsonSchema>(), output: new WeakMap<object, JsonSchema>() };

function schemaOf(schema: z.ZodType, io: 'input' | 'output'): JsonSchema {
  const known = converted[io].get(schema);
  if (known !== undefined) return known;
  const { $schema: _, ...rest } = z.toJSONSchema(schema, { io, unrepresentable: 'any' }) as JsonSchema & {
    $schema?: string;
  };
  converted[io].set(schema, rest);
  return rest;
}

function queryOf(query: z.ZodType | undefined): object[] {
  if (query === undefined) return [];
  const { properties = {}, required = [] } = schemaOf(query, 'input');
  return Object.entries(properties).map(([name, schema]) => ({
    name,
    in: 'query',
    required: required.includes(name),
    schema,
    ...(required.includes(name) && { example: name === 'path' ? '/' : exampleOf(schema, name) }),
  }));
}

const placeholders = (path: string): string[] => [...path.matchAll(/\[(\w+)\]/g)].map(([, name]) => name!);

/** Returns an id such as `getClustersNode`, which generated clients use as a function name. */
function idOf({ method, path }: DescribedRoute): string {
  const words = path.split(/[^A-Za-z]+/).filter((word) => word !== '');
  const name = words.map((word) => word[0]!.toUpperCase() + word.slice(1)).join('');
  return method.toLowerCase() + name;
}

function answerOf({ reply, type = 'text/plain' }: RouteSpec): object {
  const content =
    reply === null ? { [type]: {} } : { 'application/json': { schema: schemaOf(reply, 'output') } };
  return { description: 'Done.', content };
}

function permissionOf({ permission }: RouteSpec): string | undefined {
  return typeof permission === 'string' ? permission : undefined;
}

function operationOf(
  route: DescribedRoute,
  about: RouteSummary | undefined,
  context: OpenApiContext,
): object {
  const { path, spec } = route;
  const permission = permissionOf(spec);
  const needsAuth = spec.auth === 'people' && context.needsLogin;
  const body = spec.body === undefined ? undefined : schemaOf(spec.body, 'input');
  const refused = (description: string) => ({ description, $ref: '#/components/responses/failure' });
  return {
    operationId: idOf(route),
    summary: about?.summary,
    'x-topic': about?.topic,
    // Generated clients name their classes after the tags, so these stay apart from the topics.
    tags: [path.startsWith('clusters/[cluster]/') ? (path.split('/')[2] ?? 'clusters') : 'console'],
    ...(permission !== undefined && {
      description: `Requires the \`${permission}\` permission.`,
      'x-right': permission,
    }),
    security: needsAuth ? [{ token: [] }] : [],
    parameters: [
      ...placeholders(path).map((name) => ({
        name,
        in: 'path',
        required: true,
        schema: { type: 'string' },
        ...(name === 'cluster' && context.cluster !== undefined && { example: context.cluster }),
      })),
      ...queryOf(spec.query),
    ],
    ...(body !== undefined && {
      requestBody: {
        required: true,
        content: { 'application/json': { schema: body, example: exampleOf(body) } },
      },
    }),
    responses: {
      200: answerOf(spec),
      ...(needsAuth && { 401: refused('The caller is not logged in, or the token has expired.') }),
      default: refused('The request failed completely or in part.'),
    },
  };
}

export function openApiOf(routes: readonly DescribedRoute[], context: OpenApiContext): object {
  const paths: Record<string, Record<string, object>> = {};
  const summaries = summariesIn(context.locale ?? 'en');
  const summaryOf = ({ method, path }: DescribedRoute) => summaries.get(`${method} ${path}`);
  const orderOf = (route: DescribedRoute) => summaryOf(route)?.order ?? summaries.size;
  for (const route of routes.toSorted((left, right) => orderOf(left) - orderOf(right))) {
    const path = `/api/${route.path.replace(/\[(\w+)\]/g, '{$1}')}`;
    paths[path] ??= {};
    paths[path][route.method.toLowerCase()] = operationOf(route, summaryOf(route), context);
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Zoodeck',
      version: context.version,
      description: 'Times are epoch milliseconds, ids are hex text (0x…), and values of znodes are base64.',
    },
    servers: [{ url: context.url === '' ? '/' : context.url }],
    paths,
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
      responses: {
        failure: {
          description: 'The request failed.',
          content: { 'application/json': { schema: errorBody } },
        },
      },
    },
  };
}
