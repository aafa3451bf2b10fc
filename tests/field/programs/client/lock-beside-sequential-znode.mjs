// The parent of a lock also has a sequential child that no lock created, such as a waiting task. The caller must get the lock,
// because nobody holds it.
import { check, client, kit, member, openAcl, see, until, wrong } from './support/check.mjs';

await check('a lock is free although a sequential znode of another kind has the same parent', async () => {
  const port = 46330;
  await member(port);
  const a = await client(port);
  const other = await client(port);
  await other.create('/invoices', null, openAcl, 'persistent');
  await other.create('/invoices/task-', Buffer.from('print'), openAcl, 'persistentSequential');
  const lock = see(new kit.Lock(a, '/invoices').acquire());
  if (!(await until(() => lock.state !== 'pending', 5_000)))
    wrong('the client waits for a znode that is not part of the lock');
  if (lock.state === 'rejected') wrong(`the lock was refused: ${lock.error.message}`);
});
