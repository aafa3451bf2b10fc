import { expect, test } from 'vitest';
import { errorCodes } from '@/lib/protocol/errors';
import { ops, type OpName } from '@/lib/protocol/ops';
import { ReadOnlyPath } from '@/server/processors/read-only-path';
import { sessionPassword } from '@/server/session/session-password';
import { Stage } from './stage';

/** A member with /a and one global session that has lost its quorum. */
function cutOff(hasLocalSessions: boolean): { stage: Stage; globalId: bigint } {
  const stage = new Stage({ hasLocalSessions: false });
  const writer = stage.session();
  writer.create('/a');
  stage.log.sync();
  const globalId = writer.client.session!.sessionId;
  const alone = new Stage({ hasLocalSessions }, stage.database);
  alone.pipeline.serve(new ReadOnlyPath(alone.pipeline));
  return { stage: alone, globalId };
}

test('drops a client that does not accept a read-only server, without a reply', () => {
  const { stage } = cutOff(true);
  const client = stage.client();
  client.connect({ readOnly: false });
  expect(client.takeRaw()).toEqual([]);
  expect(client.dropped).toContain('read-only');
});

test('a read-only client gets the read-only flag in the handshake and can read', () => {
  const { stage } = cutOff(true);
  const client = stage.client();
  client.connect({ readOnly: true });
  expect(client.takeRaw()[0]!.at(-1)).toBe(1);
  client.read('getData', '/a');
  expect(client.take()).toMatchObject([{ err: 0, zxid: 2n }]);
  client.send('closeSession');
  expect(client.take()).toMatchObject([{ err: 0, zxid: 2n }]);
  expect(client.ended).toBe(true);
});

const writes = (Object.keys(ops) as OpName[]).filter((op) => ops[op].write && ops[op].forClients);
const refusedOps = [...writes.filter((op) => op !== 'closeSession'), 'sync'] as const;

test.each(refusedOps)('rejects %s, and still serves later reads', (op) => {
  const { stage } = cutOff(true);
  const client = stage.client();
  client.connect({ readOnly: true });
  client.takeRaw();
  const xid = client.send(op);
  const read = client.read('exists', '/a');
  expect(client.take()).toMatchObject([
    { xid, err: errorCodes.NOTREADONLY, zxid: 2n },
    { xid: read, err: 0 },
  ]);
  expect(stage.log.pending).toBe(0);
});

test('without local sessions, answers a new session’s handshake with NOTREADONLY, as Apache does', () => {
  const { stage } = cutOff(false);
  const client = stage.client();
  client.connect({ readOnly: true });
  expect(client.take()).toMatchObject([{ xid: 0, err: errorCodes.NOTREADONLY, zxid: 2n }]);
  expect(client.ended).toBe(true);
});

test('neither serves nor expires a session that the quorum may know', () => {
  const { stage, globalId } = cutOff(true);
  for (const sessionId of [globalId, 0x0200_0000_0000_0001n]) {
    const client = stage.client();
    client.connect({ readOnly: true, sessionId, passwd: sessionPassword(sessionId) });
    expect(client.takeRaw()).toEqual([]);
    expect(client.dropped).not.toBeNull();
  }
});
