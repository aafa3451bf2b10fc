import { frames, rampUp, rotated, type StormSession } from '../../support/storm-session';
import { median } from '../median';
import { config } from './readers';
import { expectValue } from './saturation';
import { allRecover, numbered, type Recovery, type StormScene } from './scene';

const changes = 5;
const watched = numbered('/watched/setting-', 1_000);
const firedTogether = 20;

export async function herd(scene: StormScene, count: number): Promise<Recovery> {
  const owner = await scene.open([scene.leader]);
  const sessions = await scene.openSpread(count);
  const read = frames.get(config.path, true);
  await rampUp(count, (index) => sessions[index]!.ask(read));
  await scene.observe();
  const times: number[] = [];
  while (times.length < changes) {
    const value = Buffer.alloc(config.value.length, times.length);
    const watches = frames.setWatches([config.path], owner.lastZxid);
    const reads = sessions.map(async (session) => {
      session.watches = watches;
      await new Promise((resolve) => (session.onEvent = resolve));
      session.watches = null;
      await expectValue(session, read, value);
    });
    const startedMs = performance.now();
    await Promise.all([owner.ask(frames.set(config.path, value)), allRecover('have the new value', reads)]);
    times.push(performance.now() - startedMs);
  }
  return { ms: median(times), details: { 'slowest change ms': Math.max(...times) } };
}

/** Changes every watched znode. Each session must get one event for each, in order. */
async function fireAll(owner: StormSession, sessions: readonly StormSession[]): Promise<void> {
  for (let from = 0; from < watched.length; from += firedTogether) {
    const paths = watched.slice(from, from + firedTogether);
    const watches = frames.setWatches(watched.slice(from), owner.lastZxid);
    const events = sessions.map(
      (session) =>
        new Promise<void>((resolve, reject) => {
          let next = 0;
          session.watches = watches;
          session.onEvent = (path) => {
            if (path !== paths[next++]) reject(new Error(`an event for ${path} was not expected`));
            else if (next === paths.length) resolve();
          };
        }),
    );
    await Promise.all([
      owner.ask(frames.setAll(paths, config.value)),
      allRecover('have their events', events),
    ]);
  }
}

export async function restore(scene: StormScene, count: number): Promise<Recovery> {
  const owner = await scene.open([scene.leader]);
  await owner.ask(frames.createAll(['/watched', ...watched], 'persistent'));
  const watches = frames.setWatches(watched, owner.lastZxid);
  const read = frames.get(config.path);
  const sessions = await rampUp(count, (index) => scene.open(rotated(scene.members, index), { watches }));
  await scene.observe();
  const startedMs = performance.now();
  for (const session of sessions) session.reconnect();
  await allRecover(
    'have restored their watches',
    sessions.map((session) => session.ask(read)),
  );
  const restoredMs = performance.now();
  await fireAll(owner, sessions);
  return { ms: restoredMs - startedMs, details: { 'ms to fire all': performance.now() - restoredMs } };
}
