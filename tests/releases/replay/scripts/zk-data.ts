import { mkdir, readdir, readFile, truncate } from 'node:fs/promises';
import path from 'node:path';
import { nextSecond } from '../../../support/wait';
import { jsonLines } from '../http';
import type { Scene, Script } from '../scene';
import { ownerAcl, ownerLogin, type Application } from '../zookeeper';

async function backUp(scene: Scene, address: string, app: Application): Promise<void> {
  const server = ['--server', address];
  await scene.tool('back up', ['zkData', 'backup', '/app', ...server, '--file', 'app.gz']);
  await scene.tool('back up an unreadable znode', [
    'zkData',
    'backup',
    '/mixed',
    ...server,
    '--file',
    'part.gz',
  ]);
  await scene.tool('back up with a login', [
    'zkData',
    'backup',
    '/mixed',
    ...server,
    '--auth',
    `digest:${ownerLogin}`,
    '--file',
    'all.gz',
  ]);
  await scene.tool('back up a missing znode', [
    'zkData',
    'backup',
    '/missing',
    ...server,
    '--file',
    'missing.gz',
  ]);
  const restore = ['zkData', 'restore', 'app.gz', ...server, '--to', '/restored'];
  await scene.tool('restore as a dry run', [...restore, '--dry-run']);
  scene.keep('the tree after the dry run', await app.tree('/restored'));
  await scene.tool('restore', restore);
  await app.set('/restored/db', 'changed');
  await scene.tool('restore over a change', restore);
  await scene.tool('restore and overwrite', [...restore, '--overwrite']);
  scene.keep('the restored tree', await app.tree('/restored'));
  await truncate(path.join(scene.folder, 'all.gz'), 100);
  await scene.tool('check a backup', ['zkData', 'check-backup', 'app.gz']);
  await scene.tool('check a damaged backup', ['zkData', 'check-backup', 'all.gz']);
  await scene.tool('check a missing backup', ['zkData', 'check-backup', 'none.gz']);
  await scene.tool('restore a damaged backup', ['zkData', 'restore', 'all.gz', ...server]);

  await mkdir(path.join(scene.folder, 'nightly'));
  const nightly = ['zkData', 'backup', '/sessions', ...server, '--folder', 'nightly'];
  const sessions = Array.from({ length: 120 }, (_, index) => `/sessions/s${index}`);
  for (const session of sessions) await app.create(session);
  await scene.tool('back up to a folder', nightly);
  for (const session of sessions.slice(2)) await app.remove(session);
  await nextSecond();
  await scene.tool('back up after deletions', nightly);
  await scene.tool('check after deletions', ['zkData', 'check-backup', 'nightly']);
  await scene.tool('check, and fail on deletions', [
    'zkData',
    'check-backup',
    'nightly',
    '--fail-on-deletions',
  ]);
}

async function compare(scene: Scene, address: string, app: Application): Promise<void> {
  const trees = ['zkData', 'compare', `${address}/app`, `${address}/restored`];
  await scene.tool('compare equal trees', trees);
  await app.set('/restored/db', 'host: db-2\npool: 20\n');
  await app.create('/restored/extra', 'x');
  await scene.tool('compare different trees', [...trees, '--json'], { output: 'jsonLines' });
  await scene.tool('save a plan', [...trees, '--plan', 'plan.jsonl']);
  scene.keep('the plan', jsonLines(await readFile(path.join(scene.folder, 'plan.jsonl'), 'utf8')));
  await scene.tool('compare with ignore rules', [...trees, '--ignore', '/extra', '--ignore', '/db#$.host']);
  await scene.tool('compare unreadable trees', ['zkData', 'compare', `${address}/mixed`, `${address}/mixed`]);
  await app.set('/restored/extra', 'changed after the plan');
  await scene.tool('apply an outdated plan', ['zkData', 'apply', 'plan.jsonl', '--server', address]);
  scene.keep('the tree after the plan', await app.tree('/restored'));
}

export const zkData: Script = {
  async run(scene) {
    const { server, app } = await scene.apache();
    await app.fill({
      '/app/db': 'host: db-1\npool: 20\n',
      '/app/binary': Buffer.from([0, 255]),
      '/mixed/open': '',
    });
    await app.create('/app/queue/item-', 'first', { mode: 'sequential', acl: 'world:anyone:ra' });
    await app.create('/app/ephemeral', '', { mode: 'ephemeral' });
    await app.create('/mixed/closed', 'secret', { acl: ownerAcl });
    await backUp(scene, server.address, app);
    await compare(scene, server.address, app);
    await scene.tool('an unknown command', ['zkData', 'unknown']);
    await scene.tool('an unknown option', ['zkData', 'verify', '.', '--unknown']);

    await server.halt();
    scene.label(server.dataDir, 'data folder');
    await scene.tool('verify a data folder', ['zkData', 'verify', server.dataDir]);
    await scene.tool('verify a missing folder', ['zkData', 'verify', 'none']);
    const files = path.join(server.dataDir, 'version-2');
    await scene.tool(
      'the history of a znode',
      ['zkData', 'history', server.dataDir, '/mixed/open', '--json'],
      { output: 'jsonLines' },
    );
    await truncate(
      path.join(
        files,
        (await readdir(files)).find((name) => name.startsWith('snapshot.'))!,
      ),
      30,
    );
    await scene.tool('verify a damaged folder', ['zkData', 'verify', server.dataDir]);
    await scene.tool('inspect a damaged folder', ['zkData', 'recover', 'inspect', server.dataDir]);
  },
};
