import 'server-only';
import type { z } from 'zod';
import type { Contract } from '@/lib/api/contract';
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
import type { RolePermission } from '@/lib/access/permissions';
import { standbyState } from '@/lib/config/standby';
import { actorOf, asActor, anonymousActorOf, type Actor } from '@/lib/services/core/access/actor';
import {
  type ClusterAction,
  requireActiveConsole,
  requireAllowed,
  requirePermission,
  requireSettings,
  type PermissionScope,
} from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import {
  type AuditContext,
  withAuditContext,
  currentAuditContext,
  newAuditContext,
  pathsIn,
} from '@/lib/services/core/audit/context';
import { noteDownload, noteEnd, noteRefusal, noteSettingsEnd } from '@/lib/services/core/audit/requests';
import { noteAction } from '@/lib/services/core/clusters/actions';
import { findCluster } from '@/lib/services/core/clusters/find';
import { asPurpose, purposeOf } from '@/lib/services/core/meter/meter';
import { clusterChanged } from '@/lib/services/core/probes/changed';
import { completeResponse, replyHeaders } from '@/lib/services/core/http/compressed';
import { replyText } from '@/lib/services/core/http/reply-text';
import { readBody, releaseBody } from '@/lib/services/core/http/request-body';
import { withoutUnreadBody } from '@/lib/services/core/http/unread-body';
import { checkDiskIfInDoubt } from '@/lib/services/core/disk/disk-state';
import { asDiskRefusal } from '@/lib/services/core/disk/refusal';

/**
 * The wrapper of every JSON route. It validates input and output, rejects other origins and changes to read-only
 * clusters, and converts failures to the standard error body. Unexpected errors are logged and hidden.
 */

/** A response lists this many validation errors, and counts the rest. */
const listedErrorsMax = 10;

type Params<Param extends string> = Readonly<Record<Param, string>>;

interface DeclaredParams<Param extends string> {
  /** The placeholders in the route's folder, apart from `[cluster]`. app/api/registry.ts checks that they match. */
  readonly params?: readonly Param[];
}

export interface RouteInput<Query, Body, Param extends string> {
  readonly query: Parsed<Query>;
  readonly body: Parsed<Body>;
  readonly params: Params<Param>;
  readonly request: Request;
  /** The response headers. The handler may add to them. */
  readonly headers: Headers;
}

/** `people` requires a login if logins are configured; `everybody` is public. Cluster routes also need a permission. */
export type RouteAuth = 'people' | 'everybody';

export interface RouteOptions<Query, Body, Reply, Param extends string> extends DeclaredParams<Param> {
  readonly query?: Query;
  readonly body?: Body;
  readonly reply: Reply;
  /** Set this if the handler returns the same immutable object repeatedly, so it is validated and serialized once. */
  readonly isShared?: boolean;
}

/** A route's input and output, as described in `/api/openapi.json`. */
export interface RouteSpec {
  readonly auth: RouteAuth;
  readonly query?: z.ZodType;
  readonly body?: z.ZodType;
  /** Null if the response is not JSON. */
  readonly reply: z.ZodType | null;
  /** The content type of a response that is not JSON. */
  readonly type?: string;
  /** The permission that a cluster route needs, or a function if it depends on the request. */
  readonly permission?: DescribedPermission;
}
type DescribedPermission = RolePermission | ((input: never) => RolePermission);

type Context = { params: Promise<Record<string, string>> };
export type RouteHandler<Types = unknown> = ((request: Request, context: Context) => Promise<Response>) & {
  readonly spec: RouteSpec;
  /** Never set. It carries the types from which the browser's client is derived (lib/queries/routes.ts). */
  readonly contract?: Types;
};
type Parsed<Schema> = Schema extends z.ZodType ? z.output<Schema> : undefined;

function errorResponse(code: ApiErrorCode, message: string, details: Readonly<Record<string, unknown>>) {
  const body: ApiErrorBody = { error: { code, message, details } };
  const status = errorStatus[code];
  const challenge = status === 401 && { 'www-authenticate': 'Bearer realm="Zoodeck"' };
  return Response.json(body, { status, headers: { 'cache-control': 'no-store', ...challenge } });
}

