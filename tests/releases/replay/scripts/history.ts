import { until } from '../../../support/wait';
import { plan, run, undo } from '../jobs';
import type { Script } from '../scene';

export const history: Script = {
  async run(scene) {
    const { api, app } = await scene.standard();
    await app.fill({ '/app/pool': '20', '/app/old': 'old' });
    await api.must('PUT recorder', { on: true });
    await api.poll<{ state: string }>('GET recorder', ({ state }) => state === 'level');
    const list = 'GET changes?by=others&path=/app&below=1&kinds=create,set,delete';
    const recorded = (count: number) =>
      api.poll<{ changes: { at: number }[] }>(list, ({ changes }) => changes.length >= count);
    await app.set('/app/pool', '30');
    const at = (await recorded(1)).body.changes[0]!.at + 1;
    await until('the clock has moved', () => Date.now() > at || undefined);
    await app.set('/app/pool', '50');
    await recorded(2);
    await app.remove('/app/old');
    await recorded(3);
    await app.create('/app/new', 'new');
    api.keep('list the changes', list, undefined, await recorded(4));
    await api.step('read the past', `GET node?path=/app/pool&at=${at}`);
    await api.step('list the past', `GET children?path=/app&at=${at}`);
    await api.step('read before the history', 'GET node?path=/app/pool&at=1700000000000');

    const job = await plan(api, 'undoChanges: plan', { kind: 'undoChanges', path: '/app', from: at });
    await run(api, 'undoChanges: run', job);
    scene.keep('undoChanges: the tree', await app.tree('/app'));
    await undo(api, 'undoChanges: undo', job);
    scene.keep('undoChanges: the tree after the undo', await app.tree('/app'));
  },
};
