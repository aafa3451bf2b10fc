import { afterAll, beforeAll, describe, test } from 'vitest';
import { installations } from './installations';
import { memberTasks } from './member-tasks';
import { startScene, type Scene, type Stops } from './scene';
import { treeTasks } from './tree-tasks';

/** Runs the same everyday tasks through the console's routes on every installation, and checks them with kazoo. */

const rows = installations.map((installation) => [installation.name, installation] as const);

describe.each(rows)('%s', (_, installation) => {
  const stops: Stops = [];
  let scene: Scene;
  beforeAll(async () => void (scene = await startScene(installation, stops)));
  afterAll(async () => {
    for (const stop of stops.reverse()) await stop();
  });

  for (const [title, task] of Object.entries({ ...treeTasks, ...memberTasks }))
    test(title, () => task(scene));
});
