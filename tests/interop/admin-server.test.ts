import http from 'node:http';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { parseJsonExactly } from '@/lib/services/core/probes/sources/json';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { memberKinds, startMember, type MemberKind } from '../support/member';
import { freePorts } from '../support/ports';
import { until } from '../support/wait';

/**
 * Sends every command to the AdminServers of Apache 3.8.0 and of our server after the same writes: on a standalone
 * server, a leader, a follower, an observer, and members that lost their quorum. Compares the fields, their order, the
 * value types, and the values that have no reason to differ.
 */

/** Every command name and alias. Commands that change state come last. */
const commands = [
  'configuration conf config connections cons dirs dump environment env envi get_trace_mask gtmk hash',
  'initial_configuration icfg is_read_only isro last_snapshot lsnp leader lead monitor mntr observers obsr ruok',
  'server_stats srvr stats stat system_properties sysp voting_view watches wchc watches_by_path wchp watch_summary',
  'wchs zabstate set_trace_mask stmk?traceMask=9007199254740993 stmk?traceMask=x nonsense connection_stat_reset crst',
  'observer_connection_stat_reset orst stat_reset srst',
]
  .join(' ')
  .split(' ');

/** Commands whose responses are byte-identical once ports, folders and ids are replaced. */
const same = new Set(
  [
    'configuration is_read_only leader ruok voting_view watches watches_by_path watch_summary zabstate set_trace_mask',
    'stmk?traceMask=9007199254740993 stmk?traceMask=x nonsense connection_stat_reset observer_connection_stat_reset',
    'stat_reset get_trace_mask',
  ]
    .join(' ')
    .split(' '),
);

/** A member's responses by command, without the parts that differ between two starts of the same server. */
type Answers = ReadonlyMap<string, { readonly status: number; readonly type: string; readonly text: string }>;

async function askAll(member: EnsembleMember, adminPort: number): Promise<Answers> {
  const answers = new Map<string, { status: number; type: string; text: string }>();
  for (const command of commands) {
    const response = await fetch(`http://127.0.0.1:${adminPort}/commands/${command}`);
    const { status, headers } = response;
    const text = (await response.text())
      .replaceAll(member.dataDir, 'DATA')
      // Session ids, and ports.
      .replace(/\b\d{17,19}\b/g, (id) => (id === '9007199254740993' ? id : 'SESSION'))
      .replace(/(?<![.\d])\d{5}(?![.\d])/g, 'PORT');
    answers.set(command, { status, type: headers.get('content-type') ?? '', text });
  }
  return answers;
}

type Shape = string | readonly Shape[];

/**
 * Jackson takes the order of these fields from reflection and hash tables, so it differs even between starts of
 * Apache's server.
 */
const unordered = new Set(['server_stats', 'monitor', 'quorum_address', 'election_address']);

