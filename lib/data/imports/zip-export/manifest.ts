import { z } from 'zod';
import { leftOutReasons } from '@/lib/api/transfer';
import { absolutePath, pathError } from '@/lib/protocol/path';
import { importError } from '../imported';

/**
 * What an exported zip says about itself, in a file at its top. Only a zip that needs it has it, so that a Solr
 * configuration set stays as it is. Paths are relative to the exported znode, which is `/`.
 */

export const manifestName = '.zoodeck-export.json';

const path = z.string().refine((text) => pathError(text) === null, 'it is not a valid path');

const manifest = z.object({
  /** The znode of each file or folder that has another name. */
  renamed: z.record(z.string(), path).default({}),
  leftOut: z.array(z.object({ path, why: z.enum(leftOutReasons) })).default([]),
  /** The exported subtrees, unless that is everything. */
  coversOnly: z.array(path).optional(),
});
export type ZipManifest = z.infer<typeof manifest>;

export const manifestText = (content: ZipManifest): string => `${JSON.stringify(content, null, 2)}\n`;

export function parseManifest(file: Buffer): ZipManifest {
  try {
    return manifest.parse(JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(file)));
  } catch (error) {
    const [issue] = error instanceof z.ZodError ? error.issues : [];
    const reason =
      issue === undefined ? 'it is not JSON in UTF-8' : `${issue.path.join('.')}: ${issue.message}`;
    throw importError(`its file ${manifestName} is damaged (${reason.slice(0, 300)})`);
  }
}

/** Returns the znode of a file or folder, both with a leading slash, or empty for the top. */
export function znodeOfFile({ renamed }: ZipManifest, file: string): string {
  for (let end = file.length; end > 0; end = file.lastIndexOf('/', end - 1)) {
    const name = file.slice(1, end);
    if (Object.hasOwn(renamed, name)) return absolutePath(renamed[name]!, file.slice(end));
  }
  return file;
}
