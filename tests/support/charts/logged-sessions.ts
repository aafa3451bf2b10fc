import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** What a member's transaction log says about one session. The log is the only source that every release has. */
export interface LoggedSession {
  readonly id: string;
  /** It shows which part of the console opened the session. */
  readonly timeoutMs: number;
  state: 'open' | 'closed' | 'expired';
  /** Its transactions, besides the first and the last. */
  writes: number;
}

const fileHeaderBytes = 16;
const createSession = -10;
const closeSession = -11;

/** An entry is a checksum, a length, the transaction and one more byte. Zeros follow the last entry. */
function* transactionsOf(log: Buffer): Generator<Buffer> {
  for (let at = fileHeaderBytes; at + 12 <= log.length;) {
    const end = at + 12 + log.readInt32BE(at + 8);
    if (end === at + 12 || end > log.length) return;
    yield log.subarray(at + 12, end);
    at = end + 1;
  }
}

export function loggedSessions(dataDir: string): LoggedSession[] {
  const folder = path.join(dataDir, 'version-2');
  const logs = readdirSync(folder)
    .filter((name) => name.startsWith('log.'))
    .sort((left, right) => left.length - right.length || left.localeCompare(right));
  const sessions = new Map<string, LoggedSession>();
  for (const name of logs) {
    for (const header of transactionsOf(readFileSync(path.join(folder, name)))) {
      const id = `0x${header.readBigUInt64BE(0).toString(16)}`;
      const xid = header.readInt32BE(8);
      const type = header.readInt32BE(28);
      const session = sessions.get(id);
      if (type === createSession)
        sessions.set(id, { id, timeoutMs: header.readInt32BE(32), state: 'open', writes: 0 });
      else if (session?.state !== 'open') continue;
      // A client numbers its request, and the leader's expiry has no number.
      else if (type === closeSession) session.state = xid === 0 ? 'expired' : 'closed';
      else session.writes += 1;
    }
  }
  return [...sessions.values()];
}
