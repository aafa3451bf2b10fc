// A program restarts its workers whenever `subscribe` reports a configuration. The connection breaks twice, and nobody changes
// anything. The same configuration must not be reported again.
import { check, client, kit, member, openAcl, sleep, until, wrong } from './support/check.mjs';
import { wire } from './support/wire.mjs';

await check('a configuration that did not change is reported once', async () => {
  const port = 46345;
  const wirePort = 46346;
  await member(port);
  const line = wire(wirePort, port);
  const a = await client(wirePort);
  await a.create('/workers', Buffer.from('4'), openAcl, 'persistent');
  const heard = [];
  new kit.Configuration(a, '/workers').subscribe((found) => heard.push(found?.data.toString() ?? 'none'));
  await until(() => heard.length > 0, 5_000);
  for (let n = 0; n < 2; n += 1) {
    line.cut();
    await sleep(200);
    await until(() =>
      a.exists('/').then(
        () => true,
        () => false,
      ),
    );
    await sleep(500);
  }
  if (heard.length !== 1) wrong(`the program heard ${heard.join(', ')}`);
});
