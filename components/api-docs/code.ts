import type { OpenApiOperation, OpenApiSchema } from '@/lib/api/description';

/** Pure functions that format example requests and readable types for the API page. */

export interface Call {
  readonly method: string;
  /** `/api/clusters/{cluster}/node` */
  readonly path: string;
  readonly operation: OpenApiOperation;
}

export interface ExampleTarget {
  /** The part of the URL before `/api`. */
  readonly origin: string;
  readonly cluster: string | undefined;
}

/** A placeholder for an ID that comes from an earlier response. */
const unknownId = 'ID';

function urlOf({ path, operation }: Call, { origin, cluster }: ExampleTarget): string {
  const inPath = path.replace(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent(name === 'cluster' ? (cluster ?? unknownId) : unknownId),
  );
  const query = new URLSearchParams();
  for (const { in: where, name, required, example } of operation.parameters)
    if (where === 'query' && required) query.append(name, String(example ?? ''));
  return `${origin}${inPath}${query.size === 0 ? '' : `?${query.toString()}`}`;
}

const bodyOf = ({ operation }: Call): unknown => operation.requestBody?.content['application/json']?.example;
const needsToken = ({ operation }: Call): boolean => operation.security.length > 0;
const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

export function curlOf(call: Call, target: ExampleTarget): string {
  const body = bodyOf(call);
  return [
    'curl',
    ...(call.method === 'GET' ? [] : [`-X ${call.method}`]),
    ...(needsToken(call) ? ['-H "Authorization: Bearer $ZOODECK_TOKEN"'] : []),
    ...(body === undefined ? [] : [`-H 'Content-Type: application/json' -d ${quoted(JSON.stringify(body))}`]),
    quoted(urlOf(call, target)),
  ].join(' ');
}

export function typescriptOf(call: Call, target: ExampleTarget): string {
  const body = bodyOf(call);
  const headers = [
    ...(needsToken(call) ? ['authorization: `Bearer ${process.env.ZOODECK_TOKEN}`'] : []),
    ...(body === undefined ? [] : [`'content-type': 'application/json'`]),
  ];
  const options = [
    ...(call.method === 'GET' ? [] : [`  method: '${call.method}',`]),
    ...(headers.length === 0 ? [] : [`  headers: { ${headers.join(', ')} },`]),
    ...(body === undefined ? [] : [`  body: JSON.stringify(${JSON.stringify(body)}),`]),
  ];
  const url = JSON.stringify(urlOf(call, target));
  const request = options.length === 0 ? url : `${url}, {\n${options.join('\n')}\n}`;
  const isJson = call.operation.responses[200].content['application/json'] !== undefined;
  return `const response = await fetch(${request});\nconsole.log(await response.${isJson ? 'json' : 'text'}());`;
}

/** Returns a field's description as a trailing comment. That of a nullable field or a list is one level down. */
export function commentOf({ description, anyOf, items }: OpenApiSchema): string {
  const text = description ?? anyOf?.[0]?.description ?? items?.description;
  return text === undefined ? '' : ` // ${text}`;
}

/** Formats a JSON schema as a TypeScript type. */
export function typeOf(schema: OpenApiSchema, indent = ''): string {
  if (schema.const !== undefined) return JSON.stringify(schema.const);
  if (schema.enum !== undefined) return schema.enum.map((value) => JSON.stringify(value)).join(' | ');
  const options = schema.anyOf ?? schema.oneOf;
  if (options !== undefined) return options.map((option) => typeOf(option, indent)).join(' | ');
  const [type] = [schema.type].flat();
  if (type === 'array') {
    const item = typeOf(schema.items ?? {}, indent);
    return item.includes(' | ') && !item.startsWith('{') ? `(${item})[]` : `${item}[]`;
  }
  if (type !== 'object') return type === 'integer' ? 'number' : (type ?? 'unknown');
  const { properties = {}, required = [], additionalProperties } = schema;
  const inner = `${indent}  `;
  const lines = Object.entries(properties).map(
    ([name, property]) =>
      `${inner}${name}${required.includes(name) ? '' : '?'}: ${typeOf(property, inner)};${commentOf(property)}`,
  );
  if (lines.length > 0) return `{\n${lines.join('\n')}\n${indent}}`;
  const value = typeof additionalProperties === 'object' ? typeOf(additionalProperties, indent) : 'unknown';
  return `Record<string, ${value}>`;
}
