import type { LocalizedText } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';

/** A problem that was reported earlier, and that the diagnosis no longer finds. */
export interface MissingProblem {
  readonly kind: string;
  readonly member: string | null;
  readonly since: number;
  readonly check?: string | undefined;
  readonly target?: string | undefined;
  /** The znodes or subtrees that it was found in, if they are known. */
  readonly from?: readonly string[] | undefined;
  /** False if it was only reported before the console restarted. */
  readonly isSeen: boolean;
  /** Reads the words of its stored period, which may say where it was found. */
  readonly lastWords: () => Readonly<Partial<Record<string, string>>>;
}

/** Returns why no reading shows that the problem is over, or null if one does. It may start that reading. */
export type ReadingGap = (
  cluster: ClusterSettings,
  problem: MissingProblem,
  now: number,
) => LocalizedText | null;