/** Sorts the lines of both addresses, for the same reason. */
const withSortedAddresses = (text: string): string =>
  text.replace(/(?<=_address" : \{\n)[^}]*(?=\n *\})/g, (fields) => fields.split(/,\n/).sort().join(',\n'));

/**
 * Returns the field names and types in order. `double` is a number that Java writes with a fraction. A list has the
 * shape of its first item.
 */
function shapeOf(value: unknown, name: string): Shape {
  if (Array.isArray(value)) return ['list', ...value.slice(0, 1).map((item) => shapeOf(item, ''))];
  if (value === null) return 'null';
  if (typeof value === 'string' && value.startsWith('double ')) return 'double';
  if (typeof value !== 'object') return typeof value;
  const fields = Object.entries(value).map(([field, inner]): Shape => [field, shapeOf(inner, field)]);
  return unordered.has(name) ? fields.sort() : fields;
}

function parsed(text: string): Record<string, unknown> {
  const marked = text
    .replace(/ : (-?\d+\.\d+(?:E-?\d+)?)(?=,?\n)/g, ' : "double $1"')
    .replace(/(?<=[ [])(SESSION|PORT)(?=[ ,\n])/g, '0');
  return parseJsonExactly(marked) as Record<string, unknown>;
}

/** Properties of the JVM and of its command line. */
const isJavas = (name: string): boolean =>
  /^(java|jdk|sun|jetty|native|(file|std(in|out|err))\.encoding|user\.(language|timezone)|user\.country)/.test(
    name,
  );

const newerFigures = /^(op_count|ttl_node|restore|snapshot_(error|rate_limited))_|_restore_time$/;

function comparable(text: string): Record<string, unknown> {
  const fields = parsed(text);
  // Apache returns null on an ensemble member and the text on a standalone server. Ours always returns the text.
  if (fields.initial_configuration === null) fields.initial_configuration = '';
  for (const name of Object.keys(fields)) {
    if (fields.command === 'system_properties' && isJavas(name)) delete fields[name];
    // Each server decides how often it times an acknowledgement, and an Apache member counts its own writes to
    // /zookeeper/config. Only our server has the metrics of 3.9 and 3.10.
    if (
      fields.command === 'monitor' &&
      (/_ack_latency$|_zookeeper_write_per_namespace$/.test(name) || newerFigures.test(name))
    )
      delete fields[name];
  }
  const expiries = fields.expiry_time_to_session_ids as Record<string, unknown[]> | undefined;
  // Expiry times differ between servers, and Apache keeps the times at which nothing expires.
  if (expiries !== undefined) fields.expiry_time_to_session_ids = Object.values(expiries).flat();
  return fields;
}

function compare(apache: Answers, ours: Answers): void {
  for (const command of apache.keys()) {
    const theirs = apache.get(command)!;
    const own = ours.get(command)!;
    expect([own.status, own.type], command).toEqual([theirs.status, theirs.type]);
    if (same.has(command))
      expect(withSortedAddresses(own.text), command).toBe(withSortedAddresses(theirs.text));
    const name = command === 'monitor' || command === 'mntr' ? 'monitor' : '';
    const [theirFields, ownFields] = [theirs, own].map(({ text }) => comparable(text));
    expect(shapeOf(ownFields, name), command).toEqual(shapeOf(theirFields, name));
  }
}

const equalMetrics = ['server_state', 'peer_state', 'znode_count', 'watch_count', 'ephemerals_count'].concat(
  ['approximate_data_size', 'global_sessions', 'quorum_size', 'learners', 'synced_followers'],
  ['synced_observers', 'synced_non_voting_followers', 'pending_syncs', 'observer_master_id'],
  ['proposal_count', 'commit_count', 'learner_proposal_received_count', 'learner_commit_received_count'],
  ['revalidate_count', 'connection_request_count', 'connection_rejected', 'connection_revalidate_count'],
  ['cnt_connection_token_deficit', 'stale_sessions_expired', 'cnt_node_created_watch_count'],
  ['cnt_node_deleted_watch_count', 'cnt_node_changed_watch_count', 'cnt_node_children_watch_count'],
);

/** The exact counts depend on how the elections went. Whether they are above zero depends only on the role. */
const countedMetrics = ['looking_count', 'cnt_unavailable_time', 'cnt_leader_unavailable_time'].concat([
  'cnt_election_time',
  'cnt_follower_sync_time',
  'cnt_observer_sync_time',
]);

function compareMetrics(apache: Answers, ours: Answers): void {
  const [theirs, own] = [apache, ours].map((answers) => parsed(answers.get('monitor')!.text));
  for (const name of equalMetrics) expect(own![name], name).toEqual(theirs![name]);
  for (const name of countedMetrics) expect(Number(own![name]) > 0, name).toBe(Number(theirs![name]) > 0);
}

/**
 * Creates one ephemeral and watches of every kind on each member, and enough writes to log a digest and time an
 * acknowledgement.
 */
async function exercise(ensemble: MixedEnsemble, ids: readonly number[]): Promise<void> {
  for (const id of ids) {
    const client = ensemble.client([id], 30_000);
    await client.create(`/app${id}`, Buffer.from('x'), openAcl, 'persistent');
    await client.create(`/app${id}/e`, Buffer.from('y'), openAcl, 'ephemeral');
    const value = Buffer.from('z');
    await Promise.all(Array.from({ length: 300 }, () => client.setData(`/app${id}`, value, -1)));
    await client.exists(`/app${id}`, true);
    await client.exists('/nowhere', true);
    await client.getChildren(`/app${id}`, true);
  }
}

interface Replies {
  readonly answers: ReadonlyMap<number, Answers>;
  /** The responses after all voters but one were killed. */
  readonly orphaned: ReadonlyMap<number, Answers>;
}

/**
 * Starts `size` members of one kind and queries them. With several members, the last is the leader and the first an
 * observer.
 */
async function query(kind: MemberKind, size: number): Promise<Replies> {
  const adminPorts = await freePorts(size);
  const ids = Array.from({ length: size }, (_, index) => index + 1);
  const ensemble = await MixedEnsemble.start({
    kinds: ids.map(() => kind),
    observers: size > 1 ? [1] : [],
    configOf: (id) => ({
      'admin.enableServer': true,
      'admin.serverAddress': '127.0.0.1',
      'admin.serverPort': adminPorts[id - 1]!,
    }),
  });
  const everybody = async (of: readonly number[]): Promise<Map<number, Answers>> => {
    const reported = new Map<number, Answers>();
    for (const id of of) reported.set(id, await askAll(ensemble.member(id), adminPorts[id - 1]!));
    return reported;
  };
  try {
    await exercise(ensemble, ids);
    await ensemble.settled();
    const answers = await everybody(ids);
    if (size === 1) return { answers, orphaned: new Map() };
    for (const id of ids.slice(1, -1)) await ensemble.member(id).kill();
    const left = [1, size];
    for (const id of left)
      await until(`server ${id} serves nobody`, async () =>
        (await ensemble.member(id).role()) === null ? true : undefined,
      );
    return { answers, orphaned: await everybody(left) };
  } catch (error) {
    throw new Error(ensemble.members.map((member) => member.output().slice(-2_000)).join('\n---\n'), {
      cause: error,
    });
  } finally {
    await ensemble.stop();
  }
}

async function queryBoth(size: number): Promise<{ readonly apache: Replies; readonly ours: Replies }> {
  return { apache: await query('apache', size), ours: await query('zoodeck', size) };
}

test('a standalone server answers every command like Apache’s', async () => {
  const { apache, ours } = await queryBoth(1);
  compare(apache.answers.get(1)!, ours.answers.get(1)!);
  compareMetrics(apache.answers.get(1)!, ours.answers.get(1)!);
});

/** Methods and URL variants that a script might send. */
const requests = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'TRACE', 'OPTIONS', 'PATCH']
  .map((method) => [method, '/commands/ruok'])
  .concat(
    [
      ['/', '/commands', '/commands/', '/commands?x=1', '/commandsx', '/commands//ruok', '/commands/ruok/'],
      ['/commands/ruok/x', '/commands/RUOK', '/commands/%72uok', '/commands/ruok?a=b', '/commands/ruok;a=b'],
      [
        '/commands;a/ruok',
        '/commands/ruok#x',
        '/commands/../commands/ruok',
        '/commands/./ruok',
        '/../commands',
      ],
      ['/commands/stmk?traceMask=', '/commands/stmk?tracemask=1', '/commands/stmk?traceMask=5&traceMask=7'],
      ['/commands/%', '/commands/%0a', '/favicon.ico'],
    ]
      .flat()
      .map((path) => ['GET', path]),
  );

/** Returns the status, and the body unless it is an error page. */
function requested(port: number, method: string, path: string, body = ''): Promise<string> {
  return new Promise((resolve, reject) => {
    const headers = body === '' ? {} : { 'Content-Length': body.length };
    const options = { host: '127.0.0.1', port, method, path, headers, agent: false };
    const request = http.request(options, (response) => {
      let text = '';
      response.on('data', (chunk: Buffer) => (text += chunk.toString()));
      response.on('end', () => resolve(`${response.statusCode} ${response.statusCode === 200 ? text : ''}`));
    });
    request.once('error', reject).end(body);
  });
}

/** Matches the commands of 3.9 and 3.10 in the list of all commands. */
const newerCommands = /<a href="[^"]*">(restore|shed_connections|snapshot)<\/a>\n<br\/>\n/g;

test('handles other HTTP methods, bodies and URL variants like Apache’s server', async () => {
  const members = await Promise.all(memberKinds.map((kind) => startMember(kind, { admin: true })));
  try {
    const [apache, ours] = await Promise.all(
      members.map(async ({ adminPort }) => {
        const found: string[] = [];
        for (const [method = '', path = ''] of requests) {
          const answer = await requested(adminPort!, method, path);
          found.push(`${method} ${path}: ${answer.replaceAll(newerCommands, '')}`);
        }
        found.push(await requested(adminPort!, 'GET', '/commands/ruok', 'a body'));
        return found;
      }),
    );
    expect(ours).toEqual(apache);
  } finally {
    for (const member of members) await member.stop();
  }
});

const roles = { observer: 1, follower: 2, leader: 4 };

test('ensemble members answer like Apache’s in each role, and after losing the quorum', async () => {
  const { apache, ours } = await queryBoth(4);
  for (const [role, id] of Object.entries(roles)) {
    const theirs = apache.answers.get(id)!;
    const own = ours.answers.get(id)!;
    for (const answers of [theirs, own]) expect(parsed(answers.get('monitor')!.text).server_state).toBe(role);
    compare(theirs, own);
    compareMetrics(theirs, own);
  }
  for (const id of [roles.observer, roles.leader]) {
    const theirs = apache.orphaned.get(id)!;
    const own = ours.orphaned.get(id)!;
    // Apache's AdminServer fails with a Java error page, because it has no running server to query.
    expect(theirs.get('monitor')!.status).toBe(500);
    expect(parsed(own.get('monitor')!.text).error).toContain('not currently serving');
    const others = [theirs, own].map(
      (answers) => new Map([...answers].filter(([command]) => !['monitor', 'mntr'].includes(command))),
    );
    compare(others[0]!, others[1]!);
  }
});
