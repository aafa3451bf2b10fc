import type { Script } from '../scene';
import { ownerAcl, ownerLogin } from '../zookeeper';

export const zkCli: Script = {
  async run(scene) {
    const { server, app } = await scene.apache();
    await app.fill({ '/app/db': 'host=db-1', '/app/订单/a': '', '/old/a/b': '' });
    await app.create('/app/closed', 'secret', { acl: ownerAcl });
    const shell = ['zkCli', '-server', server.address];
    const commands = [
      'ls /app',
      'ls -R /app/订单',
      'get /app/db',
      'getAcl /app/db',
      'getAllChildrenNumber /app',
      'create /app/new one',
      'create -s /app/item- two world:anyone:ra',
      'create /app/new again',
      'set -v 0 /app/db host=db-2',
      'set -v 0 /app/db lost',
      'get /missing',
      'get /app/closed',
      'delete /old',
      'deleteall /old',
      'get relative',
      'unknown',
    ];
    // The shell prints its usage after an unknown command.
    for (const command of commands)
      await scene.tool(
        command,
        [...shell, ...command.split(' ')],
        command === 'unknown' ? {} : { output: 'lines' },
      );
    await scene.tool('get as JSON', [...shell, '--output', 'json', 'get', '-s', '/app/db'], {
      output: 'json',
    });
    await scene.tool('commands from the input', shell, {
      input: `addauth digest ${ownerLogin}\nset /app/closed "two words"\nget /app/closed\n`,
      output: 'lines',
    });
    await scene.tool('a failure in the input', shell, { input: 'get /missing\ncreate /app/after\n' });
    scene.keep('the tree', [...(await app.tree('/app')), ...(await app.tree('/old'))]);
  },
};
