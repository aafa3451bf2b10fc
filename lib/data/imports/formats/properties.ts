import { PropertiesError, propertyLines, type PropertyLine } from '@/lib/base/properties';
import { linesOf } from '../decode';
import { importFault, storeInstead, type ImportNode, type ParsedImport } from '../imported';
import { SettingNodes } from './setting-nodes';
import { springNodes, type SpringDocument } from './spring-profiles';

/** A `.properties` file: one znode for each key. Spring Boot parts documents by `#---`. */

function linesWithin(text: string): PropertyLine[] {
  try {
    return propertyLines(text);
  } catch (error) {
    if (error instanceof PropertiesError) throw importFault(error.message, error.line ?? undefined);
    throw error;
  }
}

/** Java would take them for keys. */
function requireNoIni(lines: readonly PropertyLine[]): void {
  for (const { key, value, line } of lines) {
    if (/^\[.*\]$/.test(key) && value === '')
      throw storeInstead(`${key.slice(0, 200)} begins a section, and .properties have none`, line);
    if (key.startsWith(';')) throw importFault('a comment of .properties begins with #', line);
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

/** Null where the keys are no paths. */
function pathNodes(lines: readonly PropertyLine[]): ImportNode[] | null {
  if (!lines.every(({ key }) => key.startsWith('/'))) return null;
  const nodes = new SettingNodes();
  for (const line of lines) nodes.add(line.key === '/' ? '' : line.key, line);
  return nodes.all();
}

export function parseProperties(text: string): ParsedImport {
  const lines = linesWithin(text);
  if (lines.length === 0) throw importFault('it has no settings');
  requireNoIni(lines);
  const nodes = pathNodes(lines) ?? springNodes(documentsOf(text, lines));
  return { format: 'properties', nodes, deletes: [], unread: [] };
}
