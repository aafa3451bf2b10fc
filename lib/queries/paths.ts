import type { samplePath } from '@/lib/api/znodes';
import type { MetricRange } from '@/lib/api/metrics';
import type { FourLetterWord } from '@/lib/api/words';

/** Every address of the console, of pages and of its HTTP resources, is built here. */

const encode = encodeURIComponent;

export interface ChangesLink {
  readonly session?: string;
  readonly client?: string;
  readonly zxid?: string;
  readonly kinds?: 'create' | 'set' | 'acl' | 'delete';
  readonly from?: number;
  readonly to?: number;
}

/**
 * The sub-path this page was served under, empty for none: the console's server puts it in place of the built one
 * (lib/launch/rewrite.ts). Links and the router know it by themselves, and get addresses without it.
 */
export const basePath = process.env.ZOODECK_BUILT_BASE_PATH ?? '';

/** No lists: an address that grows with them does not pass proxies. */
type Query = Readonly<Record<string, string | number | undefined>>;

function withQuery(path: string, query: Query): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) params.append(name, String(value));
  }
  const text = params.toString();
  return text === '' ? path : `${path}?${text}`;
}

const page = (cluster: string, name: string) => `/c/${encode(cluster)}/${name}`;

export const pagePaths = {
  home: () => '/',
  /** `next` is where to go on; `fault` an id of lib/services/entry/login/faults.ts. */
  logIn: (next?: string, fault?: string) => withQuery('/login', { next, fault }),
  /** Does not log in again. */
  loggedOut: () => '/logged-out',
  /** Why somebody may or may not do something; `path` may end with `/**`. */
  rights: (question: { cluster?: string; right?: string; path?: string } = {}) =>
    withQuery('/account/rights', question),
  tokens: () => '/account/tokens',
  overview: (cluster: string) => page(cluster, 'overview'),
  members: (cluster: string) => page(cluster, 'members'),
  checks: (cluster: string) => page(cluster, 'checks'),
  /** What other systems keep in the cluster; one of them by its name and root. */
  systems: (cluster: string, options: { system?: string; root?: string } = {}) =>
    withQuery(page(cluster, 'systems'), options),
  /** `at` shows the tree as it was at that moment. */
  tree: (cluster: string, path?: string, at?: number) => withQuery(page(cluster, 'tree'), { path, at }),
  metrics: (
    cluster: string,
    options: { member?: string; range?: MetricRange; at?: number; view?: 'timeline' } = {},
  ) =>
    withQuery(page(cluster, 'metrics'), {
      view: options.view,
      members: options.member,
      range: options.range,
      to: options.at,
    }),
  sessions: (
    cluster: string,
    options: { id?: string; view?: 'clients' | 'hosts' | 'watches'; q?: string; watched?: string } = {},
  ) => withQuery(page(cluster, 'sessions'), options),
  locks: (cluster: string, path?: string) => withQuery(page(cluster, 'locks'), { path }),
  commands: (cluster: string, options: { member?: string; word?: FourLetterWord } = {}) =>
    withQuery(page(cluster, 'commands'), options),
  search: (cluster: string, path?: string, text?: string) =>
    withQuery(page(cluster, 'tree/search'), { path, text: text === '' ? undefined : text }),
  console: (cluster: string) => page(cluster, 'console'),
  /** `path` begins a schedule of that subtree. */
  backups: (cluster: string, path?: string) => withQuery(page(cluster, 'backups'), { path }),
  /** Sides as the page writes them (components/compare/side-text.ts). */
  compare: (cluster: string, options: { left?: string; right?: string } = {}) =>
    withQuery(page(cluster, 'compare'), options),
  jobs: (cluster: string, opened?: string) => withQuery(page(cluster, 'changes'), { view: 'jobs', opened }),
  /** One change, with what was there before and after. */
  change: (cluster: string, id: number) => withQuery(page(cluster, 'changes'), { change: id }),
  audit: (cluster: string) => page(cluster, 'audit'),
  api: () => '/api-docs',
  /** With a path, only what changed there and below; `filter` says of whom, of what kind and when. */
  changes: (cluster: string, path?: string, filter: ChangesLink = {}) =>
    withQuery(page(cluster, 'changes'), { path, ...filter }),
} as const;

const resource = (cluster: string, name: string) => `${basePath}/api/clusters/${encode(cluster)}/${name}`;

/** Where the sample tree stands. Written again here: the contract’s module would bring its parser along. */
export const sampleTreePath: typeof samplePath = '/zoodeck-sample';

export const apiPaths = {
  zstd: () => `${basePath}/api/zstd`,
  console: () => `${basePath}/api/console`,
  me: () => `${basePath}/api/me`,
  access: (query: Query) => withQuery(`${basePath}/api/access`, query),
  logIn: () => `${basePath}/api/login`,
  /** A page of the browser's, not a resource: the provider asks who it is, and leads back to `next`. */
  logInBy: (provider: string, next: string) =>
    withQuery(`${basePath}/api/login/${encode(provider)}`, { next }),
  logOut: () => `${basePath}/api/logout`,
  clusters: () => `${basePath}/api/clusters`,
  overview: (cluster: string) => resource(cluster, 'overview'),
  metrics: (cluster: string, range: MetricRange, to?: number) =>
    withQuery(resource(cluster, 'metrics'), { range, to }),
  audit: (query: Query) => withQuery(`${basePath}/api/audit`, query),
  tokens: () => `${basePath}/api/tokens`,
  token: (id: string) => `${basePath}/api/tokens/${encode(id)}`,
  description: () => `${basePath}/api/openapi.json`,
  commands: (cluster: string) => resource(cluster, 'commands'),
  sample: (cluster: string) => resource(cluster, 'sample'),
  /** Any other resource of a cluster, with its query. */
  of: (cluster: string, name: string, query: Query = {}) => withQuery(resource(cluster, name), query),
} as const;
