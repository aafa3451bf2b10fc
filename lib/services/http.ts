import 'server-only';
import type { z } from 'zod';
import {
  ApiError,
  type ApiErrorBody,
  type ApiErrorCode,
  errorStatus,
  isApiError,
  shortened,
} from '@/lib/api/errors';
import { lengthsFirst } from '@/lib/api/lengths-first';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Right } from '@/lib/access/rights';
import { actorOf, asActor, strangerOf, type Actor } from '@/lib/services/core/access/actor';
import {
  type Act,
  currentReach,
  requireAllowed,
  requireRight,
  type Where,
} from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { type Asked, asAsked, currentAsked, newAsked, pathsIn } from '@/lib/services/core/audit/asked';
import { noteDownload, noteEnd, noteRefusal } from '@/lib/services/core/audit/requests';
import { findCluster } from '@/lib/services/core/clusters/find';
import { asPurpose, purposeOf } from '@/lib/services/core/meter/meter';
import { clusterChanged } from '@/lib/services/core/probes/changed';
import { readBody, releaseBody } from '@/lib/services/core/http/request-body';

/**
 * The one wrapper of every JSON route: what comes in and what goes out passes a schema, requests are refused from
 * other origins and mutations on read-only clusters, failures become the one error body, and the unexpected is logged and hidden.
 */

/** A refusal lists this many errors of a request, and counts the rest. */
const listedFaultsMax = 10;

export interface RouteInput<Query, Body> {
  readonly query: Query;
  readonly body: Body;
  readonly params: Readonly<Record<string, string>>;
  readonly request: Request;
  /** Of the answer; the handler may add to them. */
  readonly headers: Headers;
}

/** Who may ask: whoever is logged in, if people have to be, or everybody. A route of a cluster asks for a right too. */
export type Door = 'people' | 'everybody';

export interface RouteOptions<Query extends z.ZodType, Body extends z.ZodType, Reply extends z.ZodType> {
  readonly query?: Query;
  readonly body?: Body;
  readonly reply: Reply;
  /** True where the handler gives many browsers the same object, never changed: it is checked and written out once. */
  readonly isShared?: boolean;
}

/** What a route takes and answers, as `/api/openapi.json` describes it. */
export interface RouteSpec {
  readonly door: Door;
  readonly query?: z.ZodType;
  readonly body?: z.ZodType;
  /** Null where the answer is no JSON. */
  readonly reply: z.ZodType | null;
  /** The type of an answer that is no JSON. */
  readonly type?: string;
  /** Of a route of a cluster; a function where it depends on the request. */
  readonly right?: DescribedRight;
}
type DescribedRight = Right | ((input: never) => Right);

type Context = { params: Promise<Record<string, string>> };
export type RouteHandler = ((request: Request, context: Context) => Promise<Response>) & {
  readonly spec: RouteSpec;
};
type Parsed<Schema> = Schema extends z.ZodType ? z.output<Schema> : undefined;

function errorResponse(code: ApiErrorCode, message: string, details: Readonly<Record<string, unknown>>) {
  const body: ApiErrorBody = { error: { code, message, details } };
  return Response.json(body, { status: errorStatus[code], headers: { 'cache-control': 'no-store' } });
}

/** Turns anything thrown into the one error body; what is not an `ApiError` is logged and not shown. */
export function toErrorResponse(error: unknown, request: Request): Response {
  if (error instanceof ApiError) return errorResponse(error.code, error.message, error.details);
  // Errors cross between copies of this module in one process (route bundles), where instanceof does not reach.
  const foreign = error as Partial<ApiError> | null;
  if (foreign?.name === 'ApiError' && foreign.code !== undefined && foreign.code in errorStatus) {
    return errorResponse(foreign.code, foreign.message ?? '', foreign.details ?? {});
  }
  const built = process.env.ZOODECK_BUILT_BASE_PATH ?? '';
  const pathname = new URL(request.url).pathname.slice(built.length);
  consoleHost().log.error(
    { event: 'requestFailed', method: request.method, pathname, err: error },
    'request failed',
  );
  return errorResponse('INTERNAL', 'The console failed on this request; its log says why.', {});
}

/**
 * A request must come from the console's own pages: another site's could not read the answer, and still would change
 * things or make the console work. Browsers send Sec-Fetch-Site and Origin and scripts of other sites can forge neither;
 * tools outside a browser send neither and are let through.
 */
export function requireSameOrigin(request: Request): void {
  const site = request.headers.get('sec-fetch-site');
  const origin = request.headers.get('origin');
  const host = request.headers.get('host');
  const foreignSite = site !== null && site !== 'same-origin' && site !== 'none';
  const foreignOrigin = origin !== null && (!URL.canParse(origin) || new URL(origin).host !== host);
  if (foreignSite || foreignOrigin) {
    throw new ApiError(
      'BAD_ORIGIN',
      `Requests are refused from other origins (${(origin ?? site ?? '').slice(0, 200)}).`,
    );
  }
}

