import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { choiceOf, type Query } from '@/components/recovery/choice';
import { firstSteps, stepsOf, recoveryVerdictOf } from '@/components/recovery/steps';
import type { OutageEnd, RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import type { RestorableSpan } from '@/lib/api/recovery-span';
import { commandOf } from '../../faults/recovery/page';
import { Random } from '../../sim/random';
import { removeDir, tempDir } from '../../support/temp';

const served = (zxid: string, at = 10_000) => ({ at, role: 'follower', zxid }) as const;

const member = (id: number, more: Partial<RecoveryMember> = {}): RecoveryMember => ({
  name: `zk${id}:2181`,
  host: `zk${id}`,
  address: `zk${id}:2181`,
  serverId: String(id),
  isObserver: false,
  dataDir: '/data',
  dataLogDir: '/data',
  state: 'stopped',
  isFailing: false,
  stoppedAt: null,
  advice: null,
  isUnseen: false,
  lastServed: served('0x200000005'),
  beforeOutage: served('0x200000005'),
  ...more,
});

const open = {
  since: 20_000,
  incidentSince: 20_000,
  hasLostData: false,
  stoppedAt: 21_000,
  znodes: 50,
  end: null,
};

const viewWith = (more: Partial<RecoveryResponse> = {}): RecoveryResponse => ({
  at: 30_000,
  kind: 'ensemble',
  isBundled: false,
  chroot: '',
  situation: 'stopped',
  members: [member(1), member(2), member(3)],
  epochs: { highest: 2, suggested: 10_002 },
  outage: open,
  ...more,
});

function planOf(view: RecoveryResponse, query: Partial<Query> = {}, spans: RestorableSpan[] = []) {
  const choice = choiceOf(view, spans, {
    plan: null,
    member: null,
    source: null,
    at: null,
    out: '/out',
    since: null,
    ...query,
  });
  const steps = stepsOf(view, choice);
  return {
    choice,
    ids: steps.map(({ id }) => id),
    verdict: recoveryVerdictOf(view, choice),
    done: steps.filter(({ state }) => state === 'done').map(({ id }) => id),
    texts: (id: string) => steps.find((step) => step.id === id)?.commands.map(({ text }) => text) ?? [],
  };
}

async function scratch(): Promise<string> {
  const home = await tempDir('commands');
  onTestFinished(() => removeDir(home));
  return home;
}

function plant(folder: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(path.join(folder, 'version-2'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
}

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) =>
      path
        .relative(folder, path.join(parentPath, name))
        .replace(/\.\d{9,}/, '.old')
        .replace(/-\d{9,}/, ''),
    )
    .sort();

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'the commands work with any folder names, and delete nothing (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const home = await scratch();
    const pieces = [
      ' ',
      "'",
      '"',
      '$HOME',
      '`id`',
      '$(id)',
      ';',
      '*',
      '\\',
      '&',
      '>x',
      '数据',
      '-',
      '#',
      '~',
    ];
    const nameOf = (start: string) => start + Array.from({ length: 5 }, () => random.pick(pieces)).join('');
    const dataDir = path.join(home, nameOf('data'));
    const dataLogDir = seed % 2 === 0 ? dataDir : path.join(home, nameOf('logs'));
    const id = random.int(4, 255);
    const out = path.join(home, 'out');
    const members = [member(id, { dataDir, dataLogDir }), member(1), member(2, { isObserver: true })];
    const { texts } = planOf(viewWith({ members }), { out });
    const run = (text: string) => spawnSync('sh', ['-c', text], { cwd: home }).status;

    const words = execFileSync('sh', ['-c', `zkData() { printf '%s\\n' "$@"; }; ${texts('build')[1]}`]);
    const logs = dataDir === dataLogDir ? [] : ['--log-dir', dataLogDir];
    expect(words.toString().split('\n').slice(0, -1)).toEqual([
      'recover',
      'build',
      dataDir,
      ...logs,
      '--out',
      out,
      '--ids',
      `${id},1,2`,
    ]);

    plant(dataDir, { 'version-2/snapshot.1': 'old' });
    plant(dataLogDir, { 'version-2/log.1': 'old' });
    const originals = filesIn(home);
    expect(run(texts('backup')[0]!)).toBe(0);
    const before = filesIn(home);
    expect(before).toEqual(
      originals.flatMap((file) => [file, file.replace('version-2/', 'version-2.copy/')]).sort(),
    );
    expect(run(texts('install')[0]!)).not.toBe(0);
    expect(filesIn(home)).toEqual(before);

    plant(path.join(out, String(id)), { myid: String(id), 'version-2/snapshot.2': 'new' });
    expect(run(texts('install')[0]!)).toBe(0);
    const installed = ['myid', 'version-2/snapshot.2'];
    expect(filesIn(home)).toEqual(
      [
        ...before.map((file) => file.replace('version-2/', 'version-2.old/')),
        ...installed.flatMap((file) => [`${path.basename(dataDir)}/${file}`, `out/${id}/${file}`]),
      ].sort(),
    );
    expect(readFileSync(path.join(dataDir, 'myid'), 'utf8')).toBe(`${id}\n`);
  },
);

