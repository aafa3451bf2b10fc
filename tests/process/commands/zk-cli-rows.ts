import { openAcl } from '@/lib/protocol/data';
import { fill, type Row, type Scene } from './scene';

/** `$` is the scene's znode, which has three children. */
function cli(line: string, isDone?: (scene: Scene) => Promise<unknown>, code = 0): Row {
  return {
    name: `zkCli ${line.split(' ')[0]}`,
    code,
    async stage(scene) {
      await fill(scene.world.client, scene.znode, 3);
      const words = [
        'zkCli',
        '-server',
        scene.world.member.address,
        ...line.replace('$', scene.znode).split(' '),
      ];
      return { words, isDone: isDone && (() => isDone(scene)) };
    },
  };
}

const statOf = async ({ world, znode }: Scene) => (await world.client.exists(znode)).value;
const hasChildren = (count: number) => async (scene: Scene) =>
  (await scene.childCount(scene.znode)) === count;
const quotaOf = (scene: Scene) => scene.childCount(`/zookeeper/quota${scene.znode}`);

function withQuota(row: Row): Row {
  return {
    ...row,
    async stage(scene) {
      const staged = await row.stage(scene);
      await scene.run('zkCli', '-server', scene.world.member.address, 'setquota', '-n', '9', scene.znode);
      return staged;
    },
  };
}

export const zkCliRows: Row[] = [
  ...['ls -R $', 'stat $', 'getAcl $', 'getAllChildrenNumber $', 'getEphemerals', 'sync $'].map((line) =>
    cli(line),
  ),
  ...['addWatch $', 'addauth digest ann:pw', 'config', 'whoami', 'version', 'help'].map((line) => cli(line)),
  ...['history', 'redo 0', 'printwatches on', 'connect', 'close', 'quit', 'exit'].map((line) => cli(line)),
  cli('create $/new', hasChildren(4)),
  cli('delete $/child-0', hasChildren(2)),
  cli('deleteall $', hasChildren(-1)),
  cli('set -s $ new', async (scene) => (await statOf(scene))?.version === 1),
  cli('setAcl -s $ world:anyone:cdrw', async (scene) => (await statOf(scene))?.aversion === 1),
  cli('setquota -n 9 $', async (scene) => (await quotaOf(scene)) === 2),
  withQuota(cli('listquota $')),
  withQuota(cli('delquota $', async (scene) => (await quotaOf(scene)) === -1)),
  // The session has no watch, and a standalone server has no members.
  cli('removewatches $', undefined, 1),
  cli('reconfig -remove 2', undefined, 1),
  {
    name: 'zkCli get',
    async stage({ world, znode }) {
      await world.client.create(znode, Buffer.from('数据 '.repeat(120_000)), openAcl, 'persistent');
      return { words: ['zkCli', '-server', world.member.address, 'get', znode] };
    },
  },
  {
    name: 'zkCli: a script with a line that fails',
    code: 1,
    stage(scene) {
      const creates = Array.from({ length: 300 }, (_, index) => `create ${scene.znode}/${index}\n`);
      return {
        words: ['zkCli', '-server', scene.world.member.address],
        input: `create ${scene.znode}\nget /none\n${creates.join('')}`,
        isDone: () => hasChildren(300)(scene),
      };
    },
  },
];
