import { clusterAt, connected, type Script } from '../scene';
import { startReceiver } from '../webhook';

export const alerts: Script = {
  async run(scene) {
    const { target, next } = await startReceiver(scene);
    const { server, app } = await scene.apache();
    const checks = [{ name: 'No maintenance', path: '/maintenance', expect: { exists: false } }];
    const auth = [{ scheme: 'digest', secretFile: `${scene.folder}/missing` }];
    const { api, advance } = await scene.console({
      clusters: [
        clusterAt(server.address, { label: 'Orders', checks }),
        clusterAt(server.address, { id: 'locked', auth }),
      ],
      alerts: [target],
      publicUrl: 'https://zoodeck.example.org',
    });
    await connected(api);
    await app.fill({ '/staging/pool': '20', '/prod/pool': '50', '/flag': 'off' });
    await api.step('send a test alert', 'POST alert-targets/team/test');
    await next('test', 'test', advance);

    await api.on('locked').step('read a cluster whose secret is missing', 'GET node?path=/');
    await next('a missing secret: firing', 'clustersDisabled', advance);

    await app.create('/maintenance');
    await next('check: firing', 'check', advance);
    await app.remove('/maintenance');
    await next('check: resolved', 'check', advance);

    const side = (path: string) => ({ kind: 'tree', cluster: 'main', path });
    await api.must('POST saved-comparisons', {
      name: 'Drift',
      left: side('/staging'),
      right: side('/prod'),
      when: 'every hour',
    });
    await next('drift: firing', 'drift', advance);

    await api.must('PUT saved-watches', { watches: [{ path: '/flag', target: 'team' }] });
    await api.poll<{ watches: { state: string }[] }>(
      'GET saved-watches',
      ({ watches }) => watches[0]?.state === 'active',
    );
    await app.set('/flag', 'on');
    await next('watch', 'watch', advance);
  },
};