test.each(['page', 'docs'])(
  'installing keeps a linked myid, and moves nothing if the id differs or the copy fails (%s)',
  async (where) => {
    const home = await scratch();
    const data = path.join(home, 'data');
    const out = path.join(home, 'out');
    const members = [member(1, { dataDir: data, dataLogDir: data })];
    const text =
      where === 'docs' ? commandOf('install') : planOf(viewWith({ members }), { out }).texts('install')[0]!;
    const env = { ...process.env, DATA: data, LOGS: data, ID: '1', OUT: out };
    const run = (before = '') => spawnSync('sh', ['-c', before + text], { env, encoding: 'utf8' });
    plant(data, { 'version-2/log.1': 'old' });
    plant(path.join(out, '1'), { myid: '1\n', 'version-2/snapshot.2': 'new' });
    const myid = path.join(home, 'myid');
    symlinkSync(myid, path.join(data, 'myid'));

    writeFileSync(myid, '2\n');
    expect(run()).toMatchObject({ status: 1, stderr: 'myid must contain 1\n' });
    writeFileSync(myid, ' 1');
    // No file may grow, as on a full disk.
    expect(run('ulimit -f 0; ').status).not.toBe(0);
    for (const name of readdirSync(data))
      if (name.includes('.new-')) rmSync(path.join(data, name), { recursive: true });
    expect(filesIn(data)).toEqual(['version-2/log.1']);

    expect(run().status).toBe(0);
    expect(filesIn(data)).toEqual(['version-2.old/log.1', 'version-2/snapshot.2']);
    expect(readFileSync(myid, 'utf8')).toBe(' 1');
  },
);

test('a command with an unknown value does not run until its variable is set', async () => {
  const home = await scratch();
  const unknown = { dataDir: null, dataLogDir: null };
  const members = [member(1, unknown), member(2, { state: 'serving' }), member(3, { state: 'serving' })];
  const [text] = planOf(viewWith({ members, situation: 'memberFailing', outage: null })).texts('setAside');
  plant(home, { 'version-2/log.1': 'old' });
  const run = (env: object) =>
    spawnSync('sh', ['-c', text!], { cwd: home, env: { ...process.env, DATA: '', LOGS: '', ...env } }).status;
  expect(run({})).not.toBe(0);
  expect(filesIn(home)).toEqual(['version-2/log.1']);
  expect(run({ DATA: home, LOGS: home })).toBe(0);
  expect(filesIn(home)).toEqual(['version-2.old/log.1']);
});

test('the build starts from the newest source, with an epoch if the source may not know the last one', () => {
  const stale = served('0x100000009', 1_000);
  const view = viewWith({
    members: [member(1, { lastServed: stale, beforeOutage: stale }), member(2), member(5)],
  });
  const build = 'zkData recover build /data --out /out --ids 1,2,5';
  expect(planOf(view).texts('build')).toEqual([`${build} --dry-run`, build]);
  expect(planOf(view).texts('copy')).toEqual(
    [1, 5].map((id) => `ssh -- zk${id} mkdir -p /out && scp -r -- /out/${id} zk${id}:/out/`),
  );
  expect(planOf(view, { source: 'zk1:2181' }).texts('build')[1]).toBe(`${build} --epoch 10002`);
  const from = { at: 0, zxid: '0x100000001' };
  const to = { at: 9_000, zxid: '0x200000005' };
  const span = { from, to, znodes: 50, ending: null, folder: '/recorder/main' };
  expect(planOf(view, { plan: 'time', at: 5_000 }, [span]).texts('build')[1]).toBe(
    'zkData recover build /recorder/main --out /out --ids 1,2,5 --at 1970-01-01T00:00:05Z --epoch 10002',
  );
});

