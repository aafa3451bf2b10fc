import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { startMember, type Member, useNewestApache } from '../support/member';
import { Stage } from '../support/stage';
import { until } from '../support/wait';

useNewestApache();

/** Shows on both servers where Apache's behaves differently. */

const node = (path: string, flags = 0) => ({ path, data: Buffer.from('x'), acl: [...openAcl], flags });

let apache: Member;
let ours: Member;
beforeAll(async () => {
  [apache, ours] = (await Promise.all([startMember('apache'), startMember('zoodeck')])) as [Member, Member];
});
afterAll(async () => {
  await Promise.all([apache?.stop(), ours?.stop()]);
});

/** Returns the last transcript line of each server's client. */
async function lastLines(play: (s: Stage) => Promise<void>): Promise<[string, string]> {
  const heard = async (member: Member): Promise<string> => {
    const stage = new Stage(member.port);
    try {
      await play(stage);
      return stage.lines.at(-1)!;
    } finally {
      stage.leave();
    }
  };
  return Promise.all([heard(apache), heard(ours)]);
}

test('text beyond U+FFFF is returned in valid UTF-8, as it was sent', async () => {
  const [theirs, own] = await lastLines(async (s) => {
    await s.open('a');
    const reply = await s.call('a', 'sync', { path: '/\u{1f600}' });
    s.say(reply!.subarray(20).toString('hex'));
  });
  // Java encodes each half of a surrogate pair separately, which is not valid UTF-8.
  expect(theirs).toBe('2feda0bdedb880');
  expect(own).toBe('2ff09f9880');
});

test('a createSession request from a client is accepted by Apache, and unimplemented in ours', async () => {
  const [begun, refused] = await lastLines(async (s) => {
    await s.open('a');
    s.send('a', 'createSession', Buffer.from('00002710', 'hex'));
    await (s.port === apache.port ? s.hearHandshake('a') : s.receive('a'));
  });
  expect(begun).toMatch(/connected version=0 timeOut=\d+ session=/);
  expect(refused).toMatch(/zxid=-1 UNIMPLEMENTED\(-6\)$/);
});

test.each([
  ['apache', true],
  ['zoodeck', false],
] as const)(
  'createTTL with a TTL of -1 and a non-TTL mode on %s: the server exits: %s',
  async (kind, ends) => {
    const member = await startMember(kind, { config: { extendedTypesEnabled: true } });
    const stage = new Stage(member.port);
    try {
      await stage.open('a');
      stage.send('a', 'createTTL', { ...node('/ttl'), ttl: -1n });
      if (ends) {
        await until('the server ended', () => (member.child.running() ? undefined : true));
      } else {
        await stage.receive('a');
        expect(stage.lines.at(-1)).toMatch(/BADARGUMENTS\(-8\)$/);
      }
      expect(member.child.running()).toBe(!ends);
    } finally {
      stage.leave();
      await member.stop();
    }
  },
);