/** Converts any error to the standard error body. Errors other than `ApiError` are logged and hidden. */
export function toErrorResponse(thrown: unknown, request: Request): Response {
  const error = asDiskRefusal(thrown);
  if (error instanceof ApiError) return errorResponse(error.code, error.message, error.details);
  // Route bundles have their own copies of this module, so `instanceof` can fail.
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
  return errorResponse('INTERNAL', 'An internal error occurred. See the console log for details.', {});
}

/**
 * Rejects requests from other sites, which could not read the response but could still cause changes or load. Browsers
 * send Sec-Fetch-Site and Origin, which scripts cannot forge. Other tools send neither and are allowed.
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
  const faults = issues.slice(0, listedErrorsMax).map(({ path, message }) => {
    return shortened(path.length === 0 ? message : `${path.join('.')}: ${message}`, 400);
  });
  const more = issues.length > faults.length ? `; and ${issues.length - faults.length} more` : '';
  throw new ApiError('BAD_REQUEST', `The ${what} is not valid: ${faults.join('; ')}${more}.`, { faults });
}

function requireLogin({ person }: Actor): void {
  if (person !== null || !needsLogin()) return;
  throw new ApiError('LOGIN_REQUIRED', 'Log in first, or send a token: Authorization: Bearer …');
}

/** A public route also accepts a request with an invalid or expired token. */
function actorAt(auth: RouteAuth, request: Request): Actor {
  try {
    return actorOf(request);
  } catch (error) {
    if (auth === 'everybody' && isApiError(error, 'LOGIN_REQUIRED')) return anonymousActorOf(request);
    throw error;
  }
}

/** Checks the origin, identifies the caller, and runs the work with that caller as `currentActor`. */
async function handleRequest(
  request: Request,
  auth: RouteAuth,
  work: () => Promise<Response>,
): Promise<Response> {
  const auditContext = newAuditContext();
  let actor: Actor | null = null;
  try {
    requireSameOrigin(request);
    // On a full disk this releases the reserve, which a revocation needs.
    if (request.method !== 'GET') checkDiskIfInDoubt();
    const { firstCheck } = standbyState();
    if (request.method !== 'GET' && firstCheck !== null) await firstCheck;
    actor = actorAt(auth, request);
    if (auth === 'people') requireLogin(actor);
    return withoutUnreadBody(request, await asActor(actor, () => withAuditContext(auditContext, work)));
  } catch (error) {
    noteRefusal(auditContext, error, actor ?? anonymousActorOf(request));
    return toErrorResponse(error, request);
  } finally {
    releaseBody(request);
  }
}

export function route<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
  Param extends string = never,
>(
  options: RouteOptions<Query, Body, Reply, Param> & {
    readonly auth: RouteAuth;
    readonly permission?: DescribedPermission;
    /** Runs around the whole request, from before its input is read. */
    readonly around?: (request: Request, work: () => Promise<Response>) => Promise<Response>;
  },
  /** Returns a `Response` if it has validated and serialized the reply itself. */
  handle: (input: RouteInput<Query, Body, Param>) => Promise<z.input<Reply> | Response> | z.input<Reply>,
): RouteHandler<Contract<Query, Body, Reply, Param>> {
  const { around = (_, work) => work() } = options;
  const respond = async (request: Request, context: Context): Promise<Response> => {
    const params = await context.params;
    const search = Object.fromEntries(new URL(request.url).searchParams);
    const query = options.query && parsed(options.query, search, 'query');
    const body = options.body && parsed(options.body, await readBody(request), 'body');
    const headers = replyHeaders();
    const input = { query, body, params, request, headers } as RouteInput<Query, Body, Param>;
    const reply = await handle(input);
    if (reply instanceof Response) return reply;
    return completeResponse(request, replyText(options.reply, reply, options.isShared === true), headers);
  };
  const handler = (request: Request, context: Context): Promise<Response> =>
    handleRequest(request, options.auth, () => around(request, () => respond(request, context)));
  return Object.assign(handler, { spec: options });
}

