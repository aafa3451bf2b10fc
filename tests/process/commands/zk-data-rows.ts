import fs from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { nextSecond } from '../../support/wait';
import { fill, type Row, type Scene, type Staged } from './scene';

const server = ({ world }: Scene) => ['--server', world.member.address];
const newestLog = (scene: Scene) => scene.dataFiles('log').at(-1)!;
const firstZxidOf = (log: string) => `0x${log.split('.').at(-1)}`;
const isLog = (scene: Scene, file: string) => async () =>
  fs.existsSync(file) && (await scene.succeeds('zkData', 'log', file));
const isPurged = (scene: Scene) => () => scene.dataFiles('snapshot').length === 3;

const reads = (name: string, words: (scene: Scene) => string[]): Row => ({
  name,
  beside: 'works',
  stage: (scene) => ({ words: words(scene) }),
});

async function saved(scene: Scene): Promise<string> {
  await fill(scene.world.client, scene.znode, 50);
  await scene.run('zkData', 'backup', scene.znode, ...server(scene), '--file', scene.at('saved.jsonl.gz'));
  return scene.at('saved.jsonl.gz');
}

/** The arguments of a comparison of the scene's znode with an empty one. */
async function sides(scene: Scene): Promise<string[]> {
  await fill(scene.world.client, scene.znode, 50);
  await fill(scene.world.client, `${scene.znode}-copy`, 0);
  return [scene.znode, `${scene.znode}-copy`].map((znode) => `${scene.world.member.address}${znode}`);
}

const isCopied = (scene: Scene) => async () => (await scene.childCount(`${scene.znode}-copy`)) === 50;

function copies(scene: Scene, words: string[], result: string): Staged {
  return { words, isDone: isLog(scene, result), results: [result] };
}

function inPlace(scene: Scene, ...words: string[]): Staged {
  const log = newestLog(scene);
  const { ino } = fs.statSync(log);
  return {
    words: ['zkData', words[0]!, log, ...words.slice(1), '--in-place'],
    isDone: async () => (await isLog(scene, log)()) && fs.statSync(log).ino !== ino,
  };
}

