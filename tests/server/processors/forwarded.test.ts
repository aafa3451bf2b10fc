import { expect, test } from 'vitest';
import { errorCodes } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { checkVersionRequest } from '@/lib/protocol/proto';
import { readTxn } from '@/server/tree/txn';
import { Stage } from './stage';

const ofNoRelease = 1000;

test.each([ops.check.code, ops.error.code, ops.getData.code, ofNoRelease])(
  'a leader rejects forwarded operation %i as unimplemented',
  (type) => {
    const stage = new Stage();
    const from = { serverId: 2 };
    const client = { sessionId: 0x0200_0000_0000_0001n, authInfo: [] };
    const timeout = Buffer.from('00001388', 'hex');
    stage.path.forwarded(from, { ...client, cxid: 0, type: ops.createSession.code, body: timeout }, 0);
    const body = checkVersionRequest.encode({ path: '/', version: 0 });
    stage.path.forwarded(from, { ...client, cxid: 1, type, body }, 0);
    const logged = readTxn(stage.log.entries.at(-1)!);
    expect([logged.cxid, logged.type, logged.err]).toEqual([1, ops.error.code, errorCodes.UNIMPLEMENTED]);
  },
);
