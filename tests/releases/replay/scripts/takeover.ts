import { mkdir, readdir } from 'node:fs/promises';
import { hostname } from 'node:os';
import path from 'node:path';
import type { RunningConsole } from '../../../support/console';
import { startWebhook } from '../../../support/webhook';
import { base64, type Api, type Reply } from '../http';
import { clusterAt, connected, type Scene, type Script } from '../scene';
import { startReceiver } from '../webhook';

type Machine = RunningConsole & { readonly api: Api };

interface ArchiveStatus {
  readonly isSaving: boolean;
  readonly nextAt: number | null;
  /** Null until the console has read the folder. */
  readonly keys: unknown;
}

const archiveFolder = 'archives/zoodeck';
const archiveName = /^\d+_([\dT-]+Z_([\da-f]{8})_([\da-f]{8})_[\da-f]{4})/;

/** Lists the archives' folder. Of an archive's name, only the number, the generation and the ending are the same in each run. */
async function storedFiles(scene: Scene): Promise<string[]> {
  const names = await readdir(path.join(scene.folder, archiveFolder));
  for (const name of names) {
    const [, middle, installation, key] = archiveName.exec(name) ?? [];
    if (middle === undefined) continue;
    scene.label(middle, 'time, installation, key, random');
    scene.label(installation!, 'installation');
    scene.label(key!, 'key');
  }
  return names.sort();
}

const saved = (api: Api): Promise<Reply<ArchiveStatus>> =>
  api.poll<ArchiveStatus>(
    'GET /settings/archive',
    ({ isSaving, nextAt, keys }) => !isSaving && nextAt === null && keys !== null,
  );

async function keepStatus(scene: Scene, step: string, { api }: Machine): Promise<void> {
  const reply = await saved(api);
  await storedFiles(scene);
  api.keep(step, 'GET /settings/archive', undefined, reply, { varies: ['last.bytes'] });
}

/** The replies of these requests show only how far the next archive happened to get. */
async function keepOutcome(step: string, { api }: Machine, request: string): Promise<void> {
  const reply = await api.send<{ generation: number; replacedBy: unknown }>(request);
  const { generation, replacedBy } = reply.body;
  api.keep(
    step,
    request,
    undefined,
    reply.status < 300 ? { ...reply, body: { generation, replacedBy } } : reply,
  );
}

const write = ({ api }: Machine, step: string, znode: string): Promise<unknown> =>
  api.step(step, 'PUT data', { path: znode, data: base64('new'), version: 0 });

function saveComparison({ api }: Machine, name: string): Promise<unknown> {
  const side = (root: string): object => ({ kind: 'tree', cluster: 'main', path: root });
  return api.must('POST saved-comparisons', { name, left: side('/a'), right: side('/b') });
}

async function keepComparisons(scene: Scene, step: string, { api }: Machine): Promise<void> {
  const { comparisons } = await api.must<{ comparisons: { name: string }[] }>('GET saved-comparisons');
  scene.keep(step, comparisons.map(({ name }) => name).sort());
}

export const takeover: Script = {
  async run(scene) {
    const { target, next } = await startReceiver(scene);
    const pager = await startWebhook();
    scene.atEnd(() => pager.stop());
    const { server, app } = await scene.apache();
    await app.fill({ '/a': 'old', '/b': 'old', '/c': 'old' });
    await mkdir(path.join(scene.folder, archiveFolder), { recursive: true });
    const key = await scene.write('archive.key', await scene.tool(null, ['zoodeck', 'archive-key']));
    const config = {
      clusters: [clusterAt(server.address)],
      alerts: [target, { type: 'webhook', name: 'pager', url: pager.url, least: 'danger' }],
      publicUrl: 'https://zoodeck.example.org',
      // An hourly archive would fall into some runs.
      archive: { folder: path.join(scene.folder, 'archives'), key: { secretFile: key }, when: 'manually' },
    };
    const start = async (name: string, prepare?: (dataDir: string) => unknown): Promise<Machine> => {
      const machine = await scene.console(config, prepare, { ZOODECK_TAKEOVER: '1' });
      scene.label(`${hostname()}:${machine.port}`, `${name} console`);
      await connected(machine.api);
      return machine;
    };

    const first = await start('first');
    await keepStatus(scene, 'first: after the start', first);
    await keepOutcome('first: take over without a successor', first, 'POST /settings/archive/takeover');
    const { change } = await first.api.must<{ change: number }>('PUT data', {
      path: '/c',
      data: base64('before the archive'),
      version: 0,
    });
    await saveComparison(first, 'Before the archive');
    await keepOutcome('first: save an archive', first, 'POST /settings/archive');
    await keepStatus(scene, 'first: after saving', first);
    await saveComparison(first, 'After the archive');
    const archive = path.join(
      archiveFolder,
      (await storedFiles(scene)).findLast((name) => archiveName.test(name))!,
    );

    const second = await start('second');
    await keepStatus(scene, 'second: restored at its start', second);
    await keepComparisons(scene, 'second: saved comparisons', second);
    await second.api.step('second: undo a change of the first', `POST changes/${change}/undo`);
    await next('second: consoleRestored fires', 'consoleRestored', second.advance);
    await second.stop();

    // A restore by hand yields to a takeover with a later time, so none by an advanced clock may precede it.
    await scene.tool('restore without the key', ['zoodeck', 'restore', archive, '--data', 'none']);
    const third = await start('third', (dataDir) => {
      scene.label(dataDir, 'data folder');
      const command = ['zoodeck', 'restore', archive, '--key', 'archive.key', '--data', dataDir, '--force'];
      return scene.tool('third: restore an earlier archive by hand', command);
    });
    await keepStatus(scene, 'third: after the start', third);

    // On a slow machine it has already noticed the second console, so it must look again.
    await first.advance(30_000);
    await next('first: consoleReplaced fires', 'consoleReplaced', first.advance);
    await keepStatus(scene, 'first: replaced', first);
    await first.api.step('first: read while replaced', 'GET node?path=/a');
    await write(first, 'first: write while replaced', '/a');
    await first.api.step('first: plan a job while replaced', 'POST jobs', {
      kind: 'deleteTree',
      paths: ['/a'],
    });
    await keepOutcome('first: save an archive while replaced', first, 'POST /settings/archive');

    await keepOutcome('first: take over', first, 'POST /settings/archive/takeover');
    await keepStatus(scene, 'first: current again', first);
    await write(first, 'first: write after its takeover', '/a');
    await keepComparisons(scene, 'first: saved comparisons', first);
    await next('first: consoleReplaced is resolved', 'consoleReplaced', first.advance);
    scene.keep(
      'a target for critical alerts has got consoleReplaced',
      pager.take().some(({ kind }) => kind === 'consoleReplaced'),
    );

    await next('third: consoleReplaced fires', 'consoleReplaced', third.advance);
    await write(third, 'third: write while replaced', '/b');
    await scene.tool('third: take over by command', ['zoodeck', 'takeover', '--data', third.dataDir]);
    await keepStatus(scene, 'third: current again', third);
    await write(third, 'third: write after its takeover', '/b');
    scene.keep('the stored files', await storedFiles(scene));
    for (const znode of ['/a', '/b', '/c']) scene.keep(`the znode ${znode}`, await app.tree(znode));
  },
};
