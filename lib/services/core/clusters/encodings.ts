import 'server-only';
import { matchesReadablePath } from '@/lib/access/subtree-rules';
import { declarationsMax, type DeclareEncoding, type EncodingsResponse } from '@/lib/api/encodings';
import { ApiError } from '@/lib/api/errors';
import type { Encoding } from '@/lib/base/encodings';
import type { ClusterSettings } from '@/lib/config/settings';
import { encodingFinder, type Declaration, type EncodingAt } from '@/lib/data/values/encodings';
import { currentPermissions } from '../access/decide';
import { currentAuditContext } from '../audit/context';
import { journalDatabase } from '../databases/journal-database';

/** The encodings that users declared for subtrees, in the configuration or on the page. */

const storedDeclarations = (cluster: string): Declaration[] =>
  journalDatabase()
    .prepare<Declaration>('SELECT path, encoding FROM encodings WHERE cluster = ? ORDER BY path')
    .all(cluster);

/** Those from the page come last, so that they override the configuration for the same path. */
export const declarationsOf = ({ id, encodings }: ClusterSettings): Declaration[] => [
  ...encodings,
  ...storedDeclarations(id),
];

/** For work on many znodes, which keeps the declarations with which it began. */
export const encodingsOf = (cluster: ClusterSettings): EncodingAt => encodingFinder(declarationsOf(cluster));

export const encodingAt = (cluster: ClusterSettings, path: string): Encoding => encodingsOf(cluster)(path);

/** A user with partial access gets only the declarations that may apply in their part of the tree. */
export function listDeclarations(cluster: ClusterSettings): EncodingsResponse {
  const access = currentPermissions(cluster.id);
  const paths = declarationsOf(cluster)
    .map((one, at) => ({ ...one, isConfigured: at < cluster.encodings.length }))
    .filter(({ path }) => access.hasAll('read') || matchesReadablePath(access, path));
  return { paths };
}

export function declare(cluster: ClusterSettings, { path, encoding }: DeclareEncoding): EncodingsResponse {
  const db = journalDatabase();
  currentAuditContext().details = { encoding };
  if (encoding === null) {
    db.prepare('DELETE FROM encodings WHERE cluster = ? AND path = ?').run(cluster.id, path);
    return listDeclarations(cluster);
  }
  if (storedDeclarations(cluster.id).filter((one) => one.path !== path).length >= declarationsMax)
    throw new ApiError(
      'TOO_MANY',
      `A cluster has at most ${declarationsMax} declared encodings. Declare one for a parent instead of ${path}.`,
    );
  db.prepare('INSERT OR REPLACE INTO encodings (cluster, path, encoding) VALUES (?, ?, ?)').run(
    cluster.id,
    path,
    encoding,
  );
  return listDeclarations(cluster);
}
