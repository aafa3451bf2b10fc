import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { patternError, type SearchPattern } from '@/lib/base/search-pattern';
import { Matcher, type Match, type SearchCriteria } from '@/lib/data/parser-process/match';
import { simpleTextOf } from '@/lib/data/parser-process/simple-text';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import type { ValueFormats } from '../browse/value-formats';

/** Matches walked znodes. The console's own process only looks for plain text in plain values. */

/** The bytes of values after which a search lets other requests run, if it is time. Also the size of a group. */
const sliceBytes = 262_144;
/** The znodes that share one time limit of a pattern. */
const groupMax = 250;

export function requireValidPattern(pattern: SearchPattern): void {
  const reason = patternError(pattern);
  if (reason !== null)
    throw new ApiError('BAD_REQUEST', `${JSON.stringify(pattern.text)} is not a valid pattern: ${reason}.`);
}

export interface MatchedZnode {
  readonly node: WalkedZnode;
  readonly match: Match | null;
  /** Its value exceeds a limit of the parser, so only its name and path were matched. */
  readonly isUnparsed?: boolean;
}

export class BatchMatcher {
  private readonly slice = new TimeSlice();
  private readonly matcher: Matcher;
  private readonly shared: { readonly wanted: SearchCriteria; readonly set: Uint8Array | null };
  private readonly isText: boolean;
  private readonly formatAt: ValueFormats['formatAt'];
  private bytes = 0;

  constructor(wanted: SearchCriteria, { set, formatAt }: Omit<ValueFormats, 'hints'>) {
    this.formatAt = formatAt;
    this.matcher = new Matcher(wanted);
    this.shared = { wanted, set };
    this.isText = (wanted.syntax ?? 'text') === 'text';
  }

  /** Leaves out most znodes that do not match. */
  async *matchesOf(nodes: readonly WalkedZnode[]): AsyncGenerator<MatchedZnode> {
    const { previews = false } = this.shared.wanted;
    const encoded: WalkedZnode[] = [];
    const plain: WalkedZnode[] = [];
    for (const node of nodes) {
      const { path, data } = node;
      const { message, encoding } = this.formatAt(path);
      if (data !== null && message !== null) encoded.push(node);
      else if (this.isText) {
        const match = this.matcher.simple(path, data, encoding);
        if (match === undefined) encoded.push(node);
        else if (match !== null && previews && match.excerpt !== null) plain.push(node);
        else if (match !== null) yield { node, match };
      } else (data !== null && simpleTextOf(data, encoding) === undefined ? encoded : plain).push(node);
      this.bytes += data?.length ?? 0;
      if (this.bytes < sliceBytes) continue;
      this.bytes = 0;
      await this.slice.yieldIfDue();
    }
    if (this.isText && !previews) yield* this.byText(encoded);
    // Decoding can exceed a limit of the parser, which must not affect other znodes.
    else yield* this.byPattern([...groupsOf(plain), ...encoded.map((node) => [node])]);
  }

  private async *byText(nodes: readonly WalkedZnode[]): AsyncGenerator<MatchedZnode> {
    const inputOf = ({ path, data }: WalkedZnode) => ({ path, data: data!, ...this.formatAt(path) });
    for await (const [node, outcome] of parseEach('search', this.shared, nodes, inputOf)) {
      if (outcome !== null && 'value' in outcome) yield { node, match: outcome.value };
      else yield { node, match: this.matcher.simple(node.path, null, 'utf-8') ?? null, isUnparsed: true };
    }
  }

  private async *byPattern(groups: readonly (readonly WalkedZnode[])[]): AsyncGenerator<MatchedZnode> {
    const inputOf = (group: readonly WalkedZnode[]) =>
      group.map(({ path, data }) => ({ path, data, ...this.formatAt(path) }));
    for await (const [group, outcome] of parseEach('searchPattern', this.shared, groups, inputOf)) {
      if (outcome !== null && 'value' in outcome) {
        yield* group.map((node, index) => ({ node, match: outcome.value[index] ?? null }));
      } else if (group.some(({ data }) => data !== null)) {
        const names = this.byPattern([group.map((node) => ({ ...node, data: null }))]);
        for await (const matched of names) yield { ...matched, isUnparsed: true };
      } else yield* group.map((node) => ({ node, match: null, isUnparsed: true }));
    }
  }
}

function groupsOf(nodes: readonly WalkedZnode[]): WalkedZnode[][] {
  const groups: WalkedZnode[][] = [];
  let bytes = Infinity;
  for (const node of nodes) {
    if (bytes >= sliceBytes || groups.at(-1)!.length >= groupMax) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)!.push(node);
    bytes += node.data?.length ?? 0;
  }
  return groups;
}
