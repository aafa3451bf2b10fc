import { pathError } from '@/lib/protocol/path';
import { BackupError } from './error';

/**
 * The path in a line of a backup or a plan is appended to a root, and is empty for the root itself. Without its leading
 * slash it would name a sibling of the root: `/app` and `db` give `/appdb`.
 */
export function requireLinePath(path: string, line: number): string {
  const fault = path === '' ? null : pathError(path);
  if (fault === null) return path;
  throw new BackupError(`${JSON.stringify(path.slice(0, 200))} is not a valid path: ${fault}`, line);
}
