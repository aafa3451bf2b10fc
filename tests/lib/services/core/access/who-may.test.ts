import { afterAll, beforeAll, expect, test } from 'vitest';
import { trustedProxyHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser, loginWith } from '../../../../support/people';
import { askRoute, bodies, routes, type Answered, type Route } from '../../../../support/routes';
import { removeDir, tempDir } from '../../../../support/temp';

/**
 * The access matrix of all routes. Every request targets the znode /a. `yes` means that the user is allowed and sees
 * what their roles cover (hidden-names.test.ts). `no` means that the user lacks the permission. `login` means that the
 * user must log in first. Every new route needs a row here.
 */
const roles = [
  { name: 'readers', who: ['user:reader'], can: ['read'] },
  { name: 'neighbours', who: ['user:neighbour'], on: { clusters: ['main'], paths: ['/b/**'] }, can: ['all'] },
  { name: 'owners', who: ['user:owner'], on: { clusters: ['main'], paths: ['/a/**'] }, can: ['all'] },
  { name: 'operators', who: ['user:operator'], can: ['all'] },
];
const people = ['nobody', 'reader', 'neighbour', 'owner', 'operator'] as const;
type Who = (typeof people)[number];

const table = `
                                                        nobody     reader     neighbour  owner      operator
GET    audit                                            login      no         yes        yes        yes
GET    access                                           login      yes        yes        yes        yes
GET    clusters                                         login      yes        yes        yes        yes
PUT    clusters/[cluster]/acl                           login      no         no         yes        yes
GET    clusters/[cluster]/acl/denied                    login      yes        no         yes        yes
GET    clusters/[cluster]/acl/identities                login      no         no         yes        yes
POST   clusters/[cluster]/acl/lockout                   login      no         no         yes        yes
POST   clusters/[cluster]/advice                        login      yes        no         yes        yes
POST   clusters/[cluster]/acl-scans                     login      yes        no         yes        yes
GET    clusters/[cluster]/acl-scans/[id]                login      yes        yes        yes        yes
DELETE clusters/[cluster]/acl-scans/[id]                login      yes        yes        yes        yes
GET    clusters/[cluster]/alerts                        login      yes        yes        yes        yes
POST   clusters/[cluster]/alert-targets/[id]/test       login      no         no         no         yes
GET    clusters/[cluster]/backups                       login      no         yes        yes        yes
POST   clusters/[cluster]/backups                       login      no         no         yes        yes
POST   clusters/[cluster]/backups/[id]                  login      no         yes        yes        yes
PUT    clusters/[cluster]/backups/[id]                  login      no         yes        yes        yes
DELETE clusters/[cluster]/backups/[id]                  login      no         yes        yes        yes
GET    clusters/[cluster]/backups/[id]/files/[name]     login      no         yes        yes        yes
POST   clusters/[cluster]/backups/[id]/files/[name]     login      no         yes        yes        yes
DELETE clusters/[cluster]/backups/[id]/files/[name]     login      no         yes        yes        yes
POST   clusters/[cluster]/backups/[id]/retention        login      no         no         no         yes
DELETE clusters/[cluster]/backups/[id]/run              login      no         yes        yes        yes
GET    clusters/[cluster]/changes                       login      yes        yes        yes        yes
GET    clusters/[cluster]/changes/[id]                  login      yes        yes        yes        yes
POST   clusters/[cluster]/changes/[id]/undo             login      yes        yes        yes        yes
GET    clusters/[cluster]/changes/stream                login      yes        no         yes        yes
GET    clusters/[cluster]/changes/previews              login      yes        yes        yes        yes
GET    clusters/[cluster]/children                      login      yes        no         yes        yes
GET    clusters/[cluster]/client                        login      no         yes        yes        yes
GET    clusters/[cluster]/client-labels                 login      no         no         no         yes
PUT    clusters/[cluster]/client-labels                 login      no         no         no         yes
GET    clusters/[cluster]/client-names                  login      no         yes        yes        yes
POST   clusters/[cluster]/client-names                  login      no         yes        yes        yes
POST   clusters/[cluster]/commands                      login      no         no         no         yes
POST   clusters/[cluster]/comparisons                   login      yes        no         yes        yes
GET    clusters/[cluster]/comparisons/[id]              login      yes        yes        yes        yes
PUT    clusters/[cluster]/comparisons/[id]              login      yes        yes        yes        yes
DELETE clusters/[cluster]/comparisons/[id]              login      yes        yes        yes        yes
GET    clusters/[cluster]/comparisons/[id]/difference   login      yes        yes        yes        yes
GET    clusters/[cluster]/comparisons/[id]/differences  login      yes        yes        yes        yes
GET    clusters/[cluster]/create-modes                  login      yes        no         yes        yes
PUT    clusters/[cluster]/data                          login      no         no         yes        yes
POST   clusters/[cluster]/digest                        login      no         yes        yes        yes
GET    clusters/[cluster]/ensemble                      login      no         no         no         yes
POST   clusters/[cluster]/ensemble                      login      no         no         no         yes
GET    clusters/[cluster]/ensemble/restart              login      no         no         no         yes
GET    clusters/[cluster]/events                        login      yes        yes        yes        yes
PUT    clusters/[cluster]/events/[stream]               login      yes        yes        yes        yes
GET    clusters/[cluster]/export                        login      yes        no         yes        yes
POST   clusters/[cluster]/exports                       login      yes        no         yes        yes
GET    clusters/[cluster]/exports/[id]                  login      yes        yes        yes        yes
DELETE clusters/[cluster]/exports/[id]                  login      yes        yes        yes        yes
GET    clusters/[cluster]/guide                         login      no         no         no         yes
POST   clusters/[cluster]/guide                         login      no         no         no         yes
PUT    clusters/[cluster]/guide                         login      no         no         no         yes
DELETE clusters/[cluster]/guide                         login      no         no         no         yes
POST   clusters/[cluster]/kerberos                      login      no         no         no         yes
GET    clusters/[cluster]/logs                          login      no         no         no         yes
POST   clusters/[cluster]/logs                          login      no         no         no         yes
GET    clusters/[cluster]/known-names                   login      yes        yes        yes        yes
GET    clusters/[cluster]/lenses                        login      yes        yes        yes        yes
GET    clusters/[cluster]/lenses/names                  login      yes        yes        yes        yes
GET    clusters/[cluster]/lenses/registry               login      yes        no         yes        yes
GET    clusters/[cluster]/lenses/report                 login      yes        no         yes        yes
GET    clusters/[cluster]/lenses/service                login      yes        no         yes        yes
GET    clusters/[cluster]/lenses/warnings               login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs                          login      yes        yes        yes        yes
POST   clusters/[cluster]/jobs                          login      no         no         yes        yes
GET    clusters/[cluster]/jobs/[id]                     login      yes        yes        yes        yes
POST   clusters/[cluster]/jobs/[id]                     login      yes        yes        yes        yes
DELETE clusters/[cluster]/jobs/[id]                     login      yes        yes        yes        yes
POST   clusters/[cluster]/jobs/[id]/approval            login      no         yes        yes        yes
POST   clusters/[cluster]/jobs/[id]/effects             login      no         yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/commands            login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/advice              login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/items               login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/items/[seq]         login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/plan                login      yes        yes        yes        yes
GET    clusters/[cluster]/jobs/[id]/report              login      yes        yes        yes        yes
GET    clusters/[cluster]/living                        login      no         no         no         yes
POST   clusters/[cluster]/living                        login      no         no         no         yes
DELETE clusters/[cluster]/living                        login      no         no         no         yes
GET    clusters/[cluster]/living/source                 login      no         no         no         yes
GET    clusters/[cluster]/load                          login      yes        yes        yes        yes
GET    clusters/[cluster]/lock-list                     login      no         yes        yes        yes
POST   clusters/[cluster]/lock-scans                    login      no         no         yes        yes
GET    clusters/[cluster]/lock-scans/[id]               login      no         yes        yes        yes
DELETE clusters/[cluster]/lock-scans/[id]               login      no         yes        yes        yes
GET    clusters/[cluster]/locks                         login      no         no         yes        yes
GET    clusters/[cluster]/metric-changes                login      yes        yes        yes        yes
GET    clusters/[cluster]/metrics                       login      yes        yes        yes        yes
GET    clusters/[cluster]/missing-parents               login      no         no         yes        yes
GET    clusters/[cluster]/node                          login      yes        no         yes        yes
POST   clusters/[cluster]/node                          login      no         no         yes        yes
POST   clusters/[cluster]/notes                         login      no         no         no         yes
POST   clusters/[cluster]/notes/[id]                    login      no         no         no         yes
PUT    clusters/[cluster]/notes/[id]                    login      no         no         no         yes
DELETE clusters/[cluster]/notes/[id]                    login      no         no         no         yes
GET    clusters/[cluster]/overview                      login      yes        yes        yes        yes
GET    clusters/[cluster]/own-session/ephemerals        login      yes        yes        yes        yes
GET    clusters/[cluster]/own-session/identities        login      no         yes        yes        yes
GET    clusters/[cluster]/encodings                     login      yes        yes        yes        yes
PUT    clusters/[cluster]/encodings                     login      no         no         yes        yes
GET    clusters/[cluster]/protobuf                      login      yes        yes        yes        yes
POST   clusters/[cluster]/protobuf                      login      no         no         no         yes
PUT    clusters/[cluster]/protobuf                      login      no         no         yes        yes
DELETE clusters/[cluster]/protobuf                      login      no         no         no         yes
GET    clusters/[cluster]/quota                         login      yes        no         yes        yes
PUT    clusters/[cluster]/quota                         login      no         no         no         yes
GET    clusters/[cluster]/readers                       login      no         no         yes        yes
POST   clusters/[cluster]/readers                       login      no         no         yes        yes
GET    clusters/[cluster]/reconfig                      login      no         no         no         yes
POST   clusters/[cluster]/reconfig                      login      no         no         no         yes
GET    clusters/[cluster]/recorder                      login      yes        yes        yes        yes
PUT    clusters/[cluster]/recorder                      login      no         no         no         yes
GET    clusters/[cluster]/recovery/span                 login      yes        no         no         yes
PUT    clusters/[cluster]/recovery-retention            login      no         no         no         yes
POST   clusters/[cluster]/recovery-builds               login      no         no         no         yes
GET    clusters/[cluster]/recovery-builds/[id]          login      no         no         no         yes
DELETE clusters/[cluster]/recovery-builds/[id]          login      no         no         no         yes
GET    clusters/[cluster]/recovery-builds/[id]/file     login      no         no         no         yes
GET    clusters/[cluster]/recovery                      login      yes        yes        yes        yes
POST   clusters/[cluster]/sample                        login      no         no         no         yes
DELETE clusters/[cluster]/sample                        login      no         no         no         yes
POST   clusters/[cluster]/searches                      login      yes        no         yes        yes
GET    clusters/[cluster]/restarts                      login      no         no         no         yes
POST   clusters/[cluster]/restarts                      login      no         no         no         yes
GET    clusters/[cluster]/restarts/plan                 login      no         no         no         yes
GET    clusters/[cluster]/restarts/[id]                 login      no         no         no         yes
POST   clusters/[cluster]/restarts/[id]                 login      no         no         no         yes
DELETE clusters/[cluster]/restarts/[id]                 login      no         no         no         yes
POST   clusters/[cluster]/restarts/[id]/close           login      no         no         no         yes
GET    clusters/[cluster]/checks                        login      yes        yes        yes        yes
POST   clusters/[cluster]/checks                        login      no         no         yes        yes
POST   clusters/[cluster]/checks/preview                login      yes        no         yes        yes
PUT    clusters/[cluster]/checks/[id]                   login      no         no         yes        yes
DELETE clusters/[cluster]/checks/[id]                   login      no         yes        yes        yes
GET    clusters/[cluster]/saved-watches                 login      yes        yes        yes        yes
PUT    clusters/[cluster]/saved-watches                 login      yes        yes        yes        yes
DELETE clusters/[cluster]/saved-watches                 login      yes        yes        yes        yes
GET    clusters/[cluster]/saved-watches/changes         login      yes        yes        yes        yes
GET    clusters/[cluster]/saved-watches/differences     login      yes        yes        yes        yes
PUT    clusters/[cluster]/saved-watches/seen            login      yes        yes        yes        yes
GET    clusters/[cluster]/saved-comparisons             login      yes        yes        yes        yes
POST   clusters/[cluster]/saved-comparisons             login      no         no         yes        yes
PUT    clusters/[cluster]/saved-comparisons/[id]        login      no         yes        yes        yes
POST   clusters/[cluster]/saved-comparisons/[id]        login      yes        yes        yes        yes
DELETE clusters/[cluster]/saved-comparisons/[id]        login      no         yes        yes        yes
GET    clusters/[cluster]/searches/[id]                 login      yes        yes        yes        yes
DELETE clusters/[cluster]/searches/[id]                 login      yes        yes        yes        yes
GET    clusters/[cluster]/sessions                      login      no         yes        yes        yes
POST   clusters/[cluster]/sessions                      login      no         yes        yes        yes
GET    clusters/[cluster]/sessions/[id]                 login      no         yes        yes        yes
POST   clusters/[cluster]/silences                      login      no         no         no         yes
PUT    clusters/[cluster]/acknowledged-loss             login      no         no         no         yes
DELETE clusters/[cluster]/acknowledged-loss             login      no         no         no         yes
POST   clusters/[cluster]/sizes                         login      yes        no         yes        yes
GET    clusters/[cluster]/sizes/[id]                    login      yes        yes        yes        yes
DELETE clusters/[cluster]/sizes/[id]                    login      yes        yes        yes        yes
POST   clusters/[cluster]/stats                         login      yes        no         yes        yes
GET    clusters/[cluster]/timeline                      login      yes        yes        yes        yes
POST   clusters/[cluster]/uploads                       login      no         yes        yes        yes
GET    clusters/[cluster]/uploads/[id]                  login      no         yes        yes        yes
PUT    clusters/[cluster]/uploads/[id]                  login      no         yes        yes        yes
DELETE clusters/[cluster]/uploads/[id]                  login      no         yes        yes        yes
GET    clusters/[cluster]/usage                         login      yes        no         yes        yes
GET    clusters/[cluster]/usage/writes                  login      yes        no         yes        yes
POST   clusters/[cluster]/values                        login      yes        no         yes        yes
GET    clusters/[cluster]/watchers                      login      no         no         yes        yes
GET    clusters/[cluster]/watches                       login      no         yes        yes        yes
POST   clusters/[cluster]/watches                       login      no         yes        yes        yes
GET    console                                          login      yes        yes        yes        yes
GET    health                                           yes        yes        yes        yes        yes
GET    health/ready                                     yes        yes        yes        yes        yes
POST   login                                            yes        yes        yes        yes        yes
GET    login/oidc                                       yes        yes        yes        yes        yes
GET    login/oidc/back                                  yes        yes        yes        yes        yes
POST   logout                                           yes        yes        yes        yes        yes
GET    me                                               yes        yes        yes        yes        yes
GET    metrics                                          login      yes        no         no         yes
GET    openapi.json                                     login      yes        yes        yes        yes
GET    settings/reload                                  login      no         no         no         yes
POST   settings/reload                                  login      no         no         no         yes
PUT    me/password                                      login      yes        yes        yes        yes
GET    settings/storage                                 login      no         no         no         yes
GET    settings/storage/clusters                        login      no         no         no         yes
POST   settings/storage/deletions                       login      no         no         no         yes
GET    settings/roles                                   login      no         no         no         yes
GET    settings/users                                   login      no         no         no         yes
POST   settings/users                                   login      no         no         no         yes
PUT    settings/users/[name]                            login      no         no         no         yes
DELETE settings/users/[name]                            login      no         no         no         yes
GET    settings/watches/[id]                            login      no         no         no         yes
DELETE settings/watches/[id]                            login      no         no         no         yes
GET    settings/archive                                 login      no         no         no         yes
POST   settings/archive                                 login      no         no         no         yes
POST   settings/archive/takeover                        login      no         no         no         yes
GET    settings/clusters                                login      no         no         no         yes
POST   settings/clusters                                login      no         no         no         yes
PUT    settings/clusters/[id]                           login      no         no         no         yes
DELETE settings/clusters/[id]                           login      no         no         no         yes
PUT    settings/clusters/[id]/identity                  login      no         no         no         yes
GET    settings/local-ensembles                         login      no         no         no         yes
GET    settings/bundled                                 login      no         no         no         yes
POST   settings/bundled/start                           login      no         no         no         yes
POST   settings/bundled/stop                            login      no         no         no         yes
PUT    settings/snapshot                                login      no         no         no         yes
DELETE settings/snapshot                                login      no         no         no         yes
POST   settings/connection-test                         login      no         no         no         yes
GET    tokens                                           login      yes        yes        yes        yes
POST   tokens                                           login      yes        yes        yes        yes
DELETE tokens/[id]                                      login      yes        yes        yes        yes
POST   mcp                                              login      yes        yes        yes        yes
POST   zstd                                             login      yes        yes        yes        yes
`;

