// A participant of a double barrier is named `ready`, like the recipe's own znode. The library may refuse the name.
import { check, client, kit, member, see, sleep, until, wrong } from './support/check.mjs';

await check('a participant called ready enters with the others, or is refused', async () => {
  const port = 46339;
  await member(port);
  const enter = async (id) => see(new kit.DoubleBarrier(await client(port), '/barrier', id, 2).enter());
  const first = await enter('ready');
  await sleep(500);
  const second = await enter('green');
  if (first.state === 'rejected') return;
  if (!(await until(() => first.state !== 'pending' && second.state !== 'pending', 5_000)))
    wrong('both participants are there, and both wait forever');
});
