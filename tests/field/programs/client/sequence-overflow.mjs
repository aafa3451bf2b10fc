// Members number the sequential children of a znode up to 2147483647. A busy election reaches that limit, and later candidates get
// the same number or a negative one. Only one of them may lead at a time. The library may also refuse to take part.
import { mkdirSync, writeFileSync } from 'node:fs';
import { check, client, kit, member, sleep, until, wrong } from './support/check.mjs';

/** A snapshot whose znode /election has almost reached the limit of its counter. */
function snapshot() {
  const parts = [];
  const int = (value) => parts.push(Buffer.from(Int32Array.of(value).buffer).swap32());
  const long = (value) => parts.push(Buffer.from(BigInt64Array.of(BigInt(value)).buffer).swap64());
  const text = (value) => (int(value.length), parts.push(Buffer.from(value)));
  const znode = (path, cversion) => {
    text(path);
    int(0); // no data
    long(-1); // open to all
    for (let n = 0; n < 4; n += 1) long(0); // czxid, mzxid, ctime, mtime
    for (const value of [0, cversion, 0]) int(value);
    for (let n = 0; n < 2; n += 1) long(0); // owner, pzxid
  };
  parts.push(Buffer.from('ZKSN'));
  int(2);
  long(-1);
  int(0); // sessions
  int(0); // ACLs
  for (const [path, cversion] of [
    ['', 2],
    ['/zookeeper', 1],
    ['/zookeeper/quota', 0],
    ['/election', 2_147_483_646],
  ])
    znode(path, cversion);
  text('/');
  let low = 1;
  let high = 0;
  for (const byte of Buffer.concat(parts))
    [low, high] = [(low + byte) % 65_521, (high + low + byte) % 65_521];
  long(high * 65_536 + low);
  text('/');
  return Buffer.concat(parts);
}

await check('one candidate leads at a time after the counter came to its end', async () => {
  const port = 46337;
  await member(port, {
    before(home) {
      mkdirSync(`${home}/data/version-2`);
      writeFileSync(`${home}/data/version-2/snapshot.0`, snapshot());
    },
  });
  const leading = new Set();
  let most = 0;
  const eye = await client(port);
  const candidacies = [];
  const warnings = [];
  for (let n = 0; n < 4; n += 1) {
    const own = await client(port, { onListenerFault: (error) => warnings.push(error.message) });
    const election = new kit.LeaderElection(own, '/election', `host-${n}`);
    const candidacy = election.stand(
      (signal) =>
        new Promise((resolve) => {
          leading.add(n);
          most = Math.max(most, leading.size);
          signal.addEventListener('abort', () => resolve(leading.delete(n)));
        }),
      { onFault: () => undefined },
    );
    candidacies.push(candidacy);
    await until(async () => (await eye.getChildren('/election')).value.children.length === n + 1, 2_000);
  }
  // The first one retires, and the others take over one after the other.
  await candidacies[0].end();
  await sleep(2_000);
  if (most > 1) wrong(`${most} candidates lead at a time`);
  if (!warnings.some((text) => text.includes('use another path'))) wrong('no candidate was warned');
});
