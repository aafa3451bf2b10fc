import type { LocalizedText } from '@/lib/base/localized-text';
import type { LensRoot } from '@/lib/lenses/find-roots';
import type { ReadReport } from '@/lib/lenses/read-report';
import type { Reading } from '@/lib/lenses/reading';
import type { SeenFinding } from './open-findings';

/** A system as the last round left it. */
export interface SeenRoot extends LensRoot {
  /** Of the last reading that did not fail. Null if there was none. */
  readonly report: ReadReport | null;
  readonly reading: Reading | null;
  readonly findings: readonly SeenFinding[];
  /** The system is new, or a transient finding was seen once. The next reading decides. */
  readonly isPending: boolean;
  /** A reading has shown that the system is there. Otherwise only its names suggest that. */
  readonly isRecognised: boolean;
  /** Watches report most of its changes, so it is read more often than the others. */
  readonly isWatched: boolean;
  /** Why the last reading failed. */
  readonly fault: LocalizedText | null;
  /** Sentences about checks that did not run, although their znodes were read. */
  readonly caveats: readonly LocalizedText[];
  readonly at: number;
}
