export interface TestFile {
  /** Relative to the root. */
  readonly file: string;
  readonly project: string;
  readonly step: string;
  readonly tier: string;
}
export function testFiles(): Promise<TestFile[]>;
export function matches(filter: string, file: TestFile): boolean;
