import 'server-only';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { localize } from '@/lib/i18n/localize';
import type { Owners } from '@/lib/lenses/dubbo/ownership';
import type { LensRoot } from '@/lib/lenses/find-roots';
import type { Znode } from '@/lib/lenses/lens';
import { readReport } from '@/lib/lenses/read-report';
import { Reading, type LensSource } from '@/lib/lenses/reading';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import type { Period } from '../periods/periods';
import type { FollowedTrees } from './followed-trees';
import { rootKeyOf, type KnownRoots } from './known-roots';
import type { LensSessions } from './lens-sessions';
import { OpenFindings } from './open-findings';
import { interruptedProblems, recalledOwners } from './recalled-owners';
import type { SeenRoot } from './seen-root';
import { whyUnread } from './why-unread';
import type { LensZnodeCache } from './znode-cache';

export async function decodedText({ data, path }: Znode): Promise<string | null> {
  const outcome = await parseOne('decode', null, { data, path, message: null, encoding: 'utf-8' });
  return 'value' in outcome ? outcome.value.text : null;
}

/** Runs a lens on the cluster, and compares the result with the root's earlier readings. */
export class RootReader {
  private readonly findings = new Map<string, OpenFindings>();
  /** Read once, for the first Dubbo registry. */
  private interrupted: readonly Period[] | undefined;
  /** The lenses of a round run at the same time, and share one turn of the event loop. */
  private readonly slice = new TimeSlice();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly znodes: LensZnodeCache,
    private readonly followed: FollowedTrees,
    private readonly sessions: LensSessions,
    private readonly roots: KnownRoots,
  ) {}

  /** `uses` records what a lens needed besides znodes. */
  source(uses = { watches: false, sessions: false }): LensSource {
    const { znodes } = this;
    return {
      now: this.cluster.snapshot?.at ?? clock.now(),
      stats: (paths) => znodes.stats(paths),
      znodes: (paths) => znodes.znodes(paths),
      children: (path) => znodes.children(path),
      text: decodedText,
      timeOfZxid: (zxid) => znodes.zxidTimes.of(zxid, clock.now()),
      isConnected: (session) => {
        uses.sessions = true;
        return this.sessions.isConnected(session);
      },
      follow: async (path) => {
        if (await this.followed.follow(path)) uses.watches = true;
      },
      rootsOf: (system) => this.roots.pathsOf(system),
      yieldIfDue: () => this.slice.yieldIfDue(),
    };
  }

  /** Returns null for a false match. */
  async read(root: LensRoot, before: SeenRoot | undefined, now: number): Promise<SeenRoot | null> {
    const { lens, path } = root;
    const uses = { watches: false, sessions: false };
    const reading = new Reading(this.source(uses));
    const wasSeen = before?.isRecognised === true;
    try {
      const owners = before?.report?.owners ?? (lens.system === 'dubbo' ? this.recalled(path) : undefined);
      const report = await readReport(lens, reading, path, {
        wasSeen,
        memory: before?.report?.memory,
        owners,
      });
      if (report === null) return null;
      const findings = this.findingsOf(root).read(report, now);
      const { whyOff } = this.sessions;
      const missedSince = uses.watches ? this.followed.missedSince : null;
      return {
        lens,
        path,
        report,
        reading,
        findings,
        isPending: findings.filter(({ unchecked }) => unchecked === null).length < report.findings.length,
        isRecognised: wasSeen || report.facts.length > 0,
        isWatched: uses.watches || (report.facts.length === 0 && before?.isWatched === true),
        fault: null,
        caveats: uses.sessions && whyOff !== null ? [localize('lenses.sessionsOff', { why: whyOff })] : [],
        at: missedSince ?? now,
      };
    } catch (error) {
      return this.failed(root, before, error, now);
    }
  }

  /** The last report stays, so that searches and warnings go on. Its findings become unchecked. */
  failed(root: LensRoot, before: SeenRoot | undefined, error: unknown, now: number): SeenRoot {
    const { lens, path } = root;
    const fault = whyUnread(error);
    const nothing = {
      report: null,
      reading: null,
      isRecognised: false,
      isWatched: false,
      caveats: [],
      at: now,
    };
    const findings = this.findingsOf(root).fail(fault, now);
    return { ...(before ?? nothing), lens, path, findings, isPending: false, fault };
  }

  /** Forgets the findings of the roots that are gone. */
  keepOnly(seen: ReadonlyMap<string, SeenRoot>): void {
    for (const key of this.findings.keys()) if (!seen.has(key)) this.findings.delete(key);
  }

  private recalled(root: string): Owners | undefined {
    this.interrupted ??= isFrozen(this.cluster) ? [] : interruptedProblems(this.cluster.id, clock.now());
    return recalledOwners(root, this.interrupted);
  }

  private findingsOf(root: LensRoot): OpenFindings {
    return this.findings.getOrInsertComputed(rootKeyOf(root), () => new OpenFindings(root.path));
  }
}