function validated<Schema extends z.ZodType>(schema: Schema, input: unknown, what: string) {
  try {
    return lengthsFirst(schema).safeParse(input);
  } catch (cause) {
    // A pattern overflows the stack on a long text that has no maximum length.
    if (!(cause instanceof RangeError)) throw cause;
    throw new ApiError('BAD_REQUEST', `The ${what} is not valid: a text is too long.`, {}, { cause });
  }
}

export function parsed<Schema extends z.ZodType>(
  schema: Schema,
  input: unknown,
  what: string,
): z.output<Schema> {
  const result = validated(schema, input, what);
  if (result.success) return result.data;
  const { issues } = result.error;
  const faults = issues.slice(0, listedFaultsMax).map(({ path, message }) => {
    return shortened(path.length === 0 ? message : `${path.join('.')}: ${message}`, 400);
  });
  const more = issues.length > faults.length ? `; and ${issues.length - faults.length} more` : '';
  throw new ApiError('BAD_REQUEST', `The ${what} is not valid: ${faults.join('; ')}${more}.`, { faults });
}

const written = new WeakMap<object, string>();

/** The newest zxid that a member had would tell somebody who sees a part of the tree when others write. */
function withoutZxid(key: string, value: unknown): unknown {
  return key === 'provenance' && typeof value === 'object' && value !== null
    ? { ...value, zxid: '0x0' }
    : value;
}

function seesZxids(): boolean {
  const { cluster } = currentAsked();
  return cluster === null || currentReach(cluster).hasAll('read');
}

function textOf(schema: z.ZodType, reply: unknown, isShared: boolean): string {
  if (!isShared || typeof reply !== 'object' || reply === null)
    return JSON.stringify(schema.parse(reply), seesZxids() ? undefined : withoutZxid);
  const text = written.get(reply) ?? JSON.stringify(schema.parse(reply));
  written.set(reply, text);
  return text;
}

function requireLogin({ person }: Actor): void {
  if (person !== null || !needsLogin()) return;
  throw new ApiError('LOGIN_REQUIRED', 'Log in first, or send a token: Authorization: Bearer …');
}

/** What is open to everybody is open to somebody with an old token too. */
function actorAt(door: Door, request: Request): Actor {
  try {
    return actorOf(request);
  } catch (error) {
    if (door === 'everybody' && isApiError(error, 'LOGIN_REQUIRED')) return strangerOf(request);
    throw error;
  }
}

/** Checks where a request comes from, and notes who asks: whatever works for it learns that from `currentActor`. */
async function answered(request: Request, door: Door, work: () => Promise<Response>): Promise<Response> {
  const asked = newAsked();
  let actor: Actor | null = null;
  try {
    requireSameOrigin(request);
    actor = actorAt(door, request);
    if (door === 'people') requireLogin(actor);
    return await asActor(actor, () => asAsked(asked, work));
  } catch (error) {
    noteRefusal(asked, error, actor ?? strangerOf(request));
    return toErrorResponse(error, request);
  } finally {
    releaseBody(request);
  }
}

/** Wraps a handler that concerns no single cluster. */
export function route<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
>(
  options: RouteOptions<Query, Body, Reply> & { readonly door: Door; readonly right?: DescribedRight },
  handle: (input: RouteInput<Parsed<Query>, Parsed<Body>>) => Promise<z.input<Reply>> | z.input<Reply>,
): RouteHandler {
  const handler = (request: Request, context: Context): Promise<Response> =>
    answered(request, options.door, async () => {
      const params = await context.params;
      const search = Object.fromEntries(new URL(request.url).searchParams);
      const query = options.query && parsed(options.query, search, 'query');
      const body = options.body && parsed(options.body, await readBody(request), 'body');
      const headers = new Headers({ 'content-type': 'application/json', 'cache-control': 'no-store' });
      const input = { query, body, params, request, headers } as RouteInput<Parsed<Query>, Parsed<Body>>;
      const text = textOf(options.reply, await handle(input), options.isShared === true);
      return new Response(text, { headers });
    });
  return Object.assign(handler, { spec: options });
}

type ClusterHandler<Query, Body, Reply extends z.ZodType> = (
  cluster: ClusterSettings,
  input: RouteInput<Parsed<Query>, Parsed<Body>>,
) => Promise<z.input<Reply>> | z.input<Reply>;

/** What a route of a cluster needs, and where. */
export interface Needs<Input> {
  readonly right: Right | ((input: Input) => Right);
  readonly where: Where | ((input: Input) => Where);
}

