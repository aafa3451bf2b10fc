import {
  skipToken,
  type DataTag,
  type QueryClient,
  type QueryFunction,
  type QueryKey,
  type SkipToken,
} from '@tanstack/react-query';
import { withBundledLabel } from './bundled-label';
import { request, type RequestOptions } from './fetcher';
import { basePath, withQuery, type Query } from './paths';
import type {
  RouteAddress,
  ClusterRoute,
  InputArgument,
  Params,
  Payload,
  ReadRoute,
  Reply,
  Route,
  RouteQuery,
} from './routes';

/**
 * The browser's client for the console's HTTP API. A route's name determines its URL, its types and its query key. It is
 * derived from the routes' types, not generated from OpenAPI. So it needs no build step, cannot be out of date, and adds
 * no schema code to the bundle.
 */

type Options = Pick<RequestOptions, 'reason' | 'signal' | 'timeoutMs'>;
type Input<Name extends Route> = RouteAddress<Name> & Payload<Name> & Options;

/** Selects cached replies by the leading parameters of their route. With all of them, also by a part of the query. */
type Scope<Name extends Route> = Partial<Params<Name>> & { readonly query?: Partial<RouteQuery<Name>> };

/** An input whose type the public functions have already checked. */
type Checked = Readonly<Record<string, unknown>> & { readonly query?: Query };

const placeholder = /\[(\w+)\]/g;

function urlOf(route: string, input: Checked = {}): string {
  const path = route
    .slice(route.indexOf(' ') + 1)
    .replace(placeholder, (_, name: string) => encodeURIComponent(String(input[name])));
  return withQuery(`${basePath}/api/${path}`, input.query ?? {});
}

function send(route: string, input: Checked = {}): Promise<unknown> {
  const method = route.slice(0, route.indexOf(' ')) as RequestOptions['method'];
  return request(urlOf(route, input), { ...input, method }).then((reply) => withBundledLabel(route, reply));
}

function keyOf(route: string, scope: Checked = {}): QueryKey {
  const parts = [...[...route.matchAll(placeholder)].map(([, name]) => scope[name!]), scope.query];
  const end = parts.indexOf(undefined);
  return [route, ...(end < 0 ? parts : parts.slice(0, end))];
}

/** Sends a request, and returns its reply. The server has validated that against the route's schema. */
export const api = send as <Name extends Route>(
  route: Name,
  ...input: InputArgument<Input<NoInfer<Name>>>
) => Promise<Reply<Name>>;

/** Returns a route's URL, for links, downloads and event streams. */
export const apiUrl = urlOf as <Name extends Route>(
  route: Name,
  ...address: InputArgument<RouteAddress<NoInfer<Name>>>
) => string;

/** Returns `[route, ...parameters, query]`, as far as they are given. For a cluster's route, `key[1]` is the cluster. */
export const apiKey = keyOf as <Name extends Route>(route: Name, scope?: Scope<NoInfer<Name>>) => QueryKey;

/** Like `api`, for the routes of one cluster. */
export type ClusterApi = <Name extends ClusterRoute>(
  route: Name,
  ...input: InputArgument<Omit<Input<NoInfer<Name>>, 'cluster'>>
) => Promise<Reply<Name>>;

export const clusterApi = (cluster: string): ClusterApi =>
  ((route: string, input?: Checked) => send(route, { ...input, cluster })) as ClusterApi;

interface ApiQuery<Data> {
  readonly queryKey: DataTag<QueryKey, Data, Error>;
  readonly queryFn: QueryFunction<Data> | SkipToken;
}

/**
 * Returns the key and the function of a query. It is disabled while `address` is null. `variants` extend the key with
 * whatever else the reply depends on, such as the language.
 */
export function apiQuery<Name extends ReadRoute>(
  route: Name,
  address: RouteAddress<NoInfer<Name>> | null,
  ...variants: readonly unknown[]
): ApiQuery<Reply<Name>> {
  const input = address as Checked | null;
  const queryKey: QueryKey = input === null ? [route, null] : [...keyOf(route, input), ...variants];
  const queryFn: QueryFunction | SkipToken =
    input === null ? skipToken : ({ signal }) => send(route, { ...input, signal });
  return { queryKey, queryFn } as ApiQuery<Reply<Name>>;
}

/** Marks the cached replies of the routes as stale, and resolves when those on screen have been read again. */
export function invalidate<Name extends ReadRoute>(
  client: QueryClient,
  routes: readonly Name[],
  scope?: Scope<NoInfer<Name>>,
): Promise<unknown> {
  return Promise.all(
    routes.map((route) => client.invalidateQueries({ queryKey: keyOf(route, scope as Checked) })),
  );
}
