// An operator deletes a configuration and creates it again after a program has read it. The program's `publish` is conditional on
// the value that it read, so it must fail, although the new znode starts at version 0 again.
import { check, client, kit, member, openAcl, see, until, wrong } from './support/check.mjs';

await check('publish fails where the configuration was created again', async () => {
  const port = 46341;
  await member(port);
  const a = await client(port);
  const operator = await client(port);
  await operator.create('/limits', Buffer.from('100'), openAcl, 'persistent');
  const limits = new kit.Configuration(a, '/limits');
  const read = await limits.read();
  await operator.delete('/limits', -1);
  await operator.create('/limits', Buffer.from('5'), openAcl, 'persistent');
  const published = see(limits.publish(Buffer.from('101'), read));
  await until(() => published.state !== 'pending', 5_000);
  const now = (await operator.getData('/limits')).value.data.toString();
  if (now !== '5') wrong(`the program read 100 and replaced 5, which it never saw, by ${now}`);
});
