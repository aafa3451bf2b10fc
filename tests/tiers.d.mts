export interface Project {
  readonly name: string;
  /** A key of `steps`. */
  readonly step: string;
  readonly include: string[];
  readonly exclude?: string[];
  readonly timeoutMs: number;
  /** The files of a worker share one process. Without this, each of them gets new modules (tests/support/fresh-modules.ts). */
  readonly sharesModules?: boolean;
  /** Each file gets a new process. */
  readonly hasOwnProcess?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

export interface Step {
  /** `npm test` runs `fast`, `npm run test:system` runs `system`, and `npm run test:long` runs `long`. */
  readonly tier: 'fast' | 'system' | 'long';
  readonly workers: number;
  /** It must not share a network with other steps: as root it gets a network namespace, otherwise it runs alone. */
  readonly hasOwnNetwork?: boolean;
}

export const projects: readonly Project[];
export const steps: Readonly<Record<string, Step>>;