/** The audit names the cluster also where whoever asks does not learn that there is one. */
function clusterOf({ cluster = '' }: Readonly<Record<string, string>>): ClusterSettings {
  currentAsked().cluster = cluster;
  return findCluster(cluster);
}

/** Decides, and tells the audit what was asked for: `paths` are those that the request names. */
function requireNeeds<Input>(
  cluster: ClusterSettings,
  needs: Needs<Input>,
  input: Input,
  paths: readonly string[],
): void {
  const right = typeof needs.right === 'function' ? needs.right(input) : needs.right;
  const where = typeof needs.where === 'function' ? needs.where(input) : needs.where;
  Object.assign(currentAsked(), { act: right, cluster: cluster.id, paths } satisfies Partial<Asked>);
  requireRight(cluster, right, where);
}

/** Wraps a GET of `/api/clusters/[cluster]/…`, which only reads. */
export function clusterGet<Reply extends z.ZodType, Query extends z.ZodType = z.ZodUndefined>(
  options: Omit<RouteOptions<Query, z.ZodUndefined, Reply>, 'body'> &
    Needs<RouteInput<Parsed<Query>, undefined>>,
  handle: ClusterHandler<Query, z.ZodUndefined, Reply>,
): RouteHandler {
  return clusterRoute<Reply, Query>({ ...options, act: 'read' }, handle);
}

/** Wraps any other method there, which says what it does. The cluster is found, and the act allowed. */
export function clusterRoute<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
>(
  options: RouteOptions<Query, Body, Reply> &
    Needs<RouteInput<Parsed<Query>, Parsed<Body>>> & {
      /** For some only the body tells. */
      readonly act: Act | ((body: Parsed<Body>) => Act);
    },
  handle: ClusterHandler<Query, Body, Reply>,
): RouteHandler {
  return route<Reply, Query, Body>({ ...options, door: 'people' }, async (input) => {
    const cluster = clusterOf(input.params);
    const asked = currentAsked();
    requireNeeds(cluster, options, input, pathsIn(input.query, input.body));
    const act = typeof options.act === 'function' ? options.act(input.body) : options.act;
    requireAllowed(cluster, act);
    const mutates = act === 'prepare' || act === 'change';
    const purpose = purposeOf(new URL(input.request.url).pathname, mutates);
    try {
      const reply = await asPurpose(cluster.id, purpose, async () => handle(cluster, input));
      noteEnd(asked, act, input.request, null);
      return reply;
    } catch (error) {
      noteEnd(asked, act, input.request, error);
      throw error;
    } finally {
      // Also after a failure: a write whose answer was lost, or half of several, may have happened.
      if (mutates) clusterChanged(cluster);
    }
  });
}

/** For the description of the API alone: the handler checks its own input. */
type Described = Pick<RouteSpec, 'query' | 'body' | 'type'>;

/** Wraps a handler whose answer is no JSON: a stream, or a file. It only reads. */
export function rawRoute(
  door: Door,
  handle: (request: Request, params: Readonly<Record<string, string>>) => Promise<Response> | Response,
  described: Described & Pick<RouteSpec, 'right'> = {},
): RouteHandler {
  const handler = (request: Request, context: Context): Promise<Response> =>
    answered(request, door, async () => {
      const response = await handle(request, await context.params);
      noteDownload(currentAsked(), response);
      return response;
    });
  return Object.assign(handler, { spec: { door, reply: null, ...described } });
}

/**
 * Wraps a GET to which another site may send the browser, such as a provider of logins. Such a visit proves nothing about what the
 * person wants, so the handler must check where it began. Scripts and images of other sites are refused as anywhere.
 */
export function visitRoute(handle: (request: Request) => Promise<Response> | Response): RouteHandler {
  const handler = async (request: Request): Promise<Response> => {
    try {
      if (request.headers.get('sec-fetch-mode') !== 'navigate') requireSameOrigin(request);
      return await handle(request);
    } catch (error) {
      return toErrorResponse(error, request);
    }
  };
  return Object.assign(handler, { spec: { door: 'everybody', reply: null, type: 'text/html' } as const });
}

/** The same for one of `/api/clusters/[cluster]/…`. */
export function rawClusterRoute(
  needs: Needs<Request> & Described,
  handle: (
    cluster: ClusterSettings,
    request: Request,
    params: Readonly<Record<string, string>>,
  ) => Promise<Response> | Response,
): RouteHandler {
  const handler = (request: Request, params: Readonly<Record<string, string>>) => {
    const cluster = clusterOf(params);
    requireNeeds(cluster, needs, request, new URL(request.url).searchParams.getAll('path'));
    requireAllowed(cluster, 'read');
    return handle(cluster, request, params);
  };
  return rawRoute('people', handler, needs);
}
