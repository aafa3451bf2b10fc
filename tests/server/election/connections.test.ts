import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ElectionConnections } from '@/server/election/connections';
import { FastLeaderElection } from '@/server/election/fast-leader-election';
import { writeNotification, type Notification } from '@/server/election/notification';
import type { ServerId } from '@/server/quorum/contract';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { plainTransport } from '../../support/transport';
import { freePorts } from '../../support/ports';
import { until } from '../../support/wait';

/** The election over real sockets. */

const transport = plainTransport();

function connections(
  serverId: ServerId,
  received: (from: ServerId, notification: Notification) => void,
  electionPortBindRetry = 1,
  warnings: string[] = [],
  unreachable: string[] = [],
) {
  const settings = { serverId, cnxTimeoutMs: 1000, headerTimeoutMs: 1000, isMultiAddress: false };
  const all = { ...settings, electionPortBindRetry };
  return new ElectionConnections(all, transport, {
    received,
    warn: (line) => warnings.push(line),
    unreachable: (line) => unreachable.push(line),
  });
}

test('an unreachable voter does not stop a vote from being resent to the others', async () => {
  const [one, two, dead] = await freePorts(3);
  const config = parseQuorumText(
    [one, two, dead].map((port, index) => `server.${index + 1}=127.0.0.1:1:${port}`).join('\n'),
  );
  const heard: Notification[] = [];
  const listener = connections(1, (from, notification) => {
    if (from === 2) heard.push(notification);
  });
  const own = connections(2, () => {});
  for (const [index, each] of [listener, own].entries()) {
    each.configure(config, null);
    each.listen([{ host: '127.0.0.1', port: [one!, two!][index]! }], (error) => {
      throw error;
    });
  }
  const election = new FastLeaderElection(
    { serverId: 2, minNotificationIntervalMs: 5, maxNotificationIntervalMs: 20 },
    {
      send: (to, notification) => own.send(to, notification),
      connectAll: () => own.connectAll(),
      after(ms, event) {
        const timer = setTimeout(() => event(performance.now()), ms);
        return { cancel: () => clearTimeout(timer) };
      },
    },
    { config, lastSeen: null, elected: () => {}, newerConfig: () => false },
  );
  election.lookForLeader({ isVoter: true, lastLogged: 0x100000045n, currentEpoch: 1 });
  try {
    await until('the vote is repeated', () => Promise.resolve(heard.length >= 4 || undefined));
    expect(new Set(heard.map(({ leader, state }) => `${state} ${leader}`))).toEqual(new Set(['LOOKING 2']));
  } finally {
    election.stop();
    own.close();
    listener.close();
  }
});

test('names a connected voter that does not answer, but not one that answered once', async () => {
  const ports = await freePorts(3);
  const config = parseQuorumText(
    ports.map((port, index) => `server.${index + 1}=127.0.0.1:1:${port}`).join('\n'),
  );
  const vote = writeNotification('LOOKING', { leader: 3, zxid: 0n, electionEpoch: 1n, peerEpoch: 0n }, '');
  const lines: string[] = [];
  let answers = 0;
  const silent = connections(1, () => {});
  // A voter that agrees repeats its vote only once a minute.
  const agreeing = connections(2, (from) => void (answers === 0 && agreeing.send(from, vote)));
  const own = connections(3, () => void (answers += 1), 1, [], lines);
  for (const [index, each] of [silent, agreeing, own].entries()) {
    each.configure(config, null);
    each.listen([{ host: '127.0.0.1', port: ports[index]! }], (error) => {
      throw error;
    });
    onTestFinished(() => each.close());
  }
  own.connectAll();
  own.send(2, vote);
  await until('server 2 has answered', () => answers > 0 || undefined);
  await until('a member is named', () => {
    for (const id of [1, 2]) own.send(id, vote);
    return lines.length > 0 || undefined;
  });
  for (const id of [1, 2]) own.send(id, vote);
  expect(lines).toEqual([
    expect.stringMatching(/^Notification time out: \d+ ms\. Server 1 at election address /),
  ]);
  expect(lines[0]).toContain(`127.0.0.1:${ports[0]}`);
});

/** Occupies a port until the holder is closed. */
async function takenPort() {
  const holder = createServer();
  await once(holder.listen(0, '127.0.0.1'), 'listening');
  return { holder, port: (holder.address() as AddressInfo).port };
}

test('retries a busy election port and binds it once it is free', async () => {
  const { holder, port } = await takenPort();
  const warnings: string[] = [];
  const waiting = connections(1, () => {}, 0, warnings);
  const failures: Error[] = [];
  waiting.listen([{ host: '127.0.0.1', port }], (error) => failures.push(error));
  try {
    await until('a try failed', () => Promise.resolve(warnings.length > 0 || undefined));
    expect(warnings[0]).toMatch(
      /^Exception while listening: BindException: Address already in use\. The election port 127\.0\.0\.1:\d+ is not bound yet \(try 1\): .*EADDRINUSE/,
    );
    holder.close();
    await until('it is bound', async () => {
      const socket = connect(port, '127.0.0.1');
      const isOpen = await once(socket, 'connect').then(
        () => true,
        () => undefined,
      );
      socket.destroy();
      return isOpen;
    });
    expect(failures).toEqual([]);
  } finally {
    waiting.close();
  }
});

test('gives up with a clear error after electionPortBindRetry attempts', async () => {
  const { holder, port } = await takenPort();
  const warnings: string[] = [];
  const waiting = connections(1, () => {}, 2, warnings);
  try {
    const error = await new Promise<Error>((resolve) =>
      waiting.listen([{ host: '127.0.0.1', port }], resolve),
    );
    expect(warnings).toHaveLength(1);
    expect(error.message).toMatch(
      /^The election port \S+ could not be bound in 2 tries, as many as electionPortBindRetry allows: .*EADDRINUSE/,
    );
  } finally {
    waiting.close();
    holder.close();
  }
});
