import { entryOffsets, PropertiesError, propertyLines } from '@/lib/base/properties';
import type { SyntaxCode, SyntaxProblem } from './problem';

/** Java accepts any text except a broken escape, and ignores all but the last entry of a key. */
export function propertiesProblem(text: string): SyntaxProblem | null {
  const at = (code: SyntaxCode, line: number): SyntaxProblem => {
    const { 0: whole, index } = [...text.matchAll(/[^\r\n]*(?:\r\n?|\n|$)/g)][line - 1]!;
    const { keyStart, keyEnd } = entryOffsets(whole);
    return { code, offset: index + keyStart, length: keyEnd - keyStart };
  };
  try {
    const keys = new Set<string>();
    for (const { key, line } of propertyLines(text)) {
      // Each section of an INI file has its own keys.
      if (key.startsWith('[')) keys.clear();
      if (keys.has(key)) return at('duplicateKey', line);
      keys.add(key);
    }
    return null;
  } catch (error) {
    if (error instanceof PropertiesError) return at('escape', error.line!);
    throw error;
  }
}
