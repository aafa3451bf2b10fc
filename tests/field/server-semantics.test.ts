import path from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../support/child';
import { startMember } from '../support/member';
import { pythonEnv } from './python-case';

/** The output of sem.py against ZooKeeper 3.9.5. */
const semantics = `addWatch persistent 0
getData with a one-time watch 0
 set 0 events [('DataChanged', '/w', 4)]
 set 1 events [('DataChanged', '/w', 5)]
 set 2 events [('DataChanged', '/w', 6)]
--- recursive + getData watch on the same path
 set 0 events [('DataChanged', '/r', 8)]
 set 1 events [('DataChanged', '/r', 9)]
 child created: events [('Created', '/r/kid', 10)]
--- exists without READ
create 0
exists by a stranger: err -102 stat bytes 0
getData by a stranger: err -102
--- create2 in multi
err 0 result type 15 bytes 93 (3.8.2+: type 15 with a Stat)
--- removeWatches of types 4, 5 (3.9)
4 0
5 -121
--- IPv6 in an ACL
0 0
`;

test('watches, unauthorized reads, transactions and ACLs behave as in ZooKeeper 3.9.5', async () => {
  const member = await startMember('zoodeck');
  try {
    const script = path.join(import.meta.dirname, 'programs/server/sem.py');
    const env = pythonEnv;
    expect(await runToEnd('/usr/bin/python3', [script, String(member.port)], { env })).toBe(semantics);
  } finally {
    await member.stop();
  }
});
