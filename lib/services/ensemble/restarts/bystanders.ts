import { isNewProcess, type Mark, markOf, servesAnew } from './process-mark';
import { type Look, serves } from './readiness';
import { reason, type Reason } from './reasons';

/** A busy member may miss a probe or two. The plan restarts nothing meanwhile. */
const silentLooksMax = 3;

/** Monitors the members that are not being restarted. Pure. */
export class Bystanders {
  private readonly marks = new Map<string, Mark>();
  private readonly silentLooks = new Map<string, number>();

  /** `mayElect`: an election is expected, so the other members may stop serving and start again. */
  constructor(
    first: Look,
    restarting: string | null,
    private readonly mayElect: boolean,
  ) {
    for (const [member, reading] of first.readings)
      if (member !== restarting && serves(reading)) this.marks.set(member, markOf(reading));
  }

  /** Call it once for each snapshot. */
  fault({ readings }: Look): Reason | null {
    const anew: string[] = [];
    for (const [member, mark] of this.marks) {
      const reading = readings.get(member)!;
      const { silence, role } = reading;
      const silent = silence === undefined || silence === 'hop' ? 0 : (this.silentLooks.get(member) ?? 0) + 1;
      this.silentLooks.set(member, silent);
      if (silence === 'refused' || silent >= silentLooksMax) return reason('otherDown', { member });
      if (!serves(reading)) continue;
      if (isNewProcess(mark, markOf(reading), false) === true) return reason('otherRestarted', { member });
      // An observer may follow the member that restarts.
      if (!this.mayElect && role !== 'observer' && servesAnew(mark, markOf(reading))) anew.push(member);
    }
    return anew.length === 0 ? null : reason('otherRestarted', { member: anew.join(', ') });
  }
}
