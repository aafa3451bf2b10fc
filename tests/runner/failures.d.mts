export interface Failure {
  readonly name: string;
  readonly lines: string[];
}
export function excerpt(text: string): string[];
export function failuresOf(report: object, root: string): Failure[];
export function withoutOtherRows(report: object, rows: 'long' | '!long'): object;
