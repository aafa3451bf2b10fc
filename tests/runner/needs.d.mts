export interface Need {
  /** Package -> a file that shows it is there, however it was installed. */
  readonly debian?: Readonly<Record<string, string>>;
  /** The same for conda-forge. Each package gets the folder above the file's `bin`. */
  readonly conda?: Readonly<Record<string, string>>;
  readonly download?: { readonly name: string; isDone(): boolean; run(): Promise<unknown> };
  /** Something that cannot be installed. */
  readonly condition?: { readonly name: string; isMet(): boolean };
}

export const needs: Readonly<Record<string, Need>>;
