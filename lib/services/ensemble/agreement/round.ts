import { haveDifferentDigests, type DigestLog } from '../members/digests';
import { type DataComparison, type DigestTest, isUnusedEpoch, type ServingMembers } from './comparison';
import type { FigureSample } from './figures';

/** One round of questions to the members that serve. Members that agree at rest are only asked for their digests. */

/** Each function returns null if the member does not report it. None rejects. */
export interface RoundPorts {
  state(member: string): Promise<{ readonly zxid: string; readonly znodes: number | null } | null>;
  monitor(member: string): Promise<{
    readonly ephemerals: number | null;
    readonly dataBytes: number | null;
    readonly mismatches: number | null;
  } | null>;
  digests(member: string): Promise<DigestLog | null>;
  /** Causes transactions that change no znode. */
  transact(): Promise<unknown>;
}

/** Busy members report the same zxid only now and then, so a round asks them up to this often. */
const stepsMax = 8;
/** While members are busy, only every few steps read the larger set of metrics. */
const monitorEvery = 4;
/** An equal result of this age needs no samples. */
const recentMs = 60_000;

async function fromEach<Answer>(
  names: readonly string[],
  ask: (member: string) => Promise<Answer | null>,
): Promise<Map<string, Answer>> {
  const answers = await Promise.all(names.map(async (name) => [name, await ask(name)] as const));
  return new Map(answers.flatMap(([name, answer]) => (answer === null ? [] : [[name, answer]])));
}

async function sample(
  ports: RoundPorts,
  member: string,
  withMonitor: boolean,
): Promise<FigureSample[] | null> {
  const first = await ports.state(member);
  if (first === null) return null;
  const monitor = withMonitor ? await ports.monitor(member) : null;
  const second = await ports.state(member);
  if (second === null) return null;
  if (first.zxid !== second.zxid || first.znodes !== second.znodes)
    return [first, second].map((state) => ({
      ...state,
      ephemerals: null,
      dataBytes: null,
      isSettled: false,
    }));
  const { ephemerals = null, dataBytes = null } = monitor ?? {};
  return [{ ...first, ephemerals, dataBytes, isSettled: true }];
}

async function samplesOf(ports: RoundPorts, names: readonly string[]): Promise<Map<string, FigureSample[]>> {
  const all = new Map<string, FigureSample[]>();
  let asked = names;
  let areResting = false;
  for (let step = 0; step < stepsMax && asked.length > 1; step += 1) {
    const withMonitor: boolean = areResting || step % monitorEvery === 0;
    const found: Map<string, FigureSample[]> = await fromEach(asked, (name) =>
      sample(ports, name, withMonitor),
    );
    for (const [name, samples] of found) all.set(name, [...(all.get(name) ?? []), ...samples]);
    asked = [...found.keys()];
    const newest: FigureSample[] = [...found.values()].flat();
    areResting = newest.every(({ isSettled, zxid }) => isSettled && zxid === newest[0]!.zxid);
    if (areResting && withMonitor) break;
  }
  return all;
}

/** Equal trees apply a new transaction without a digest mismatch. Different trees count one every time. */
async function testDigests(ports: RoundPorts, names: readonly string[]): Promise<Map<string, DigestTest>> {
  const countOf = async (name: string) => (await ports.monitor(name))?.mismatches ?? null;
  const counts = await fromEach(names, countOf);
  const counting = [...counts.keys()];
  if (counting.length === 0) return new Map();
  const before = await fromEach(counting, (name) => ports.state(name));
  await ports.transact();
  return fromEach([...before.keys()], async (name) => {
    const zxid = (await ports.state(name))?.zxid;
    const was = counts.get(name)!;
    const count = await countOf(name);
    if (zxid === undefined || count === null || count < was) return null;
    return count > was || zxid !== before.get(name)!.zxid ? { hasPassed: count === was, count } : null;
  });
}

export async function compareMembers(
  comparison: DataComparison,
  serving: ServingMembers,
  ports: RoundPorts,
  at: number,
): Promise<void> {
  const names = [...serving.keys()];
  const logs = await fromEach(names.length > 1 ? names : [], (name) => ports.digests(name));
  const needsTest = comparison.needsDigestTest || haveDifferentDigests([...logs.values()]);
  comparison.addDigests(logs, needsTest ? await testDigests(ports, names) : new Map(), at);
  if (!comparison.needsSamples(at - recentMs)) return;
  if (!needsTest && serving.values().some(isUnusedEpoch)) await ports.transact();
  comparison.addSamples(await samplesOf(ports, names), at);
}

const restMs = 300_000;
const soonMs = 3_000;
/** Finds out that a difference was repaired. */
const whileDifferentMs = 30_000;
const backoffStepMs = 20_000;

/** Returns the pause before the next round. `undecided` is the number of rounds in a row that left a question open. */
export function pauseAfter(comparison: DataComparison, undecided: number): number {
  const { result } = comparison.view();
  const { isSuspicious } = comparison;
  if (isSuspicious ? undecided < 20 : result === 'pending' && undecided < 3) return soonMs;
  if (result === 'different') return whileDifferentMs;
  return isSuspicious || result === 'pending' ? Math.min(restMs, undecided * backoffStepMs) : restMs;
}
