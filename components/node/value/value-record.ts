import type { NodeResponse } from '@/lib/api/znodes';
import type { Edit } from '@/lib/data/editing/edit';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import type { Draft } from './draft';

/** The draft of a value in browser storage. The base is in Base64. Later releases must read this format. */
export interface ValueRecord extends Edit<string | null, TypedValue> {
  /** The znode as it was last seen, to show the draft after a deletion. Earlier releases stored no encoding. */
  readonly znode: Omit<NodeResponse, 'data' | 'encoding'> & Partial<Pick<NodeResponse, 'encoding'>>;
}

interface TypedValue extends Pick<
  Draft,
  'raw' | 'chosenForm' | 'shape' | 'marked' | 'text' | 'toNull' | 'started' | 'replaces'
> {
  /** The form that `text` is written in. */
  readonly form: ValueForm | null;
  /**
   * How a pretty-printed `text` is saved: in the white space and escapes of this string, or of the base if true. False means
   * that `text` is not pretty-printed, and is saved as it is.
   */
  readonly style: string | boolean;
}

export function isValueRecord(stored: unknown): stored is ValueRecord {
  const { base, draft, znode } = (stored ?? {}) as Partial<ValueRecord>;
  const hasContent = base?.content === null || typeof base?.content === 'string';
  return hasContent && typeof draft?.text === 'string' && typeof znode?.stat?.czxid === 'string';
}
