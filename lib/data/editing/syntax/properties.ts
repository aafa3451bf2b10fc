import { entryOffsets, PropertiesError, propertyLines } from '@/lib/base/properties';
import { repeatedKeyIn, type KeyEntry, type SyntaxProblem } from './problem';

/** Java accepts any text except a broken escape, and ignores all but the last entry of a key. */
export function propertiesProblem(text: string): SyntaxProblem | null {
  const lines = [...text.matchAll(/[^\r\n]*(?:\r\n?|\n|$)/g)];
  const keyAt = (line: number): Omit<KeyEntry, 'key'> => {
    const { 0: whole, index } = lines[line - 1]!;
    const { keyStart, keyEnd } = entryOffsets(whole);
    return { offset: index + keyStart, length: keyEnd - keyStart };
  };
  // Each section of an INI file has its own keys, and so does each document for Spring Boot.
  let count = 0;
  const sections = lines.map(([line]) => (count += Number(/^(?:\s*\[|[#!]---\s*$)/.test(line))));
  try {
    return repeatedKeyIn(
      propertyLines(text).map(({ key, line }) => ({ ...keyAt(line), key: `${sections[line - 1]} ${key}` })),
    );
  } catch (error) {
    if (error instanceof PropertiesError) return { ...keyAt(error.line!), code: 'escape' };
    throw error;
  }
}
