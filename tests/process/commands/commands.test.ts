import fs from 'node:fs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { connectTo } from '../../support/connect';
import { memberKinds, startMember } from '../../support/member';
import { longTest } from '../../support/wait';
import { runWith, type Condition, type Ran } from './readers';
import { fill, Scene, startWorld, type Row, type World } from './scene';
import { rows } from './table';

/** Every subcommand, as cron and pipelines run it. Each run is compared with one whose output goes to a file. */

let world: World;

beforeAll(async () => {
  world = await startWorld();
});
afterAll(async () => {
  await world.client.close();
  await world.member.stop();
  await world.stopped.stop();
});

/** Leaves out what differs between two runs: numbers, ids, dates, keys, and the lines of a long wait. */
const shapeOf = (text: string | Buffer, { home }: Scene): string =>
  text
    .toString()
    .replaceAll(home, '')
    .replaceAll(/^ {2}Waiting: .*\n/gm, '')
    .replaceAll(/\w{3} \w{3} \d\d /g, '')
    .replaceAll(/[\w-]{20,}|[\w-]*\d[\w-]*|\b[a-f]{8,}\b/g, '#')
    .replaceAll(/ +/g, ' ');

async function run(row: Row, condition: Condition) {
  const scene = await Scene.create(world);
  const staged = await row.stage(scene);
  const before = scene.files();
  const ran = await runWith(condition, staged, scene);
  expect(ran.messages, condition).not.toMatch(/^\s+at .*:\d+:\d+\)?$|node:internal/m);
  const added = scene.files().filter((name) => !before.includes(name));
  return {
    ...ran,
    shape: { output: shapeOf(ran.output, scene), messages: shapeOf(ran.messages, scene) },
    added: added.map((name) => shapeOf(name, scene)),
    hasResult: staged.results?.some((file) => fs.existsSync(file)) ?? false,
    isDone: staged.isDone === undefined ? undefined : Boolean(await staged.isDone(ran.output)),
    isService: staged.serves !== undefined,
  };
}

const said = (condition: string, { messages }: Ran) => `${condition}: ${messages}`;

const named = (some: readonly Row[]) => some.map((row) => [row.name, row] as const);

test.for(named(rows))('%s', longTest, async ([, row]) => {
  const usual = await run(row, 'a file');
  const done = { code: row.code ?? 0, isDone: usual.isDone === undefined ? undefined : true };
  expect(usual, said('a file', usual)).toMatchObject(done);

  const slow = await run(row, 'a slow reader');
  expect(slow, said('a slow reader', slow)).toMatchObject(done);
  const isText = !usual.output.includes(0);
  if (isText && !usual.isService) expect(slow.shape).toEqual(usual.shape);

  const undelivered = { code: expect.toBeOneOf([1, 2]), isDone: usual.isDone && false };
  for (const condition of ['a closed pipe', 'two closed pipes'] as const) {
    const closed = await run(row, condition);
    expect(closed, said(condition, closed)).toMatchObject(row.delivers ? undelivered : done);
    if (!row.delivers) expect(closed.messages).not.toContain('cannot be written');
  }

  const full = await run(row, 'a full disk');
  if (usual.output.length === 0 || usual.isService)
    expect(full, said('a full disk', full)).toMatchObject(done);
  else {
    expect(full, said('a full disk', full)).toMatchObject(
      row.delivers ? undelivered : { ...done, code: undelivered.code },
    );
    expect(
      full.messages.match(/^.*cannot be written: no space left on device\.$/gm),
      full.messages,
    ).toHaveLength(1);
  }

  const stopped = await run(row, 'SIGTERM');
  // A signal that ends a command cannot be ignored by a script. Its reader has not got the output.
  if (usual.output.length > 0 && !usual.isService) expect(stopped.code).not.toBe(0);
  if (stopped.code === 0 || stopped.hasResult) expect(stopped.isDone).toBe(done.isDone);
  if (row.delivers) expect(stopped.isDone).not.toBe(true);
  expect(stopped.added.filter((name) => !usual.added.includes(name))).toEqual([]);
});

describe.for(memberKinds)('beside a running server of %s', (kind) => {
  test.for(named(rows.filter(({ beside }) => beside !== undefined)))('%s', async ([, row]) => {
    const scene = await Scene.create(world);
    // Its zoo.cfg and its port are others than the scene's.
    const member = await startMember(kind, { dataDir: scene.dataDir });
    const client = connectTo(member.port);
    onTestFinished(async () => {
      await client.close();
      await member.stop();
    });
    await fill(client, '/before', 20);
    const ran = await runWith('a file', await row.stage(scene), scene);
    const isRefused = row.beside === 'refuses' || (row.beside === 'stops' && kind === 'apache');
    expect(ran.code === 0, ran.messages).toBe(!isRefused);
    if (isRefused) expect(`${ran.output.toString()}${ran.messages}`).toContain(`${member.child.pid}`);
    if (row.beside === 'stops' && !isRefused) return void expect(await member.child.exited).toBe(0);

    await fill(client, '/after', 20);
    await member.kill();
    await member.restart();
    const reader = connectTo(member.port);
    const counts = await Promise.all(
      ['/saved', '/before', '/after'].map((znode) => reader.getAllChildrenNumber(znode)),
    );
    await reader.close();
    expect(counts.map(({ value }) => value)).toEqual([1_000, 20, 20]);
  });
});
