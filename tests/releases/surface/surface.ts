import type { Schema } from '../../docs/settings-schema';
import { schemaBreaks, valueBreaks, type Direction } from './schema-breaks';

/** The public surface of a release, and the changes to it that need a reason. */

interface Message {
  readonly content?: Record<string, { readonly schema?: Schema }>;
}

interface Operation {
  readonly operationId: string;
  readonly tags: readonly string[];
  readonly security: readonly object[];
  readonly 'x-right'?: string;
  readonly parameters: readonly { name: string; in: string; required: boolean; schema: Schema }[];
  readonly requestBody?: Message;
  readonly responses: { readonly 200: Message };
}

export interface OpenApi {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: { readonly responses: { readonly failure: Message } };
}

export interface Surface {
  readonly openApi?: OpenApi;
  /** The schemas of configuration files and command lines. */
  readonly inputs?: Record<string, Schema>;
  /** Names and values that must stay. */
  readonly fixed?: Record<string, object>;
  /** The settings that a minimal configuration results in. Their names are internal, so only their values must stay. */
  readonly resolved?: Record<string, object>;
}

function contentBreaks(was: Message, now: Message, direction: Direction, at: string): string[] {
  return Object.entries(was.content ?? {}).flatMap(([type, { schema = {} }]) => {
    const successor = now.content?.[type];
    return successor
      ? schemaBreaks(schema, successor.schema ?? {}, direction, at)
      : `${at} is no longer ${type}`;
  });
}

function queryOf({ parameters }: Operation): Schema {
  const query = parameters.filter((one) => one.in === 'query');
  return {
    properties: Object.fromEntries(query.map(({ name, schema }) => [name, schema])),
    required: query.filter(({ required }) => required).map(({ name }) => name),
  };
}

function operationBreaks(was: Operation, now: Operation | undefined, at: string): string[] {
  if (now === undefined) return [`${at} was removed`];
  const fixed = ['operationId', 'tags', 'security', 'x-right'] as const;
  return [
    ...fixed.flatMap((key) => valueBreaks(was[key], now[key], `${at} ${key}`)),
    ...schemaBreaks(queryOf(was), queryOf(now), 'input', `${at} query`),
    ...(now.requestBody && !was.requestBody ? [`${at} body became required`] : []),
    ...contentBreaks(was.requestBody ?? {}, now.requestBody ?? {}, 'input', `${at} body`),
    ...contentBreaks(was.responses[200], now.responses[200], 'output', `${at} reply`),
  ];
}

function apiBreaks(was: OpenApi, now: OpenApi): string[] {
  const routes = Object.entries(was.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) =>
      operationBreaks(operation, now.paths[path]?.[method], `${method.toUpperCase()} ${path}`),
    ),
  );
  const before = was.components.responses.failure;
  const after = now.components.responses.failure;
  return [...routes, ...contentBreaks(before, after, 'output', 'failure')];
}

/** Lists all that was removed, narrowed or given another default. */
export function surfaceBreaks(was: Surface, now: Surface): string[] {
  return [
    ...(was.openApi ? apiBreaks(was.openApi, now.openApi!) : []),
    ...Object.entries(was.inputs ?? {}).flatMap(([name, schema]) =>
      now.inputs?.[name] ? schemaBreaks(schema, now.inputs[name], 'input', name) : `${name} was removed`,
    ),
    ...valueBreaks(was.fixed, now.fixed, '').map((text) => text.trimStart()),
    ...valueBreaks(was.resolved, now.resolved, 'default of', true),
  ];
}