/**
 * Wraps a route that concerns the whole console and needs the `settings` permission. Each request other than a GET is
 * audited, also if it fails, unless the handler has recorded its own event.
 */
export function settingsRoute<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
  Param extends string = never,
>(
  options: RouteOptions<Query, Body, Reply, Param> & {
    /** The action's name in the audit log. */
    readonly act?: string;
    /** A further check, before the input is read. */
    readonly requires?: () => void;
    /** A console that was replaced accepts the request, although it is no GET. */
    readonly worksOnStandby?: boolean;
  },
  handle: (input: RouteInput<Query, Body, Param>) => Promise<z.input<Reply>> | z.input<Reply>,
): RouteHandler<Contract<Query, Body, Reply, Param>> {
  const around = async (request: Request, work: () => Promise<Response>): Promise<Response> => {
    const auditContext = currentAuditContext();
    auditContext.act = options.act ?? 'settings';
    requireSettings();
    try {
      if (request.method !== 'GET' && options.worksOnStandby !== true) requireActiveConsole();
      options.requires?.();
      const response = await work();
      noteSettingsEnd(auditContext, request, null);
      return response;
    } catch (error) {
      noteSettingsEnd(auditContext, request, error);
      throw error;
    }
  };
  return route<Reply, Query, Body, Param>(
    { ...options, auth: 'people', permission: 'settings', around },
    handle,
  );
}

type ClusterHandler<Query, Body, Reply extends z.ZodType, Param extends string> = (
  cluster: ClusterSettings,
  input: RouteInput<Query, Body, Param>,
) => Promise<z.input<Reply> | Response> | z.input<Reply>;

export interface RequiredPermission<Input> {
  readonly permission: RolePermission | ((input: Input) => RolePermission);
  readonly where: PermissionScope | ((input: Input) => PermissionScope);
}

/** The audit log names the cluster even if it is hidden from the caller. */
function clusterOf({ cluster = '' }: Readonly<Record<string, string>>): ClusterSettings {
  currentAuditContext().cluster = cluster;
  return findCluster(cluster);
}

/** Checks the permission, and records it for the audit log together with the `paths` that the request names. */
function authorize<Input>(
  cluster: ClusterSettings,
  needs: RequiredPermission<Input>,
  input: Input,
  paths: readonly string[],
): void {
  const permission = typeof needs.permission === 'function' ? needs.permission(input) : needs.permission;
  const where = typeof needs.where === 'function' ? needs.where(input) : needs.where;
  Object.assign(currentAuditContext(), {
    act: permission,
    cluster: cluster.id,
    paths,
  } satisfies Partial<AuditContext>);
  requirePermission(cluster, permission, where);
}

/** Wraps a GET of `/api/clusters/[cluster]/…`, which only reads. */
export function clusterGet<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Param extends string = never,
>(
  options: Omit<RouteOptions<Query, z.ZodUndefined, Reply, Param>, 'body'> &
    RequiredPermission<RouteInput<Query, z.ZodUndefined, Param>>,
  handle: ClusterHandler<Query, z.ZodUndefined, Reply, Param>,
): RouteHandler<Contract<Query, z.ZodUndefined, Reply, Param>> {
  return clusterRoute<Reply, Query, z.ZodUndefined, Param>({ ...options, act: 'read' }, handle);
}

/** Wraps any method of `/api/clusters/[cluster]/…`. Looks up the cluster and checks that `act` is allowed. */
export function clusterRoute<
  Reply extends z.ZodType,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
  Param extends string = never,
