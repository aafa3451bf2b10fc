import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { notHidden, ValueGate } from '@/lib/services/core/redaction/gate';

/** The masks of one side. A user with `reveal` compares masked values, but the comparison never returns them. */
export class SideMasks {
  /** The common ancestor of the masked values that are compared, or null if there are none. */
  comparedRoot: string | null = null;
  private readonly plain: ValueGate;
  /** Hides only the values that the caller may not compare. */
  readonly gate: ValueGate;

  constructor(
    readonly cluster: ClusterSettings,
    gateOf = (reveals?: 'all'): ValueGate => new ValueGate(cluster, { reveals }),
  ) {
    this.plain = gateOf();
    this.gate = gateOf('all');
  }

  /** False for most paths, so that a walk need not await `of` for each. */
  mayHide(path: string): boolean {
    return this.plain.hides(path) !== notHidden;
  }

  /** Call this for each znode that `mayHide`. `isRead` is false if its value is not available anyway. */
  async of(path: string, isRead: boolean): Promise<{ isMasked: boolean; isWithheld: boolean }> {
    const refusal = await this.gate.refusal(path);
    if (refusal !== null) return { isMasked: refusal === 'masked', isWithheld: true };
    const isMasked = isRead && (await this.gate.isMasked(path));
    if (isMasked) this.comparedRoot = commonAncestorOf([this.comparedRoot ?? path, path]);
    return { isMasked, isWithheld: false };
  }
}
