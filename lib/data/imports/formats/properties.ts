import { markdownFenceReason, startsWithFence } from '@/lib/base/markdown-fence';
import { PropertiesError, propertyLines, type PropertyLine } from '@/lib/base/properties';
import { linesOf } from '../decode';
import { importError, storeInsteadError, type ImportNode, type ParsedImport } from '../imported';
import { SettingNodes } from './setting-nodes';
import { springNodes, type SpringDocument } from './spring-profiles';

/** Parses a `.properties` file into one znode per key. Spring Boot separates documents with `#---`. */

function parseLines(text: string): PropertyLine[] {
  try {
    return propertyLines(text);
  } catch (error) {
    if (error instanceof PropertiesError) throw importError(error.message, error.line ?? undefined);
    throw error;
  }
}

/** Rejects INI sections and comments, and Markdown fences, which Java would read as keys. */
function requireOnlySettings(lines: readonly PropertyLine[]): void {
  for (const { key, value, line } of lines) {
    if (/^\[.*\]$/.test(key) && value === '')
      throw storeInsteadError(`${key.slice(0, 200)} begins a section, and .properties have none`, line);
    if (startsWithFence(key) && value === '') throw storeInsteadError(markdownFenceReason, line);
    if (key.startsWith(';')) throw importError('comments in .properties must begin with #', line);
  }
}

function documentsOf(text: string, lines: readonly PropertyLine[]): SpringDocument[] {
  const ends = linesOf(text).flatMap((line, index) => (/^[#!]---\s*$/.test(line) ? [index + 1] : []));
  let at = 0;
  return [...ends, Infinity].map((end) => {
    const start = at;
    while (at < lines.length && lines[at]!.line < end) at += 1;
    return lines.slice(start, at);
  });
}

/** Returns null unless all keys are paths. */
function pathNodes(lines: readonly PropertyLine[]): ImportNode[] | null {
  if (!lines.every(({ key }) => key.startsWith('/'))) return null;
  const nodes = new SettingNodes();
  for (const line of lines) nodes.add(line.key === '/' ? '' : line.key, line);
  return nodes.all();
}

export function parseProperties(text: string): ParsedImport {
  const lines = parseLines(text);
  if (lines.length === 0) throw importError('it has no settings');
  requireOnlySettings(lines);
  const nodes = pathNodes(lines) ?? springNodes(documentsOf(text, lines));
  return { format: 'properties', nodes, deletes: [], unread: [] };
}
