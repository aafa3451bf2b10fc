export interface TestFile {
  /** Relative to the root. */
  readonly file: string;
  readonly project: string;
  readonly step: string;
  /** The tier of its step, and also `long` if that tier runs some of its rows. */
  readonly tiers: readonly string[];
}
export function testFiles(): Promise<TestFile[]>;
export function matches(filter: string, file: TestFile): boolean;