>(
  options: RouteOptions<Query, Body, Reply, Param> &
    RequiredPermission<RouteInput<Query, Body, Param>> & {
      /** A function if the action depends on the body. */
      readonly act: ClusterAction | ((body: Parsed<Body>) => ClusterAction);
    },
  handle: ClusterHandler<Query, Body, Reply, Param>,
): RouteHandler<Contract<Query, Body, Reply, Param>> {
  return route<Reply, Query, Body, Param>({ ...options, auth: 'people' }, async (input) => {
    const cluster = clusterOf(input.params);
    const auditContext = currentAuditContext();
    authorize(cluster, options, input, pathsIn(input.query, input.body));
    const act = typeof options.act === 'function' ? options.act(input.body) : options.act;
    requireAllowed(cluster, act);
    const mutates = act === 'prepare' || act === 'change';
    const purpose = purposeOf(new URL(input.request.url).pathname, mutates);
    try {
      const reply = await asPurpose(cluster.id, purpose, async () => handle(cluster, input));
      noteEnd(auditContext, act, input.request, null);
      return reply;
    } catch (error) {
      noteEnd(auditContext, act, input.request, error);
      throw error;
    } finally {
      // Also after a failure, because a write may have been applied partly, or with its reply lost.
      if (mutates) clusterChanged(cluster);
      if (act !== 'read') noteAction(cluster.id);
    }
  });
}

/** Used only for the API description and the client's types. The handler validates its own input. */
interface Described<Query, Body = z.ZodUndefined> extends Pick<RouteSpec, 'type'> {
  readonly query?: Query;
  readonly body?: Body;
}

/** Wraps a read-only handler that returns a stream or a file instead of JSON. */
export function rawRoute<
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
  Reply extends z.ZodType = z.ZodUndefined,
  Param extends string = never,
>(
  auth: RouteAuth,
  handle: (request: Request, params: Params<Param>) => Promise<Response> | Response,
  described: Described<Query, Body> &
    DeclaredParams<Param> &
    Pick<RouteSpec, 'permission'> & {
      /** The reply's schema, if the query can ask for JSON. */
      readonly json?: Reply;
    } = {},
): RouteHandler<Contract<Query, Body, Reply, Param>> {
  const handler = (request: Request, context: Context): Promise<Response> =>
    handleRequest(request, auth, async () => {
      const response = await handle(request, (await context.params) as Params<Param>);
      noteDownload(currentAuditContext(), response);
      return response;
    });
  return Object.assign(handler, { spec: { auth, reply: null, ...described } });
}

/**
 * Wraps a GET to which another site, such as a login provider, may redirect the browser. That does not prove the user's
 * intent, so the handler must verify where the flow began. Other cross-site requests are still rejected.
 */
export function visitRoute<Query extends z.ZodType = z.ZodUndefined>(
  handle: (request: Request) => Promise<Response> | Response,
  { query }: Described<Query> = {},
): RouteHandler<Contract<Query, z.ZodUndefined, z.ZodUndefined, never>> {
  const handler = async (request: Request): Promise<Response> => {
    try {
      if (request.headers.get('sec-fetch-mode') !== 'navigate') requireSameOrigin(request);
      return await handle(request);
    } catch (error) {
      return toErrorResponse(error, request);
    }
  };
  return Object.assign(handler, {
    spec: { auth: 'everybody', query, reply: null, type: 'text/html' } as const,
  });
}

/** Like `rawRoute`, for `/api/clusters/[cluster]/…`. */
export function rawClusterRoute<Query extends z.ZodType = z.ZodUndefined, Param extends string = never>(
  needs: RequiredPermission<Request> & Described<Query> & DeclaredParams<Param>,
  handle: (cluster: ClusterSettings, request: Request, params: Params<Param>) => Promise<Response> | Response,
): RouteHandler<Contract<Query, z.ZodUndefined, z.ZodUndefined, Param>> {
  const handler = (request: Request, params: Params<Param>) => {
    const cluster = clusterOf(params);
    authorize(cluster, needs, request, new URL(request.url).searchParams.getAll('path'));
    requireAllowed(cluster, 'read');
    return handle(cluster, request, params);
  };
  return rawRoute('people', handler, needs);
}
