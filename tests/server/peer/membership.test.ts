import { expect, test } from 'vitest';
import { Membership } from '@/server/peer/membership';
import type { PeerOptions } from '@/server/peer/options';
import { parseQuorumText } from '@/server/quorum/quorum-config';

/** Calls `read` with a config text on a member that has version 5, and returns the result and the log. */
function readBy(text: string, reconfigEnabled = true) {
  const reported: string[] = [];
  const membership = new Membership(
    {
      config: parseQuorumText('server.1=a:1:2\nversion=5'),
      lastSeen: null,
      settings: { zab: { reconfigEnabled } },
      limitedLog: { warn: (sentence: string) => reported.push(`warn: ${sentence}`) },
      fail: (error: Error) => reported.push(`fail: ${error.message}`),
    } as unknown as PeerOptions,
    1,
  );
  const config = membership.read(text, 'a proposal');
  return { config: config?.toText() ?? null, reported };
}

const unreadable = 'server.1=a:1:2:participant;1;2;3;4';

test('a member stops if it cannot parse a newer configuration, since its old quorums are invalid', () => {
  const { config, reported } = readBy(`${unreadable}\nversion=6`);
  expect(config).toBeNull();
  expect(reported).toEqual([
    expect.stringMatching(
      /^fail: The ensemble has a configuration \(version 6, from a proposal\) that this server cannot read, so it stops: server\.1=/,
    ),
  ]);
});

test('only warns about an unparsable configuration that is not newer or would not apply', () => {
  for (const { reported } of [
    readBy(`${unreadable}\nversion=5`),
    readBy(unreadable),
    readBy(`${unreadable}\nversion=6`, false),
  ])
    expect(reported).toEqual([expect.stringMatching(/^warn: The config in a proposal is ignored: /)]);
});

test('parses ZooKeeper 3.10 server lines with a TLS client port', () => {
  const text = 'server.1=a:1:2:participant;0.0.0.0:2181;0.0.0.0:2281\nversion=6';
  expect(readBy(text)).toEqual({ config: text, reported: [] });
});
