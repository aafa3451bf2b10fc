import { beforeAll, expect, test } from 'vitest';
import type { ChangeResponse, ChangesResponse } from '@/lib/api/changes';
import type { CommandList } from '@/lib/api/commands';
import type { JobsResponse, JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { undoCommands } from '@/lib/shell/changes';
import { terminalLines } from '@/lib/shell/lines';
import { splitWords } from '@/lib/shell/words';
import { complete } from '@/components/terminal/commands/complete';
import { runCommand } from '@/server/tools/cli/commands';
import { cluster } from '../../support/console-host';
import { createChildren } from '../../support/other-client';
import { asUser, rulesWith } from '../../support/people';
import { askRoute, routes } from '../../support/routes';
import { serviceScene } from '../../support/service-scene';
import { apiOf, sendTo, typeInto, type Answer } from '../../support/terminal';

const scene = serviceScene(
  'terminal',
  (port) => [
    cluster('main', [port]),
    cluster('frozen', [port], { readOnly: true }),
    { ...cluster('prod', [port], { requireReason: true }), production: true },
    // Only one test uses it, so its list of jobs starts empty.
    cluster('spare', [port]),
  ],
  rulesWith(
    [
      { name: 'all', who: ['user:ann', 'user:bob'], can: ['all'] },
      { name: 'part', who: ['user:pat'], on: { paths: ['/app/**'] }, can: ['read'] },
    ],
    { masked: [{ paths: ['/app/key'] }], approval: [{ paths: ['/live/**'] }] },
  ),
);
const typing =
  (user: string, id: string) =>
  (text: string, ...answers: Answer[]) =>
    typeInto(id, text, answers, asUser(user));
const ann = typing('ann', 'main');
const pat = typing('pat', 'main');
const prod = typing('ann', 'prod');
const send = sendTo('main', asUser('ann'));
const newest = async (id: string) =>
  (await sendTo(id, asUser('ann'))<ChangesResponse>('changes')).changes[0]!;
const reaches = (id: string, state: JobView['state']) =>
  expect.poll(async () => (await send<JobView>(`jobs/${id}`)).state).toBe(state);

beforeAll(async () => {
  for (const path of [
    '/app',
    '/app/key',
    '/live',
    '/wide',
    '/two words',
    '/two words/one',
    '/two words/only',
  ])
    await scene.client.create(path, Buffer.from('old'), openAcl, 'persistent');
  await createChildren(
    scene.client,
    '/wide',
    Array.from({ length: 1_001 }, (_, index) => `n${index}`),
    Buffer.of(0xff),
  );
  expect(await ann('setquota -n 5 -B 900 /app')).toBe('(changed)');
});

test('reads print what zkCli prints', async () => {
  const names = [
    'ls',
    'ls -s',
    'ls -R',
    'get -s',
    'get -b',
    'get -x -s',
    'stat',
    'getAcl -s',
    'sync',
    'getAllChildrenNumber',
    'listquota',
  ];
  for (const line of [...names.map((name) => `${name} /app`), 'whoami', 'config'])
    expect(await ann(line), line).toBe((await runCommand(scene.client, splitWords(line))).text);
});

test.each([
  ['get /none', 'Node does not exist: /none'],
  ['create /app', 'Node already exists: /app'],
  ['delete /app', 'Node not empty: /app'],
  ['delete -v 4 /app/key', 'version No is not valid : /app/key'],
  ['set -v 4 /app x', 'version No is not valid : /app'],
  ['deleteall /', 'BAD_PATH'],
  ['ls app\nls /', 'Path must start with / character\n(skipped)'],
  ['create /never\nset /app "x', 'a quote is left open, or no blank follows it, in: "x'],
  ['addauth digest a:b', '(shared)'],
  ['close', '(shared)'],
  ['reconfig -file members.cfg', '(stepwise)'],
  ['reconfig -remove 1', '(standalone)'],
  ['get /wide/n1', '(binary)'],
  ['get /app/key', '(masked)'],
  ['get -b /app/key', '(masked)'],
  ['get -b /wide/n1', '/w=='],
  ['set -b /wide/n2 /wAB\nget -b /wide/n2', '(changed)\n/wAB'],
  ['set -b /wide/n2 !', '-b needs a value in base64'],
  ['# only a comment', ''],
  ['[zk: localhost:2181(CONNECTED) 0] get /app\r\nold\r\n', 'old\n(outputIgnored)'],
  ['[zk: other:2181(CONNECTED) 0] create /never', '(askOtherCluster)\n(declined)'],
  ['zkCli.sh -server other:2181 create /never', '(otherCluster)'],
  ['zkCli.sh -server other:2181\ncreate /never', '(otherCluster)\n(skipped)'],
  ['echo ruok | nc other 2181', '(otherCluster)'],
  ['create /never\nzkCli.sh -server $ZK ls /', '(needsShell)'],
  ['zkCli.sh addauth digest a:b', '(shared)'],
  ['redo 0', 'Command index out of range'],
  ['get /app\nredo 0\nhistory', 'old\nget /app\nold\n0 - get /app\n1 - history'],
  ['setAcl /app world:anyone:r', '(askLockout)\n(declined)'],
])('%j prints %j', async (line, printed) => {
  expect(await ann(line)).toBe(printed);
});

test('runs its own copied commands, and asks once about a prompt from another cluster', async () => {
  const { clusters } = JSON.parse(
    (
      await askRoute(
        routes.find(({ id }) => id === 'GET clusters')!,
        { headers: asUser('ann') },
      )
    ).text,
  );
  const [host, port] = clusters[0].members[0].split(':');
  expect(await ann(`zkCli.sh -server ${host}:${port} get /app\nhistory`)).toBe(
    'old\n0 - get /app\n1 - history',
  );
  expect(await ann(`zkCli.sh -server ${host}:${port}/app get /key`)).toBe('(otherCluster)');
  expect(await ann(`echo ruok | nc ${host} ${port}`)).toBe(`${host}:${port}\nimok`);
  const line = '[zk: other:2181(CONNECTED) 0] get /app\n';
  expect(await ann(line + line, 'yes')).toBe('(askOtherCluster)\nyes\nold\nold');
});

test('zkCli also supports the newer options', async () => {
  const run = (line: string) => runCommand(scene.client, splitWords(line));
  await run('set -b /wide/n3 /wAB');
  expect((await scene.client.getData('/wide/n3')).value.data).toEqual(Buffer.of(0xff, 0, 1));
  await run('addWatch -m PERSISTENT /wide/n3');
  await expect(run('removewatches -r /wide/n3')).rejects.toMatchObject({ code: 'NOWATCHER' });
  expect((await run('removewatches -p /wide/n3')).text).toContain('PersistentWatchRemoved');
});

test('truncates long lists and shows a notice', async () => {
  expect(await ann('ls /wide')).toMatch(/^\[(n\d+, ){999}n\d+\]\n\(some\)$/);
  expect(await ann('ls -R /wide')).toMatch(/^(.+\n){1000}\(first\)$/);
});

test('a deletion requires a typed yes and ignores a pasted one', async () => {
  const spare = typing('ann', 'spare');
  await spare('create /gone\ncreate /gone/too');
  expect(await spare('deleteall /gone\nyes', 'no')).toBe('(planned 2)\n(askPlan)\nno\n(declined)\n(skipped)');
  expect((await sendTo('spare', asUser('ann'))<JobsResponse>('jobs')).jobs).toEqual([]);
  expect(await spare('deleteall /gone\nls /gone', 'yes')).toContain(
    '(done 2)\n(changed)\nNode does not exist',
  );
  expect(await newest('spare')).toMatchObject({ kind: 'deleteTree', name: 'ann', path: '/gone' });
});

test('reports what happened to a plan while its confirmation was pending', async () => {
  await ann('create /busy\ncreate /busy/child');
  const changed = () => ann('set /busy newer').then(() => 'yes');
  expect(await ann('deleteall /busy', changed)).toContain('(unfinished)');
  expect(await ann('get /busy')).toBe('newer');
  await ann('create /busy/child');
  const runElsewhere = async () => {
    const [job] = (await send<JobsResponse>('jobs')).jobs;
    await send(`jobs/${job!.id}`, { method: 'POST', body: { confirm: 'busy' } });
    return 'no';
  };
  expect(await ann('deleteall /busy', runElsewhere)).toContain('(begun)');
  const [begun] = (await send<JobsResponse>('jobs')).jobs;
  await reaches(begun!.id, 'done');
});

test('enforces roles, path restrictions and read-only clusters', async () => {
  expect(await ann('create -e /mine\ngetEphemerals')).toBe('Created /mine\n(ephemeral)\n[/mine]');
  expect(await pat('ls /\nls -R /\ngetEphemerals\nget /')).toBe('[app]\n/app\n/app/key\n[]\n(onlyBelow)');
  for (const line of ['get /live', 'get /none', 'cons', 'whoami'])
    expect(await pat(line), line).toContain('FORBIDDEN');
  for (const line of [
    'set /app x',
    'create /app/x',
    'deleteall /app',
    'delquota /app',
    'setAcl /app world:anyone:ra',
    'srst',
  ]) {
    expect(await pat(line), line).toContain('FORBIDDEN');
    expect(await typing('ann', 'frozen')(line), line).toContain('READ_ONLY_CLUSTER');
  }
  expect(await complete(apiOf('main', asUser('pat')), [], 'ls /')).toEqual({ text: 'ls /app', choices: [] });
});

test('a production cluster asks to confirm each change, and the history records the reason', async () => {
  expect(await prod('create /p', 'yes', ' ')).toContain('(declined)');
  expect(await prod('create /p\nset /p x', 'yes', 'ticket 7', 'yes')).toContain('(changed)');
  expect(await newest('prod')).toMatchObject({ kind: 'set', name: 'ann', reason: 'ticket 7' });
  expect(await prod('delete /p', 'yes')).toContain('(declined)');
  expect(await prod('delete /p', 'p', 'tidy')).toContain('(done 1)');
});

test('a change that needs approval waits for a second person', async () => {
  expect(await ann('set /live new\nls /', 'yes', 'why')).toContain('(waits)\n(skipped)');
  expect(await ann('get /live')).toBe('old');
  const [job] = (await send<JobsResponse>('jobs')).jobs;
  await sendTo('main', asUser('bob'))(`jobs/${job!.id}/approval`, {
    method: 'POST',
    body: { decision: 'approve' },
  });
  await expect.poll(() => ann('get /live')).toBe('new');
  await reaches(job!.id, 'done');
});

test.each([
  ['listq', 'listquota ', []],
  ['dele', 'delete', ['delete', 'deleteall']],
  ['get -s /ap', 'get -s /app', []],
  ['get /app', 'get /app/key', []],
  ['get /app/key', 'get /app/key', []],
  ['ls /tw', "ls '/two words'", []],
  ["ls '/two words'/", "ls '/two words/on", ['one', 'only']],
  ["ls '/two words/onl", "ls '/two words/only'", []],
  ['ls /none/', 'ls /none/', []],
  ['mntr ', 'mntr zk:1 ', []],
])('Tab completes %j to %j', async (typed, text, choices) => {
  expect(await complete(apiOf('main', asUser('ann')), ['zk:1'], typed)).toEqual({ text, choices });
});

const shown = ({ commands, why }: CommandList): string => why ?? terminalLines(commands)!;

async function commandsOf(body: object): Promise<string> {
  const { id } = await send<JobView>('jobs', { method: 'POST', body });
  await reaches(id, 'planned');
  return shown(await send(`jobs/${id}/commands`));
}

test('a plan is shown as commands, without masked values', async () => {
  const move = (path: string, from = 'main') =>
    commandsOf({ kind: 'moveTree', from: { cluster: from, paths: [path] }, to: '/to' });
  await ann('create /from "a b"\ncreate /from/x');
  expect(await move('/from')).toBe("create /to 'a b'\ncreate /to/x\ndelete -v 0 /from/x\ndelete -v 0 /from");
  expect([await move('/app'), await move('/wide'), await move('/from', 'prod')]).toEqual([
    'hidden',
    'tooMany',
    'twoClusters',
  ]);
  expect(await commandsOf({ kind: 'deleteTree', paths: ['/wide'] })).toBe('deleteall /wide');
  const acl = [{ scheme: 'world', id: 'anyone', permissions: ['ADMIN', 'READ'] }];
  expect(await commandsOf({ kind: 'aclTree', paths: ['/app'], acl })).toBe('setAcl -R /app world:anyone:ra');
});

test('an undo is shown as a command', async () => {
  for (const [line, undo] of [
    ['create /u a', 'delete -v 0 /u'],
    ['set /u b', 'set -v 1 /u a'],
    ['setAcl /u world:anyone:ra', 'setAcl -v 1 /u world:anyone:cdrwa'],
    ['setquota -n 3 /u', 'delquota /u'],
    ['setquota -n 4 -b 9 /u', 'setquota -n 3 /u\ndelquota -b /u'],
    ['set /app/key new', 'hidden'],
  ] as const) {
    await ann(line);
    expect(shown(undoCommands(await send<ChangeResponse>(`changes/${(await newest('main')).id}`)))).toBe(
      undo,
    );
  }
});

test('get, set and create use the declared encoding', async () => {
  const hexAt = async (path: string) => (await scene.client.getData(path)).value.data!.toString('hex');
  await send('encodings', { method: 'PUT', body: { path: '/legacy', encoding: 'gbk' } });
  expect(await ann('create /legacy 订单')).toBe('(writtenIn)\nCreated /legacy');
  expect([await hexAt('/legacy'), await ann('get /legacy')]).toEqual(['b6a9b5a5', '订单\n(readIn)']);
  expect(await ann('set /legacy 系统')).toBe('(writtenIn)\n(changed)');
  expect([await ann('set /legacy 😀'), await ann('create /legacy/a 😀')]).toEqual(['(lacked)', '(lacked)']);
  expect(await hexAt('/legacy')).toBe('cfb5cdb3');
  expect(await ann('set -b /legacy /w==\nget /legacy')).toBe('(changed)\n(binary)');
  await ann('create /undeclared\nset -b /undeclared tqm1pQ==');
  expect([await ann('set /undeclared 订单'), await hexAt('/undeclared')]).toEqual([
    '(overUndecoded)',
    'b6a9b5a5',
  ]);
});
