import { hashOfRow } from '@/lib/access/accounts/audit';
import { AuditZnodes } from '@/lib/access/accounts/audit-znodes';
import { Tokens } from '@/lib/access/accounts/tokens';
import { Users } from '@/lib/access/accounts/users';
import { dayMs } from '@/lib/base/duration';
import { defaultAudit } from '@/lib/config/audit-schema';
import type { Db } from '@/lib/store/sqlite/driver';
import { busyAddress, insertRows, scaled, spread, type Age } from './rows';

/** Fills `access.db`. */

/** `admin` may do everything. `narrow` sees only `/rare`, so almost every row that its requests read is hidden. */
export type AgedTokens = Readonly<Record<'admin' | 'narrow', string>>;

function fillAudit(db: Db, age: Age): void {
  const count = scaled(age, defaultAudit.lines);
  const everyMs = Math.floor(defaultAudit.ageMs / count);
  const insert = db.prepare(
    'INSERT INTO audit (seq, at, who, origin, act, cluster, path, result, details, hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
  );
  for (let seq = 1, hash = ''; seq <= count; seq += 1) {
    const row = {
      seq,
      at: age.now - (count - seq) * everyMs,
      who: `user:user-${seq % 20}`,
      origin: busyAddress,
      act: 'set',
      cluster: `c${seq % age.clusters.length}`,
      path: `/app/service-${seq % 97}/key-${seq % 1_009}`,
      reason: null,
      result: 'done' as const,
      details: `{"change":${seq}}`,
    };
    hash = hashOfRow(hash, row);
    insert.run(
      seq,
      row.at,
      row.who,
      row.origin,
      row.act,
      row.cluster,
      row.path,
      row.result,
      row.details,
      hash,
    );
  }
  // A job was interrupted, so no line has its znodes yet.
  insertRows(db, 'auditRuns', 1, { cluster: "'c0'", job: "'interrupted'", seq: count });
  const paths = Array.from({ length: 1_000 }, (_, at) => `/app/key-${at}`);
  new AuditZnodes(db).add({ job: 'interrupted', cluster: 'c0', root: '/app', paths });
  insertRows(db, 'auditSent', 1, { target: "'stdout'", seq: count });
}

export async function fillAccounts(db: Db, age: Age): Promise<AgedTokens> {
  fillAudit(db, age);
  await new Users(db).add('user-0', 'a long test password', []);
  // Logins have no limit but their age: 200 people log in every day.
  const logins = scaled(age, 200 * 90);
  const began = spread(age, logins, 90 * dayMs);
  insertRows(db, 'logins', logins, {
    hash: 'lower(hex(randomblob(32)))',
    name: "'user-' || (n % 200)",
    groups: "'[]'",
    way: "'password'",
    facts: "'{}'",
    began,
    seen: began,
  });
  insertRows(db, 'externalUsers', 200, { way: "'proxy'", name: "'colleague-' || n", groups: "'[]'" });
  const tokenOf = (name: string): string =>
    new Tokens(db).add({ name, owner: null, groups: [], limits: null, ends: null })!;
  return { admin: tokenOf('admin'), narrow: tokenOf('narrow') };
}
