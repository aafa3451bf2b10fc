import type { Reporter } from 'vitest/node';

export function excerpt(text: string): string[];

export class Report {
  constructor(print?: (text: string) => void);
  passed: number;
  readonly failures: { readonly name: string; readonly lines: string[] }[];
  reporter(tagFilters: ReadonlyMap<string, string | undefined>): Reporter;
  finish(notes: readonly string[]): void;
}