export const zkDataRows: Row[] = [
  reads('zkData log', ({ dataDir }) => ['zkData', 'log', dataDir]),
  reads('zkData history', ({ dataDir }) => ['zkData', 'history', dataDir, '/saved']),
  reads('zkData snapshot', ({ dataDir }) => ['zkData', 'snapshot', dataDir]),
  reads('zkData verify', ({ dataDir }) => ['zkData', 'verify', dataDir]),
  reads('zkData compare: folders', ({ dataDir, world }) => [
    'zkData',
    'compare',
    `${dataDir}:/saved`,
    `${world.stopped.dataDir}:/saved`,
  ]),
  reads('zkData recover inspect', ({ dataDir }) => ['zkData', 'recover', 'inspect', dataDir]),
  reads('zkTxnLogToolkit.sh', (scene) => ['zkTxnLogToolkit.sh', scene.dataFiles('log')[0]!]),
  reads('zkSnapShotToolkit.sh', (scene) => ['zkSnapShotToolkit.sh', scene.dataFiles('snapshot')[3]!]),
  reads('zkSnapshotRecursiveSummaryToolkit.sh', (scene) => [
    'zkSnapshotRecursiveSummaryToolkit.sh',
    scene.dataFiles('snapshot')[3]!,
    '/',
    '0',
  ]),
  {
    name: 'zkData verify: a damaged folder',
    code: 1,
    stage(scene) {
      const log = fs.readFileSync(scene.dataFiles('log')[0]!);
      fs.writeFileSync(scene.dataFiles('log')[0]!, log.fill(0xff, 200, 204));
      return { words: ['zkData', 'verify', scene.dataDir] };
    },
  },
  {
    name: 'zkData purge',
    beside: 'works',
    stage: (scene) => ({ words: ['zkData', 'purge', scene.dataDir, '-n', '3'], isDone: isPurged(scene) }),
  },
  {
    name: 'zkCleanup.sh',
    beside: 'works',
    stage: (scene) => ({ words: ['zkCleanup.sh', scene.dataDir, '-n', '3'], isDone: isPurged(scene) }),
  },
  {
    name: 'zkData repair',
    beside: 'works',
    stage: (scene) =>
      copies(scene, ['zkData', 'repair', newestLog(scene), '--out', 'copy'], scene.at('copy')),
  },
  { name: 'zkData repair: in place', beside: 'refuses', stage: (scene) => inPlace(scene, 'repair') },
  {
    name: 'zkData chop',
    beside: 'works',
    stage(scene) {
      const log = scene.dataFiles('log')[0]!;
      return copies(scene, ['zkData', 'chop', log, firstZxidOf(log), '--out', 'copy'], scene.at('copy'));
    },
  },
  {
    name: 'zkData chop: in place',
    beside: 'refuses',
    stage: (scene) => inPlace(scene, 'chop', firstZxidOf(newestLog(scene))),
  },
  {
    name: 'zkTxnLogToolkit.sh: a repair',
    stage: (scene) =>
      copies(scene, ['zkTxnLogToolkit.sh', '-r', '-v', '-y', newestLog(scene)], `${newestLog(scene)}.fixed`),
  },
  {
    name: 'zkServer-initialize.sh',
    beside: 'refuses',
    stage: (scene) => ({
      words: ['zkServer-initialize.sh', `--configfile=${scene.config}`, '--myid=7', '--force'],
      isDone: () => fs.existsSync(scene.at('data/myid')) && scene.dataFiles('log').length === 0,
    }),
  },
  {
    name: 'zkData recover build',
    beside: 'works',
    stage: (scene) => ({
      words: ['zkData', 'recover', 'build', scene.dataDir, '--out', 'built', '--members', '1'],
      isDone: async () => {
        const folder = scene.files().find((name) => /^built\/.*version-2$/.test(name));
        return folder !== undefined && (await scene.succeeds('zkData', 'verify', folder));
      },
      results: [scene.at('built')],
    }),
  },
  {
    name: 'zkData recover verify',
    stage: ({ world }) => ({ words: ['zkData', 'recover', 'verify', world.member.address] }),
  },
  {
    name: 'zkData backup',
    async stage(scene) {
      await fill(scene.world.client, scene.znode, 50);
      return {
        words: ['zkData', 'backup', scene.znode, ...server(scene), '--file', 'new.jsonl.gz'],
        isDone: () => scene.succeeds('zkData', 'check-backup', 'new.jsonl.gz'),
        results: [scene.at('new.jsonl.gz')],
      };
    },
  },
  {
    name: 'zkData backup: into a folder that keeps one',
    async stage(scene) {
      await fill(scene.world.client, scene.znode, 50);
      fs.mkdirSync(scene.at('backups'));
      const words = ['backup', scene.znode, ...server(scene), '--folder', 'backups', '--keep', '1'];
      await scene.run('zkData', ...words);
      await nextSecond();
      const [old] = fs.readdirSync(scene.at('backups'));
      const isDone = async () =>
        !fs.existsSync(scene.at(`backups/${old}`)) &&
        (await scene.succeeds('zkData', 'check-backup', 'backups'));
      return { words: ['zkData', ...words], isDone };
    },
  },
  {
    name: 'zkData backup: to standard output',
    delivers: true,
    async stage(scene) {
      await fill(scene.world.client, scene.znode, 50);
      return {
        words: ['zkData', 'backup', scene.znode, ...server(scene), '--file', '-'],
        isDone: (output) => output.length > 0 && gunzipSync(output).includes('child-49'),
      };
    },
  },
  {
    name: 'zkData check-backup',
    stage: async (scene) => ({ words: ['zkData', 'check-backup', await saved(scene)] }),
  },
  {
    name: 'zkData restore',
    stage: async (scene) => ({
      words: ['zkData', 'restore', await saved(scene), ...server(scene), '--to', `${scene.znode}-copy`],
      isDone: isCopied(scene),
    }),
  },
  {
    name: 'zkData restore: from standard input',
    stage: async (scene) => ({
      words: ['zkData', 'restore', '-', ...server(scene), '--to', `${scene.znode}-copy`],
      input: fs.readFileSync(await saved(scene)),
      isDone: isCopied(scene),
    }),
  },
  {
    name: 'zkData compare',
    code: 1,
    stage: async (scene) => ({
      words: ['zkData', 'compare', ...(await sides(scene)), '--plan', 'plan.jsonl'],
      isDone: () => scene.succeeds('zkData', 'apply', 'plan.jsonl', '--dry-run'),
      results: [scene.at('plan.jsonl')],
    }),
  },
  {
    name: 'zkData apply',
    async stage(scene) {
      await scene.succeeds('zkData', 'compare', ...(await sides(scene)), '--plan', 'plan.jsonl');
      return { words: ['zkData', 'apply', 'plan.jsonl'], isDone: isCopied(scene) };
    },
  },
  { name: 'zkData: its help', stage: () => ({ words: ['zkData', '--help'] }) },
  { name: 'zkData: a wrong option', code: 2, stage: () => ({ words: ['zkData', 'log', '--nonsense'] }) },
];
