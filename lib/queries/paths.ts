import { consumerFields, type ConsumerFields } from '@/lib/api/applications/dubbo-keys';
import type { samplePath } from '@/lib/api/znodes';
import type { MetricRange } from '@/lib/api/metrics';
import type { FourLetterWord } from '@/lib/api/four-letter-words';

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
 * The sub-path that the page is served under, or empty. The server substitutes it for the build-time value
 * (lib/launch/rewrite.ts). Links and the router add it themselves, so page paths do not include it.
 */
export const basePath = process.env.ZOODECK_BUILT_BASE_PATH ?? '';

/** Lists are not allowed, because proxies reject long URLs. */
export type Query = Readonly<Record<string, string | number | undefined>>;

export function withQuery(path: string, query: Query): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) params.append(name, String(value));
  }
  const text = params.toString();
  return text === '' ? path : `${path}?${text}`;
}

const page = (cluster: string, name: string) => `/c/${encode(cluster)}/${name}`;

/** `view: 'every'` lists every change, of `znode` if it is given. With `first`, the diff from that change to `change` opens. */
export type WatchView = Partial<{
  selected: string;
  view: 'every';
  znode: string;
  change: number;
  first: number;
}>;

export const pagePaths = {
  /** Leads to the page that was open last. */
  home: () => '/',
  fleet: () => '/clusters',
  clusterSettings: () => '/settings/clusters',
  storage: () => '/settings/storage',
  addCluster: () => '/settings/add-cluster',
  editCluster: (cluster: string) => `/settings/clusters/${encode(cluster)}`,
  addCredentials: (cluster: string, path: string) =>
    withQuery(`/settings/clusters/${encode(cluster)}`, { credentials: path }),
  /** Replaces the pages of users, roles, permissions and tokens on a console without a login. */
  access: () => '/settings/access',
  users: () => '/settings/users',
  roles: () => '/settings/roles',
  password: () => '/account/password',
  /** `next` is the page to open after the login. `fault` is the id of a login error. */
  logIn: (next?: string, fault?: string) => withQuery('/login', { next, fault }),
  /** This page does not start a new login. */
  /** `revoked` means that the user was removed or disabled. */
  loggedOut: (cause?: 'revoked') => withQuery('/logged-out', { cause }),
  /** Explains why a user has or lacks a permission. `path` may end with `/**`. */
  rights: (question: { cluster?: string; right?: string; path?: string } = {}) =>
    withQuery('/account/rights', question),
  tokens: () => '/account/tokens',
  overview: (cluster: string) => page(cluster, 'overview'),
  members: (cluster: string) => page(cluster, 'members'),
  member: (cluster: string, member: string) => page(cluster, `members/${encode(member)}`),
  /** `member` selects the member to repair. */
  recovery: (cluster: string, member?: string) => withQuery(page(cluster, 'members/recovery'), { member }),
  /** A client is one session, or all sessions from one IP address. */
  client: (cluster: string, client: { session: string } | { address: string }) =>
    withQuery(page(cluster, 'sessions/client'), client),
  alerts: (cluster: string) => page(cluster, 'alerts'),
  /** `path` opens the form for a new check of that znode. */
  checks: (cluster: string, path?: string) => withQuery(page(cluster, 'checks'), { path }),
  /** The data of other systems in the cluster. `system` and `root` select one of them. */
  systems: (cluster: string, options: { system?: string; root?: string; view?: string; q?: string } = {}) =>
    withQuery(page(cluster, 'systems'), options),
  /** `at` shows the tree at that point in time. */
  tree: (cluster: string, path?: string, at?: number) => withQuery(page(cluster, 'tree'), { path, at }),
  /** Opens a Dubbo interface's `providers`, with the diagnosis for a consumer's service `key`. */
  providers: (cluster: string, path: string, key: string, consumer: Partial<ConsumerFields>) =>
    withQuery(page(cluster, 'tree'), {
      path,
      key,
      ...Object.fromEntries(consumerFields.map((field) => [field, consumer[field] || undefined])),
    }),
  metrics: (
    cluster: string,
    options: {
      member?: string;
      range?: MetricRange;
      at?: number;
      view?: 'timeline';
      zoom?: { from: number; to: number };
    } = {},
  ) =>
    withQuery(page(cluster, 'metrics'), {
      view: options.view,
      members: options.member,
      range: options.range,
      to: options.at,
      zoom: options.zoom && `${options.zoom.from}-${options.zoom.to}`,
    }),
  sessions: (
    cluster: string,
    options: {
      id?: string;
      view?: 'clients' | 'hosts' | 'watches' | 'labels';
      q?: string;
      watched?: string;
    } = {},
  ) => withQuery(page(cluster, 'sessions'), options),
  locks: (cluster: string, path?: string) => withQuery(page(cluster, 'locks'), { path }),
  commands: (cluster: string, options: { member?: string; word?: FourLetterWord } = {}) =>
    withQuery(page(cluster, 'commands'), options),
  /** The tree, with the znodes whose names contain the text. */
  find: (cluster: string, text: string) => withQuery(page(cluster, 'tree'), { q: text }),
  /** The Tree page's search. `path` is the subtree. */
  search: (cluster: string, path?: string, text?: string) =>
    withQuery(page(cluster, 'tree'), { search: 'true', path, text: text === '' ? undefined : text }),
  usage: (cluster: string, path?: string) => withQuery(page(cluster, 'usage'), { path }),
  console: (cluster: string) => page(cluster, 'console'),
  /** `path` opens the form for a new schedule of that subtree. */
  backups: (cluster: string, path?: string) => withQuery(page(cluster, 'backups'), { path }),
  /** Opens the download of data folders. `near` is a time that selects the span of the history that contains the zxid. */
  dataFolders: (cluster: string, zxid: string, near: number) =>
    withQuery(page(cluster, 'backups'), { restore: zxid, near: String(near) }),
  /** `out` is the folder into which downloaded data folders are unpacked, and `since` is the time of their build. */
  installFolders: (cluster: string, out: string, since: number) =>
    withQuery(page(cluster, 'members/recovery'), {
      plan: 'time',
      source: 'download',
      out,
      since: String(since),
    }),
  /** `left` and `right` use the format of components/compare/side-text.ts. */
  compare: (cluster: string, options: { left?: string; right?: string } = {}) =>
    withQuery(page(cluster, 'compare'), options),
  jobs: (cluster: string, opened?: string) => withQuery(page(cluster, 'jobs'), { opened }),
  /** Opens the form that plans to delete the children of `path` that are older than `days`. */
  cleanup: (cluster: string, path: string, days = 30) =>
    withQuery(page(cluster, 'jobs'), { cleanup: path, days }),
  /** `selected` is the path of one watch, and `change` the id of the change to open. */
  watches: (cluster: string, view: WatchView = {}) => withQuery(page(cluster, 'watches'), view),
  change: (cluster: string, id: number) => withQuery(page(cluster, 'changes'), { change: id }),
  audit: (cluster: string) => page(cluster, 'audit'),
  api: () => '/api-docs',
  /** `path` limits the list to a subtree, and `filter` by author, kind and time. */
  changes: (cluster: string, path?: string, filter: ChangesLink = {}) =>
    withQuery(page(cluster, 'changes'), { path, ...filter }),
} as const;

/** Equals `samplePath`. It is not imported, because the API module would add its parser to the bundle. */
export const sampleTreePath: typeof samplePath = '/zoodeck-sample';
