import { expect, test } from 'vitest';
import { printed, Stage } from './stage';

const root = '/flink/default';

test.each(['flink', 'flink2'])(
  '%s: reports a waiting job after its JobManager is killed',
  async (release) => {
    const stage = await Stage.set('flink', release);
    const manager = stage.start(await stage.compile('FlinkJob'), stage.connect, stage.dir);
    await printed(manager, 'Completed checkpoint');
    const { tables } = await stage.shows(root, [], { jobManagers: '1', jobs: '1' });
    if (release === 'flink2') stage.record('healthy');
    for (const [, address] of tables[0]!.rows) expect(address!.text).toMatch(/^(pekko|http):\/\//);
    expect(tables.map(({ total }) => total)).toEqual([4, 1]);
    await manager.kill();
    // The server deletes the latch because it is a container znode.
    await expect.poll(async () => (await stage.client.exists(`${root}/leader/latch`)).value).toBeNull();
    await stage.shows(root, ['No JobManager is running, and 1 job is waiting']);
    if (release === 'flink2') stage.record('broken');
  },
);
