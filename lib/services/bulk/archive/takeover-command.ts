import 'server-only';
import {
  readTakeoverRequest,
  removeTakeoverRequest,
  writeTakeoverRequest,
} from '@/lib/archive/takeover-request';
import { consoleHost } from '@/lib/config/host';
import { backgroundActor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { succession } from './succession';

/** Takes over if the machine's operator has run `zoodeck takeover`. Write access to the data folder replaces an account. */
export async function answerTakeoverCommand(): Promise<void> {
  const { dataDir } = consoleHost().settings;
  const request = readTakeoverRequest(dataDir);
  if (request === null || request.failure !== undefined) return;
  const details = { command: 'takeover', systemUser: request.systemUser };
  try {
    await succession().takeOver();
  } catch (error) {
    recordAuditEvent({ act: 'consoleTakeover', result: 'failed', details }, backgroundActor);
    return writeTakeoverRequest(dataDir, { ...request, failure: (error as Error).message });
  }
  recordAuditEvent({ act: 'consoleTakeover', details }, backgroundActor);
  removeTakeoverRequest(dataDir);
}
