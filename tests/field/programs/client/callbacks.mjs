// ZooKeeperClient extends the client of node-zookeeper-client. Programs written for that package call it with callbacks.
// Each callback must be called. A call that the library does not support may throw instead, but it must not stay silent.
import { check, client, member, openAcl, until, wrong } from './support/check.mjs';

await check('calls with a callback are answered', async () => {
  const port = 37129;
  await member(port);
  const a = await client(port);
  await a.create('/old', Buffer.from('x'), openAcl, 'persistent');
  const calls = {
    'create(path, callback)': (done) => a.create('/one', done),
    'create(path, data, callback)': (done) => a.create('/two', Buffer.from('x'), done),
    'exists(path, callback)': (done) => a.exists('/old', done),
    'setData(path, data, callback)': (done) => a.setData('/old', Buffer.from('y'), done),
    'getData(path, watcher, callback)': (done) => a.getData('/old', () => undefined, done),
    'getChildren(path, callback)': (done) => a.getChildren('/', done),
    'mkdirp(path, callback)': (done) => a.mkdirp('/a/b/c', done),
    'transaction().commit(callback)': (done) =>
      a.transaction().create('/three', Buffer.from('x')).commit(done),
    'remove(path, callback)': (done) => a.remove('/old', done),
  };
  const faults = [];
  let answer;
  process.on('uncaughtException', (error) => (answer ??= { error }));
  for (const [name, call] of Object.entries(calls)) {
    answer = null;
    try {
      // A rejected promise does not count, because programs with callbacks ignore it.
      call((error) => (answer = { error }))?.catch?.(() => undefined);
    } catch (error) {
      answer = { refused: error };
    }
    if (!(await until(() => answer !== null, 2_000))) faults.push(`${name} is never answered`);
    else if (answer.error) faults.push(`${name} fails: ${answer.error.message ?? answer.error}`);
  }
  if (faults.length > 0) wrong(faults.join('; '));
});
