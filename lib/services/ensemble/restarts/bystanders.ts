import { isNewProcess, type ProcessMark, markOf, hasRejoined } from './process-mark';
import { type EnsembleSnapshot, serves } from './readiness';
import { reason, type Reason } from './reasons';

/** A busy member may miss a probe or two. The plan restarts nothing meanwhile. */
const missedProbesMax = 3;

/** Monitors the members that are not being restarted. Pure. */
export class Bystanders {
  private readonly marks = new Map<string, ProcessMark>();
  private readonly missedProbes = new Map<string, number>();

  /** `mayElect`: an election is expected, so the other members may stop serving and start again. */
  constructor(
    first: EnsembleSnapshot,
    restarting: string | null,
    private readonly mayElect: boolean,
  ) {
    for (const [member, reading] of first.readings)
      if (member !== restarting && serves(reading)) this.marks.set(member, markOf(reading));
  }

  /** Call it once for each snapshot. */
  fault({ readings }: EnsembleSnapshot): Reason | null {
    const rejoined: string[] = [];
    for (const [member, mark] of this.marks) {
      const reading = readings.get(member)!;
      const { silence, role } = reading;
      const silent =
        silence === undefined || silence === 'hop' ? 0 : (this.missedProbes.get(member) ?? 0) + 1;
      this.missedProbes.set(member, silent);
      if (silence === 'refused' || silent >= missedProbesMax) return reason('otherDown', { member });
      if (!serves(reading)) continue;
      if (isNewProcess(mark, markOf(reading), false) === true) return reason('otherRestarted', { member });
      // An observer may follow the member that restarts.
      if (!this.mayElect && role !== 'observer' && hasRejoined(mark, markOf(reading))) rejoined.push(member);
    }
    return rejoined.length === 0 ? null : reason('otherRestarted', { member: rejoined.join(', ') });
  }
}
