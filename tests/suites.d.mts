export interface Suite {
  readonly about: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly isNodeOnly?: boolean;
  readonly needs?: readonly string[];
  /** Only a subject has one. */
  readonly share?: number;
}

export const suites: Readonly<Record<string, Suite>>;
