import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { decoded } from './entries';

/**
 * A provider publishes a definition at `metadata/<interface>/<version>/<group>/provider/<application>`, without the parts
 * that are unset. Nothing removes it, so it does not prove what the application offers now.
 */

export interface Definition {
  readonly application: string;
  /** Such as `1.0.0/gray`. The path does not show whether a single part is a version or a group. */
  readonly variant: string;
}

const partsMax = 2;
const foldersMax = 20;

async function below(reader: LensReader, path: string, parts: readonly string[]): Promise<Definition[]> {
  const names = (await reader.someChildren(path)).filter((name) => name !== 'consumer');
  const found = names.slice(0, foldersMax).map(async (name) => {
    const child = joinPath(path, name);
    if (name !== 'provider')
      return parts.length < partsMax ? below(reader, child, [...parts, decoded(name)]) : [];
    return (await reader.someChildren(child)).map((application) => ({
      application,
      variant: parts.join('/'),
    }));
  });
  return (await Promise.all(found)).flat();
}

export const readDefinitions = (reader: LensReader, root: string, encoded: string): Promise<Definition[]> =>
  below(reader, joinPath(root, `metadata/${encoded}`), []);