test('only an observed rebuild with intact data counts as recovered', () => {
  const stale = served('0x200000001', 1_000);
  const after = (end: Partial<OutageEnd>, query: Partial<Query> = {}, last: Partial<RecoveryMember> = {}) => {
    const members = [{ beforeOutage: stale }, {}, last].map((more, index) =>
      member(index + 1, { state: 'serving', ...more }),
    );
    const whole = {
      at: 25_000,
      outcome: 'intact',
      isRebuilt: true,
      epoch: 10_002,
      znodes: 50,
      ...end,
    } as const;
    const outage = { ...open, end: whole };
    const situation = last.state === 'stopped' || last.isFailing ? 'memberFailing' : 'healthy';
    const { verdict, done } = planOf(viewWith({ members, situation, outage }), query);
    return [verdict, ...done].join(' ');
  };
  expect(after({})).toBe('recovered stopAll build startAll');
  expect(after({}, {}, { state: 'stopped' })).toBe('incomplete stopAll build');
  expect(after({}, {}, { isFailing: true })).toBe('memberFailing stopAll build startAll');
  expect(after({}, {}, { state: 'stopped', lastServed: served('0x271200000001', 26_000) })).toBe(
    'memberFailing stopAll build',
  );
  expect(after({}, {}, { state: 'unlisted' })).toBe('recovered build');
  expect(after({}, { source: 'zk1:2181' })).toBe('olderSource');
  expect(after({ isRebuilt: false })).toBe('resumed');
  for (const outcome of ['empty', 'zxidBack', 'fewerZnodes', 'mayBeOlder'] as const)
    expect(after({ outcome })).toBe(outcome);
  expect(after({ outcome: 'fewerZnodes' }, { plan: 'time' })).toBe('recovered stopAll build startAll');
  // A second restore, while the members serve the first.
  expect(after({}, { plan: 'time', source: 'download', since: 24_000 })).toBe(
    'recovered stopAll unpack startAll',
  );
  expect(after({}, { plan: 'time', source: 'download', since: 26_000 })).toBe('recovered');
});

test('no data is moved aside unless a quorum serves without the member', () => {
  const offers = (situation: RecoveryResponse['situation'], name: string) => {
    const members = [member(1), member(2, { state: 'serving' }), member(3, { state: 'serving' })];
    const view = viewWith({ members, situation, outage: null });
    return planOf(view, { plan: 'member', member: name }).texts('setAside').length > 0;
  };
  expect(offers('memberFailing', 'zk1:2181')).toBe(true);
  expect(offers('memberFailing', 'zk2:2181')).toBe(false);
  for (const situation of ['noQuorum', 'unreachable', 'dataLost', 'strangers'] as const)
    expect(offers(situation, 'zk1:2181')).toBe(false);
  const first = firstSteps(viewWith()).flatMap(({ commands }) => commands.map(({ text }) => text));
  expect(first.join()).not.toContain(' mv ');
});

test('after data loss, emptied members are neither simply restarted nor used as the source', () => {
  // Elections can take the empty tree's zxid above the old one.
  const emptied = { lastServed: served('0x300000001', 40_000) };
  const outage = { ...open, since: 50_000, hasLostData: true };
  const view = viewWith({ outage, members: [1, 2, 3].map((id) => member(id, emptied)) });
  const span = (at: number, zxid: string, ending: RestorableSpan['ending']) => ({
    from: { at, zxid },
    to: { at: at + 5_000, zxid },
    znodes: 5,
    ending,
    folder: '/recorder/main',
  });
  const spans = [span(5_000, '0x200000005', 'replaced'), span(30_000, '0x300000001', null)];
  expect(firstSteps(view)).toEqual([]);
  const { verdict, done, choice } = planOf(view, { out: null }, spans);
  expect([verdict, done, choice.source.span]).toEqual(['afterLoss', ['stopAll'], spans[0]]);
  expect(planOf(view).choice.source.key).toBe('file');
  const survivor = { ...view, members: [member(1, emptied), member(2, emptied), member(3)] };
  expect(planOf(survivor, {}, spans).choice.source.key).toBe('zk3:2181');

  const outOf = (other: RecoveryResponse) => planOf(other, { out: null }).choice.out;
  const end = { at: 60_000, outcome: 'intact', isRebuilt: true, epoch: 10_002, znodes: 50 } as const;
  const rebuilt = (serving: number) =>
    viewWith({
      outage: { ...outage, hasLostData: false, end },
      members: [1, 2, 3].map((id) => member(id, { state: id <= serving ? 'serving' : 'stopped' })),
    });
  expect([outOf(viewWith()), outOf(rebuilt(2))]).toEqual([choice.out, choice.out]);
  expect(outOf(rebuilt(3))).not.toBe(choice.out);
});

test('downloaded folders need no build, and an invalid folder has no commands', () => {
  const { ids, texts } = planOf(viewWith(), { plan: 'time', source: 'download' });
  expect(ids.join(' ')).toBe('stopAll backup unpack copy install startAll verify');
  expect(texts('unpack')).toEqual(['mkdir /out && unzip "${ZIP:?}" -d /out']);
  expect(texts('copy')).toHaveLength(3);
  const invalid = planOf(viewWith(), { out: 'my folder' });
  expect(invalid.ids.filter((id) => invalid.texts(id).length === 0)).toEqual(['build', 'copy', 'install']);
});
