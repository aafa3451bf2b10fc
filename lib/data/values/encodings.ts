import type { Encoding } from '@/lib/base/encodings';
import { ruleFinder } from './path-rules';

/** A value is UTF-8, unless its subtree is declared otherwise. Everything that reads or writes text asks here. */

export interface Declaration {
  readonly path: string;
  readonly encoding: Encoding;
}

export type EncodingAt = (path: string) => Encoding;

export function encodingFinder(declarations: readonly Declaration[]): EncodingAt {
  const find = ruleFinder(declarations);
  return (path) => find(path)?.encoding ?? 'utf-8';
}
