import { expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { adaptData } from '@/lib/launch/archive/adapt';
import { archiveFormat } from '@/lib/launch/archive/format';
import { openAcl } from '@/lib/protocol/data';
import { jobsKeptMax } from '@/lib/services/bulk/jobs/store/job-store';
import { jobs, viewOf } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('archived', (port) => [cluster('c', [port])]);
const archivedAt = Date.UTC(2026, 0, 31);

/** Does to the history what a restore does. */
function adaptHistory(): void {
  const { dataDir } = consoleHost().settings;
  const files = [{ name: 'console/changes.db', bytes: 0, sha256: '' }];
  const at = new Date(archivedAt).toISOString();
  adaptData(dataDir, { format: archiveFormat, version: 1, at, dataDir, files }, dataDir, false);
}

test('a job that was unfinished in a restored archive, and its undo, do not claim to be complete', async () => {
  for (const path of ['/finished', '/planned', '/cut', '/cut/lost'])
    await scene.client.create(path, Buffer.from('x'), openAcl, 'persistent');
  const deletion = (path: string) => plan({ kind: 'deleteTree', paths: [path] });
  const finished = await run(await deletion('/finished'), 'finished');
  const planned = await deletion('/planned');
  const cut = await deletion('/cut');
  const { store } = jobs();
  const current = ({ id }: { readonly id: string }) => viewOf(store.get(id)!);
  store.put({ ...store.get(cut.id)!, state: 'interrupted' });
  adaptHistory();
  await scene.client.delete('/cut/lost', -1);

  const marked = { archivedAt, undo: { kept: 'partial' } };
  expect([current(finished).archivedAt, current(finished).undo.kept]).toEqual([undefined, 'all']);
  expect([current(planned), current(cut)]).toMatchObject([marked, marked]);
  expect(await run(cut, 'cut')).toMatchObject({ state: 'done', done: 2, ...marked });

  const later = store.get(finished.id)!;
  for (let index = 0; index <= jobsKeptMax; index += 1) store.put({ ...later, id: `later-${index}` });
  const undo = await plan({ kind: 'restore', job: cut.id });
  expect(undo).toMatchObject({ ops: { create: 1, counter: 1 }, undoneArchivedAt: archivedAt });
  await run(undo);
  expect((await scene.client.getData('/cut')).value.data?.toString()).toBe('x');
  expect(current(cut).isUndone).toBe(false);
});
