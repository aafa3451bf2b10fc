import path from 'node:path';
import { fourLetter } from '../../../support/four-letter';
import { freePort } from '../../../support/ports';
import { until } from '../../../support/wait';
import type { Script } from '../scene';
import { Application } from '../zookeeper';

export const zkServer: Script = {
  async run(scene) {
    const port = await freePort();
    const config = (name: string, data: string, more = '') =>
      scene.write(
        name,
        `tickTime=2000\ndataDir=${path.join(scene.folder, data)}\nclientPort=${port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n${more}`,
      );
    const own = await config('zoo.cfg', 'data');
    const copy = await config('copy.cfg', 'data');
    const other = await config('other.cfg', 'other');
    const serving = () =>
      until(
        'the server serves',
        async () => (await fourLetter(port, 'srvr')).includes('Mode: ') || undefined,
      );
    const connect = () => Application.connect(`127.0.0.1:${port}`);
    await scene.tool('status before the start', ['zkServer', 'status', own]);
    scene.atEnd(() => scene.tool(null, ['zkServer', 'stop', own]));
    await scene.tool('start', ['zkServer', 'start', own]);
    await serving();
    await scene.tool('start again', ['zkServer', 'start', own]);
    const status = await scene.tool('status', ['zkServer', 'status', own]);
    scene.keep('the mode', status.match(/^Mode: .*$/gm));
    await scene.tool('status with a copy of the file', ['zkServer.sh', 'status', copy]);
    await scene.tool('start on a taken port', ['zkServer', 'start-foreground', other]);
    await scene.tool('status of the server that could not start', ['zkServer', 'status', other]);
    scene.keep('ruok with the default list of words', await fourLetter(port, 'ruok'));
    const writer = await connect();
    await writer.create('/app/db', 'host=db-1').finally(() => writer.close());
    await scene.tool('restart', ['zkServer', 'restart', own]);
    await serving();
    const reader = await connect();
    scene.keep('the tree after the restart', await reader.tree('/app').finally(() => reader.close()));
    await scene.tool('stop', ['zkServer', 'stop', own]);
    await scene.tool('stop again', ['zkServer', 'stop', own]);
    await scene.tool('start with a missing file', ['zkServer', 'start', path.join(scene.folder, 'none.cfg')]);
    await scene.tool('start with an invalid file', [
      'zkServer',
      'start-foreground',
      await config('invalid.cfg', 'data', 'maxClientCnxns=many\n'),
    ]);
    await scene.tool('an unknown command', ['zkServer', 'unknown', own]);
    await scene.tool('version', ['zkServer', 'version']);
    await scene.tool('zkCleanup', ['zkCleanup.sh', path.join(scene.folder, 'data'), '-n', '3']);
    await scene.tool('zkRolling without options', ['zkRolling']);
  },
};
