import type { FindingName } from '@/lib/api/measures';
import { probeKinds, type Measurement } from '@/lib/services/core/latency/measurements';
import type { MemberProbe } from '@/lib/services/core/latency/member-probe';

export type ProbeFindings = Partial<Record<FindingName, number>>;

/** The probe is no more precise than this, and further digits would only take space. */
const rounded = (ms: number): number => Math.round(ms * 10) / 10;

/** Turns the results of a member's latency probe into the fields of samples. Each result goes into one sample. */
export class ProbeCursor {
  private readonly taken = new WeakSet<Measurement>();

  constructor(private readonly probe: Pick<MemberProbe, 'measurements' | 'roundTrip'>) {}

  /** Returns the slowest request of each kind that has ended since the last call, or is still waiting. */
  next(since: number, hasWrites: boolean): ProbeFindings {
    const found: ProbeFindings = {};
    for (const kind of probeKinds) {
      if (kind === 'write' && !hasWrites) continue;
      const fresh = this.probe.measurements(kind).filter((one) => one.to >= since && !this.taken.has(one));
      for (const one of fresh) this.taken.add(one);
      const times = fresh.flatMap(({ ms, isUnresolved }) => (isUnresolved === true ? [] : ms));
      if (times.length > 0) found[`${kind}ProbeMs`] = rounded(Math.max(...times));
    }
    const { ms } = this.probe.roundTrip;
    if (ms !== null && Object.keys(found).length > 0) found.networkMs = rounded(ms);
    return found;
  }
}
