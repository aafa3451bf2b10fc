import { startApacheEnsemble } from '../../../support/ensemble';
import { fourLetter } from '../../../support/four-letter';
import { until } from '../../../support/wait';
import { base64 } from '../http';
import { clusterAt, connected, type Script } from '../scene';
import { startReceiver } from '../webhook';

export const outages: Script = {
  async run(scene) {
    const { target, next } = await startReceiver(scene);
    const ensemble = await startApacheEnsemble(3, { isStock: true });
    scene.atEnd(() => ensemble.stop());
    const { api, advance } = await scene.console({
      clusters: [clusterAt(ensemble.address)],
      alerts: [target],
      publicUrl: 'https://zoodeck.example.org',
    });
    await connected(api);
    await advance(20_000);
    const follower = await until('a follower', async () => {
      const replies = await Promise.all(ensemble.members.map(({ port }) => fourLetter(port, 'srvr')));
      return ensemble.members[replies.findIndex((reply) => reply.includes('Mode: follower'))];
    });
    scene.label(follower.address, 'follower');
    scene.label(encodeURIComponent(follower.address), 'encoded follower');
    await follower.kill();
    // On a busy machine, a stalled member can be part of the same incident, and open or end it.
    await next('a member is down', 'memberDown', advance, ['event']);
    await next('it stays down', 'memberDown', advance);
    await follower.restart();
    await next('it is back', 'memberDown', advance, ['event']);

    await Promise.all(ensemble.members.map((member) => member.kill()));
    await next('all members are down', 'noneAnswers', advance, ['event', 'incident']);
    await api.step(
      'write during the outage',
      'PUT data',
      { path: '/app', data: base64('lost'), version: 0 },
      { varies: ['details'] },
    );
    scene.keep('readiness during the outage', (await api.send('GET /health/ready')).status);
  },
};
