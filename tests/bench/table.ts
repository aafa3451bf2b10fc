import { median } from './median';
import { apacheVersion, type MemberKind } from '../support/member';

/** One measured quantity: each round's value for both servers. */
export interface Measure {
  readonly what: string;
  readonly unit: string;
  /** Whether more is better. Null for a figure that does not compare the servers. */
  readonly higherIsBetter: boolean | null;
  readonly rounds: Record<MemberKind, number[]>;
}

export class Results {
  private readonly measures = new Map<string, Measure>();

  add(what: string, unit: string, higherIsBetter: boolean | null, kind: MemberKind, value: number): void {
    const known = this.measures.get(what);
    const measure = known ?? { what, unit, higherIsBetter, rounds: { apache: [], zoodeck: [] } };
    this.measures.set(what, measure);
    measure.rounds[kind].push(value);
  }

  /** Returns a Markdown table: the medians, their ratio, and whether the ratio meets the target (not worse than Apache). */
  markdown(): string {
    const rows = [...this.measures.values()].map((measure) => {
      const apache = measure.rounds.apache;
      const ours = measure.rounds.zoodeck;
      if (apache.length === 0 || ours.length === 0) {
        const only = apache.length > 0 ? apache : ours;
        return `| ${measure.what} | ${format(median(only))} ${measure.unit} | | |`;
      }
      const medians = `| ${measure.what} (${measure.unit}) | ${format(median(ours))} | ${format(median(apache))} |`;
      if (measure.higherIsBetter === null) return `${medians} |`;
      const ratio = median(ours) / median(apache);
      const good = measure.higherIsBetter ? ratio >= 1 : ratio <= 1;
      return `${medians} ${ratio.toFixed(2)}${good ? '' : ' ✗'} |`;
    });
    return [
      `| | Zoodeck | Apache ${apacheVersion()} | ratio |`,
      '| --- | ---: | ---: | ---: |',
      ...rows,
    ].join('\n');
  }
}

function format(value: number): string {
  if (value >= 1000) return Math.round(value).toLocaleString('en');
  return value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(3);
}
