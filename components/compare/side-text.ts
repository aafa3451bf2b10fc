import type { ComparedSide } from '@/lib/api/comparisons';
import { encodingNamed } from '@/lib/base/encodings';
import { pathError } from '@/lib/protocol/path';

/** Encodes a comparison side for the URL: `tree:prod:/app`, `tree:prod@1767225600000:/app`. */

const encode = encodeURIComponent;

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function formatComparedSide(side: ComparedSide): string {
  if (side.kind === 'tree')
    return `tree:${side.cluster}${side.at === undefined ? '' : `@${side.at}`}:${side.path}`;
  if (side.kind === 'upload')
    return `upload:${side.upload}${side.encoding === undefined ? '' : `@${side.encoding}`}:${encode(side.name ?? '')}:${side.path}`;
  return `backup:${side.cluster}:${side.schedule}:${encode(side.file ?? '')}:${side.path}`;
}

/** Returns null if the text is not a valid side. */
export function parseComparedSide(text: string): ComparedSide | null {
  const tree = /^tree:([^:@]+)(?:@(\d{1,15}))?:(\/.*)$/s.exec(text);
  if (tree !== null) {
    const [, cluster = '', at, path = '/'] = tree;
    return { kind: 'tree', cluster, path, ...(at !== undefined && { at: Number(at) }) };
  }
  const upload = /^upload:([^:@]+)(?:@([\w-]+))?:([^:]*):(\/.*)$/s.exec(text);
  if (upload !== null) {
    const [, id = '', label = '', name = '', path = '/'] = upload;
    const encoding = encodingNamed(label);
    return {
      kind: 'upload',
      upload: id,
      path,
      ...(name !== '' && { name: decode(name) }),
      ...(encoding && { encoding }),
    };
  }
  const backup = /^backup:([^:]+):([^:]+):([^:]*):(\/.*)$/s.exec(text);
  if (backup === null) return null;
  const [, cluster = '', schedule = '', file = '', path = '/'] = backup;
  return { kind: 'backup', cluster, schedule, path, ...(file !== '' && { file: decode(file) }) };
}

/** A side without a cluster waits for the user's choice. */
export const isComplete = (side: ComparedSide): boolean =>
  pathError(side.path) === null && (side.kind === 'upload' || side.cluster !== '');

export const nonBlankLines = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
