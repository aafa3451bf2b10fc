// A cache reads znodes with a watch. It stores each reply, and drops a value when its event arrives. The reply to a read must come
// before the event of its watch, even if both arrive together. Otherwise old values stay forever.
import { check, client, member, openAcl, sleep, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('the answer to a read comes before the event of its watch', async () => {
  const port = 37125;
  const wirePort = 37127;
  await member(port);
  const line = wire(wirePort, port);
  const a = await client(wirePort);
  const b = await client(port);
  const cache = new Map();
  a.onWatch(({ path }) => cache.delete(path));
  const read = async (path) => cache.set(path, String((await a.getData(path, true)).value.data));

  for (let n = 0; n < 10; n += 1) {
    await b.create(`/n${n}`, Buffer.from('old'), openAcl, 'persistent');
    line.hold();
    const reading = read(`/n${n}`);
    await until(() => line.held.length > 0);
    const count = line.held.length;
    await b.setData(`/n${n}`, Buffer.from('new'), -1);
    await until(() => line.held.length > count);
    line.open(); // the answer and the event, in one piece
    await reading;
  }
  await sleep(500);
  const stale = [...cache.values()].filter((value) => value === 'old').length;
  if (stale > 0) wrong(`the cache keeps the old value of ${stale} of 10 znodes`);
});
