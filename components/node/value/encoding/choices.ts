import { useMemo } from 'react';
import { useReadingLanguage } from '@/components/ui/file-encoding';
import type { Encoding } from '@/lib/base/encodings';
import { ruleFinder } from '@/lib/data/values/path-rules';
import { readingsOf, type Reading } from '@/lib/data/values/readings';
import { parentPath } from '@/lib/protocol/path';
import type { ShownValue } from '../use-value-draft';
import { isDefaultEncoding } from './state';

export function useReadings(bytes: Uint8Array): readonly Reading[] {
  const language = useReadingLanguage();
  return useMemo(() => readingsOf(bytes, language), [bytes, language]);
}

/** Choosing the declared encoding stores no choice, so that the value follows later declarations. */
export function chooseEncoding({ draft, setForm }: ShownValue, encoding: Encoding): void {
  setForm(isDefaultEncoding(draft, encoding) ? null : encoding);
}

/** Returns the paths at which a declaration would apply to the znode, the suggested one first. */
export function placesToDeclare(path: string, declarations: readonly { readonly path: string }[]): string[] {
  const folder = { path: parentPath(path) };
  const wins = ruleFinder([...declarations, folder])(path) === folder;
  if (!wins || path === '/') return [path];
  return folder.path === '/' ? [path, '/'] : [folder.path, path];
}
