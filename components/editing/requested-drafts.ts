import type { DraftKey, DraftPart } from '@/lib/queries/draft-store';
import { drafts } from '@/lib/queries/drafts';

/** A draft that was submitted for approval. It is kept until the request is applied, because a request can also fail or be rejected. */
export interface RequestedDraft {
  readonly job: string;
  /** By the browser's clock. */
  readonly at: number;
  readonly part: DraftPart;
  readonly draft: object;
}

export const isRequestedDrafts = (stored: unknown): stored is readonly RequestedDraft[] =>
  Array.isArray(stored) &&
  stored.every((one: Partial<RequestedDraft> | null) => typeof one?.job === 'string');

export function keepRequested(key: DraftKey, job: string): void {
  const draft = drafts.read(key);
  if (typeof draft !== 'object' || draft === null) return;
  const list = { ...key, part: 'requests' } as const;
  const earlier = drafts.read(list);
  const isSecret = [key, list].some((one) => drafts.memoryOnlyCause(one) === 'secret');
  drafts.keep(
    list,
    [...(isRequestedDrafts(earlier) ? earlier : []), { job, at: Date.now(), part: key.part, draft }],
    isSecret,
  );
}
