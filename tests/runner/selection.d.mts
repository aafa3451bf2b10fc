export interface TestFile {
  /** Relative to the root. */
  readonly file: string;
  readonly suite: string | undefined;
  /** Vitest's filter of tags. Without one, the whole file runs. */
  readonly tags?: 'extended' | '!extended';
}

export interface Selection {
  readonly checks: readonly string[];
  /** The suites that were named, by themselves or by their share. */
  readonly suites: readonly string[];
  readonly files: readonly TestFile[];
}

interface Pattern {
  readonly suite: string;
  readonly text: string;
}

export const checks: readonly string[];
export const subjects: readonly string[];
export const shareCount: number;
export const patterns: readonly Pattern[];
export const testFiles: readonly TestFile[];
export function patternFor(file: string): Pattern | undefined;
export function inNoSuite(file: string): string;
export function hasExtendedTests(file: string): boolean;
export function shareFor(commit: string | null, now?: number): string;
export function select(filters: readonly string[], options?: { readonly isNodeOnly?: boolean }): Selection;
