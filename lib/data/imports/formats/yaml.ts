import { noBreakSpaceLine } from '@/lib/base/hidden-spaces';
import { linesOf } from '../decode';
import { importError, type ParsedImport } from '../imported';
import { checkDepth, checkIndentation } from '../levels';
import { settingNodes } from './flatten';
import { yamlTrees } from './yaml-tree';

/** YAML: settings for Spring, flattened to keys such as `server.port`, or paths with their values. */

export const yamlCharsMax = 1_048_576;

export function parseYaml(source: string): ParsedImport {
  const spaced = noBreakSpaceLine(source);
  if (spaced !== null) throw importError('a no-break space is not allowed here; use a normal space', spaced);
  const text = linesOf(source).join('\n');
  if (text.length > yamlCharsMax)
    throw importError(`it has ${text.length} characters, and the limit for YAML is ${yamlCharsMax}`);
  checkDepth(text);
  checkIndentation(text);
  return { format: 'yaml', nodes: settingNodes(yamlTrees(text)), deletes: [], unread: [] };
}
