import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { freePort } from '../../../support/ports';
import { base64 } from '../http';
import { clusterAt, connected, type Scene, type Script } from '../scene';

async function manageAccounts(scene: Scene): Promise<void> {
  const roles = [{ name: 'orders', who: ['group:orders'], on: { paths: ['/orders/**'] }, can: ['edit'] }];
  const config = { login: { users: true }, roles, clusters: [clusterAt(`127.0.0.1:${await freePort()}`)] };
  const where = [
    '--config',
    await scene.write('accounts.yaml', JSON.stringify(config)),
    '--data',
    'accounts',
  ];
  const zoodeck = (step: string, command: string, input?: string) =>
    scene.tool(step, ['zoodeck', ...command.split(' '), ...where], { input });
  await zoodeck('add a user', 'user add ann --group orders', 'a password for the replay');
  await zoodeck('add a user with a short password', 'user add bob', 'short');
  await zoodeck(
    'check an allowed action',
    'access check --user ann --group orders --can edit --cluster main /orders/a',
  );
  await zoodeck(
    'check a denied action',
    'access check --user ann --group orders --can delete --cluster main /orders/a',
  );
  await zoodeck('remove a user', 'user remove ann');
  await zoodeck('remove an unknown user', 'user remove ann');
  const token = await zoodeck('add a token', 'token add deploy --can edit');
  scene.keep('the output is only the token', /^\S+\n$/.test(token));
  await zoodeck('remove a token', 'token remove deploy');
}

export const zoodeck: Script = {
  async run(scene) {
    scene.label(scene.version, 'version');
    await scene.tool('version', ['zoodeck', '--version'], { output: 'lines' });
    await scene.tool('an unknown option', ['zoodeck', '--unknown']);
    await manageAccounts(scene);

    const { server, app } = await scene.apache();
    await app.create('/app', 'old');
    await mkdir(path.join(scene.folder, 'archives/zoodeck'), { recursive: true });
    const key = await scene.write(
      'archive.key',
      await scene.tool('create a key', ['zoodeck', 'archive-key']),
    );
    const config = {
      clusters: [clusterAt(server.address)],
      archive: { folder: path.join(scene.folder, 'archives'), key: { secretFile: key } },
    };
    const first = await scene.console(config);
    await connected(first.api);
    const start = async (step: string, settings: object, port: number, data: string) => {
      scene.label(`--port ${port}`, 'port');
      const file = await scene.write(
        'start.yaml',
        JSON.stringify({ clusters: config.clusters, ...settings }),
      );
      await scene.tool(step, ['zoodeck', '--config', file, '--port', String(port), '--data', data]);
    };
    await start('start with an unknown setting', { unknown: true }, await freePort(), 'other');
    await start('start on a taken port', {}, first.port, 'other');
    await start('start on a data folder in use', {}, await freePort(), first.dataDir);

    await first.api.must('POST /settings/archive');
    await first.api.poll<{ isSaving: boolean }>('GET /settings/archive', ({ isSaving }) => !isSaving);
    await scene.tool('back up', ['zoodeck', 'backup', 'console.zip', '--data', first.dataDir]);
    await scene.tool('back up onto a file', ['zoodeck', 'backup', 'console.zip', '--data', first.dataDir]);
    await scene.tool('restore into a running console', [
      'zoodeck',
      'restore',
      'console.zip',
      '--data',
      first.dataDir,
    ]);
    await scene.tool('restore a missing file', ['zoodeck', 'restore', 'none.zip', '--data', 'none']);
    const restore = (dataDir: string): Promise<string> => {
      scene.label(dataDir, 'data folder');
      return scene.tool('restore', ['zoodeck', 'restore', 'console.zip', '--data', dataDir]);
    };
    const second = await scene.console(config, restore, { ZOODECK_TAKEOVER: '1' });
    await connected(second.api);
    await second.advance(60_000);
    await first.advance(60_000);
    const write = (value: string) => ({ path: '/app', data: base64(value), version: 0 });
    await first.api.step('write through the first console', 'PUT data', write('first'), {
      varies: ['details.console'],
    });
    await second.api.step('write through the restored console', 'PUT data', write('second'));
    scene.keep('the tree', await app.tree('/app'));
    scene.keep('the exit code after SIGTERM', await second.child.stop(120_000));
  },
};
