import { loadBackup } from './backup';
import { loadServerFiles } from './server-files';
import type { LoadedSource, LoadOptions, Source } from './source';

/**
 * Loads a source up to `options.at`, or as far as it can be read, and lists its damage and limits in `facts.notes`.
 * Throws a SourceError if nothing can be read, or if the point cannot be reached.
 */
export function loadSource(source: Source, options: LoadOptions = {}): Promise<LoadedSource> {
  return source.kind === 'backup' ? loadBackup(source.path, options) : loadServerFiles(source, options);
}
