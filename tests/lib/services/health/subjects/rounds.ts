import type { Problem } from '@/lib/api/problems';
import { lenses } from '@/lib/lenses/all';
import { findRoots } from '@/lib/lenses/find-roots';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { systemProblems } from '@/lib/services/health/diagnosis/detectors/znodes/systems';
import { findingsOfRoots } from '@/lib/services/health/lenses/collect-findings';
import { rootKeyOf } from '@/lib/services/health/lenses/known-roots';
import { OpenFindings } from '@/lib/services/health/lenses/open-findings';
import type { SeenRoot } from '@/lib/services/health/lenses/seen-root';
import type { SystemFinding } from '@/lib/services/health/lenses/system-findings';
import { TreeLook, type Tree } from '../../../../support/lens-tree';

export const problemsFrom = (systems: readonly SystemFinding[]): readonly Problem[] =>
  systemProblems({ systems } as never);

/** Reads in-memory trees 10 s apart, and remembers what the console's rounds do. */
export class Rounds {
  now = 1_000_000;
  roots: readonly SeenRoot[] = [];
  findings: readonly SystemFinding[] = [];
  private readonly open = new Map<string, OpenFindings>();

  async read(tree: Tree): Promise<readonly Problem[]> {
    this.now += 10_000;
    const look = new TreeLook(tree, this.now);
    const before = new Map(this.roots.map((root) => [rootKeyOf(root), root]));
    const found = [...this.roots, ...(await findRoots(look, lenses)).roots];
    look.roots = [...new Map(found.map((root) => [rootKeyOf(root), root])).values()];
    const roots: SeenRoot[] = [];
    for (const { lens, path } of look.roots) {
      const key = rootKeyOf({ lens, path });
      const { memory, owners } = before.get(key)?.report ?? {};
      const reading = new Reading(look);
      const report = await readReport(lens, reading, path, { wasSeen: before.has(key), memory, owners });
      if (report === null) continue;
      if (!before.has(key)) this.open.set(key, new OpenFindings(path));
      const findings = this.open.get(key)!.read(report, this.now);
      const state = { isPending: false, isRecognised: true, isWatched: false, fault: null, caveats: [] };
      roots.push({ ...state, lens, path, report, reading, findings, at: this.now });
    }
    this.roots = roots;
    this.findings = findingsOfRoots(roots, this.findings);
    return problemsFrom(this.findings);
  }

  /** Two readings confirm a finding. */
  async settle(tree: Tree): Promise<readonly Problem[]> {
    await this.read(tree);
    return this.read(tree);
  }
}

/** The sentences by kind and target. */
export const textsOf = (problems: readonly Problem[]): Record<string, string> =>
  Object.fromEntries(problems.map((one) => [`${one.kind} ${one.target}`, sentenceOf(one)]));
