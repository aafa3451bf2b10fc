import type { SampleActivity, SampleActor, SampleRole } from '@/lib/api/sample';
import { fill, type SampleTexts } from './texts';

/** Describes the current activity of one role's clients in a sentence or two. */
export function describeSampleActivity(
  role: SampleRole,
  actors: readonly SampleActor[],
  texts: SampleTexts,
): string {
  const { now, and } = texts;
  const all = actors.filter((actor) => actor.role === role);
  const doing = (activity: SampleActivity): string =>
    all
      .filter((actor) => actor.doing === activity)
      .map(({ name }) => name)
      .join(and);
  const say = (text: string, names: string, fallback = ''): string =>
    names === '' ? fallback : fill(text, { names });
  const sentences: Record<SampleRole, () => readonly string[]> = {
    worker: () => [say(now.holds, doing('holds'), now.free), say(now.waits, doing('waits'))],
    candidate: () => [say(now.leads, doing('leads'), now.noLeader), say(now.standsBy, doing('standsBy'))],
    service: () => [say(now.serves, doing('serves'), now.noService)],
    subscriber: () => versions(all, texts),
    customer: () => [newest(all, texts)],
    visitor: () => [say(now.reads, doing('reads'))],
  };
  return [...sentences[role](), say(texts.crashed, doing('crashed'))]
    .filter((sentence) => sentence !== '')
    .join(texts.gap);
}

/** Returns one sentence per version. There are two while a change is propagating. */
function versions(all: readonly SampleActor[], { now, and }: SampleTexts): string[] {
  const byVersion = new Map<string, string[]>();
  for (const { name, doing, detail } of all) {
    if (doing !== 'has' || detail === null) continue;
    byVersion.set(detail, [...(byVersion.get(detail) ?? []), name]);
  }
  return [...byVersion].map(([version, names]) => fill(now.has, { names: names.join(and), version }));
}

function newest(all: readonly SampleActor[], { now }: SampleTexts): string {
  const numbers = all.flatMap(({ doing, detail }) =>
    doing === 'orders' && detail !== null ? [BigInt(detail)] : [],
  );
  if (numbers.length === 0) return '';
  return fill(now.orders, { number: String(numbers.reduce((one, other) => (one > other ? one : other))) });
}
