import type { LineOutput } from '@/lib/command/output';

/**
 * One of Apache's tools, with the name and flags of its script (zkCleanup.sh, zkTxnLogToolkit.sh and so on). It returns
 * its exit code. A StorageError becomes exit code 1, as in Apache.
 */
export interface Toolkit {
  (
    words: readonly string[],
    out: LineOutput,
    printError: (sentence: string) => void,
  ): Promise<number> | number;
}

/** Apache's ExitCode. */
export const exitDone = 0;
export const exitFailed = 1;
export const exitInvocation = 2;
