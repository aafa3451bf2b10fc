export interface Need {
  readonly name: string;
  readonly sign?: RegExp;
}
export const needs: readonly Need[];
export function needsOf(file: string, tier?: 'system' | 'long'): Need[];
export function readsSamples(file: string): boolean;