const expected = new Map(
  table
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/ +/))
    .map(([method, path, ...answers]) => [`${method} ${path}`, answers]),
);

const find = (wanted: string) => routes.find(({ id }) => id === wanted)!;

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
beforeAll(async () => {
  dir = await tempDir('who-may');
  server = await startInProcess(dir);
  host = startServices(
    [cluster('main', [server.port]), cluster('other', [server.port])],
    undefined,
    loginWith(roles),
  );
});
afterAll(async () => {
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

type Headers = Readonly<Record<string, string>>;
const queries: Readonly<Record<string, string>> = {
  'GET clusters/[cluster]/logs': 'member=127.0.0.1:1',
  'GET clusters/[cluster]/living/source': 'role=worker',
  'GET clusters/[cluster]/comparisons/[id]/difference': 'node=/a',
  'DELETE clusters/[cluster]/protobuf': 'name=a.proto',
  'GET clusters/[cluster]/saved-watches/differences': 'watch=/a',
};

function ask(route: Route, headers: Headers, of = 'main'): Promise<Answered> {
  const { id } = route;
  const body = id.endsWith('[cluster]/commands')
    ? { member: `127.0.0.1:${server.port}`, word: 'srst' }
    : (bodies[id] ?? null);
  const params = { cluster: of, stream: 'unknown', id: 'unknown', name: 'unknown', seq: '0' };
  return askRoute(route, { headers, params, body, query: `path=/a&${queries[id] ?? ''}` });
}

const wordFor = (code: string | null): string =>
  code === 'LOGIN_REQUIRED' ? 'login' : code === 'FORBIDDEN' ? 'no' : 'yes';
const headersOf = (who: Who): Headers => (who === 'nobody' ? {} : asUser(who));

const isOpen = (id: string): boolean => expected.get(id)?.[0] === 'yes';

test('the table has exactly one row for each route', () => {
  expect([...expected.keys()].sort()).toEqual(routes.map(({ id }) => id).sort());
});

test.each(routes)('$id allows and denies users as the table specifies', async (route) => {
  const answers: string[] = [];
  for (const who of people) answers.push(wordFor((await ask(route, headersOf(who))).code));
  expect(answers).toEqual(expected.get(route.id));
});

test('rejects expired, revoked and unknown tokens, forged proxy headers and foreign origins', async () => {
  const { tokens } = accounts();
  const make = (name: string, ends: number | null) =>
    tokens.add({ name, owner: 'operator', groups: [], limits: null, ends })!;
  const ended = make('ended', Date.now() - 1);
  const removed = make('removed', null);
  const good = make('good', null);
  tokens.remove('removed', 'operator');
  const unknown = `${good.slice(0, -1)}${good.endsWith('a') ? 'b' : 'a'}`;
  const { [trustedProxyHeader]: _, ...forged } = asUser('operator', 'sre');
  const ways: Headers[] = [ended, removed, unknown].map((text) => ({ authorization: `Bearer ${text}` }));
  for (const route of routes) {
    for (const headers of [...ways, forged])
      expect((await ask(route, headers)).code === 'LOGIN_REQUIRED', route.id).toBe(!isOpen(route.id));
    const foreign = { ...asUser('operator'), origin: 'https://evil.example' };
    expect((await ask(route, foreign)).code, route.id).toBe('BAD_ORIGIN');
  }
  expect((await ask(find('GET clusters'), { authorization: `Bearer ${good}` })).status).toBe(200);
});

test('a cluster that the user may not access responds as if it did not exist', async () => {
  for (const route of routes.filter(({ id }) => id.includes('[cluster]'))) {
    const theirs = await ask(route, asUser('owner'), 'other');
    const none = await ask(route, asUser('owner'), 'absent');
    expect(theirs.code, route.id).toBe('UNKNOWN_CLUSTER');
    expect(theirs.text.replaceAll('other', 'absent')).toBe(none.text);
  }
  const { text } = await ask(find('GET clusters'), asUser('owner'));
  expect(JSON.parse(text).clusters.map(({ id }: { id: string }) => id)).toEqual(['main']);
});

test('rejects paths that only resemble the user’s own path', async () => {
  // The fifth and sixth paths use letters that only look like the a of /a.
  const paths = [
    '/a/../b',
    '/a/./../b',
    '/a/..',
    '/a//b',
    '/\u0430',
    '/\uff41',
    '/A',
    '/ab',
    '/a%2F..%2Fb',
    '/a\0/b',
  ];
  const headers = asUser('owner');
  const params = { cluster: 'main' };
  for (const path of paths) {
    const query = `path=${encodeURIComponent(path)}`;
    for (const id of ['GET clusters/[cluster]/node', 'GET clusters/[cluster]/children'])
      expect((await askRoute(find(id), { headers, params, query })).status, path).toBeOneOf([400, 403]);
    for (const [id, body] of [
      ['PUT clusters/[cluster]/data', { path, data: null, version: -1 }],
      ['POST clusters/[cluster]/jobs', { kind: 'deleteTree', paths: [path] }],
    ] as const)
      expect((await askRoute(find(id), { headers, params, body })).status, path).toBeOneOf([400, 403]);
  }
});
