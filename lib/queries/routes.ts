/** The types of the console's routes, by names such as `GET clusters/[cluster]/node`. This file has only types. */

/** The module of each route, by its folder. `app/api/registry.ts` adds the rows, because `lib` does not import `app`. */
export interface RouteModules {}

type Contracts = {
  [Path in keyof RouteModules]: {
    [Method in keyof RouteModules[Path] & string]: RouteModules[Path][Method] extends {
      readonly contract?: infer Contract;
    }
      ? { readonly name: `${Method} ${Path}`; readonly contract: Contract }
      : never;
  }[keyof RouteModules[Path] & string];
}[keyof RouteModules];

type Routes = { readonly [Row in Contracts as Row['name']]: Row['contract'] };

export type Route = keyof Routes;
export type ReadRoute = Extract<Route, `GET ${string}`>;
export type ClusterRoute = Extract<Route, `${string} clusters/[cluster]/${string}`>;

export type Reply<Name extends Route> = Routes[Name]['reply'];
export type RouteBody<Name extends Route> = Routes[Name]['body'];
export type RouteQuery<Name extends Route> = Routes[Name]['query'];

type ParamNames<Name> = Name extends `${string}[${infer Param}]${infer Rest}`
  ? Param | ParamNames<Rest>
  : never;

type Difference<Left, Right> = Exclude<Left, Right> | Exclude<Right, Left>;

/** The routes whose `params` option differs from the placeholders in their folder. */
export type RoutesWithWrongParams = {
  [Name in Route]: Difference<Routes[Name]['param'], Exclude<ParamNames<Name>, 'cluster'>> extends never
    ? never
    : Name;
}[Route];

/** The values for the placeholders in a route's path. */
export type Params<Name extends Route> = { readonly [Param in ParamNames<Name>]: string | number };

type QueryPart<Query> = [Query] extends [undefined]
  ? { readonly query?: never }
  : object extends Query
    ? { readonly query?: Query }
    : { readonly query: Query };

/** Everything that goes into a route's URL. */
export type RouteAddress<Name extends Route> = Params<Name> & QueryPart<RouteQuery<Name>>;

/** A route that changes something and has no schema for its body may take a file. */
export type Payload<Name extends Route> = [RouteBody<Name>] extends [undefined]
  ? { readonly body?: never; readonly bytes?: Name extends ReadRoute ? never : Blob }
  : { readonly body: RouteBody<Name> };

/** The input can be left out if it has no required part. */
export type InputArgument<Input> = object extends Input ? [input?: Input] : [input: Input];
