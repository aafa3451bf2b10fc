import type { ReadingSource } from '@/lib/api/reading';
import { refusedWords } from '@/lib/api/member-facts/reading-costs';

/** Whether a list is missing only because the members do not allow its commands. The advice then replaces the list. */
export const needsSetting = (sources: readonly ReadingSource[]): boolean =>
  refusedWords(sources).length > 0 && sources.every(({ fault }) => fault !== null);
