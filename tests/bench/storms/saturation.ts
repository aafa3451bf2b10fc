import { frames, rampUp, znodeOf, type StormSession } from '../../support/storm-session';
import { median } from '../median';
import { config } from './readers';
import { allRecover, recoveryLimitMs, within, type Recovery, type StormScene } from './scene';

const writingMs = 5_000;
const writesMin = 5;

export async function expectValue(session: StormSession, read: Buffer, value: Buffer): Promise<void> {
  const { data } = znodeOf(await session.ask(read));
  if (data === null || !value.equals(data)) throw new Error('a client read a wrong value');
}

export async function move(scene: StormScene, count: number, timeoutMs?: number): Promise<Recovery> {
  const [victim, target] = scene.followers;
  const sessions = await rampUp(count, () => scene.open([victim!, target!], { plainAt: victim, timeoutMs }));
  await scene.observe(victim);
  const load = (await scene.saturate(target!, count)).meter();
  const read = frames.get(config.path);
  const startedMs = performance.now();
  await victim!.kill();
  await allRecover(
    'have moved',
    sessions.map((session) => expectValue(session, read, config.value)),
  );
  return { ms: performance.now() - startedMs, details: load() };
}

export async function writer(scene: StormScene, readers: number): Promise<Recovery> {
  const session = await scene.open([scene.leader]);
  await session.ask(frames.createAll(['/state'], 'persistent'));
  await scene.observe();
  const load = (await scene.saturate(scene.leader, readers)).meter();
  const writes: number[] = [];
  const reads: number[] = [];
  const alternate = async (endMs: number): Promise<void> => {
    while (performance.now() < endMs || writes.length < writesMin) {
      const value = Buffer.from(String(writes.length));
      const startedMs = performance.now();
      await session.ask(frames.set('/state', value));
      const writtenMs = performance.now();
      await expectValue(session, frames.get('/state'), value);
      writes.push(writtenMs - startedMs);
      reads.push(performance.now() - writtenMs);
    }
  };
  await within(
    recoveryLimitMs,
    alternate(performance.now() + writingMs),
    () => `${writes.length} writes are done`,
  );
  return { ms: median(writes), details: { 'median read ms': median(reads), ...load() } };
}
