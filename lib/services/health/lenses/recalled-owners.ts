import 'server-only';
import { dayMs } from '@/lib/base/duration';
import { consoleHost } from '@/lib/config/host';
import { decoded } from '@/lib/lenses/dubbo/entries';
import { anyKey, type Owners, type Ownership } from '@/lib/lenses/dubbo/ownership';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { periodsMax, PeriodStore } from '../periods/period-store';
import type { Period } from '../periods/periods';
import { placeOf } from './problem-targets';

/** Dubbo's problems keep their targets when the console restarts, even if only a vanished provider named the application. */

/** Returns the periods of Dubbo that were ongoing when the console stopped, oldest first. */
export function interruptedProblems(cluster: string, now: number): Period[] {
  try {
    return new PeriodStore(metricsDatabase())
      .list(cluster, { from: now - dayMs, to: now, limit: periodsMax })
      .filter(
        ({ problem, ended, isEndUnknown }) => problem.kind === 'dubbo' && (ended === null || isEndUnknown),
      )
      .reverse();
  } catch (err) {
    consoleHost().log.warn({ event: 'problemsNotRead', cluster, err }, 'earlier problems could not be read');
    return [];
  }
}

function withPeriod(known: Ownership, { problem, seen }: Period, mapping: string): Ownership {
  const { application, isDown, tone, since, words = {} } = problem;
  const subject = words['subject']!;
  if (subject === application) {
    const applications = [...new Set([...known.applications, application])];
    const isInUrls = words['namedIn'] === undefined || words['namedIn'].split('\n').includes(known.path);
    const offers = new Map([[anyKey, applications]]);
    return { ...known, applications, offers, namedIn: isInUrls ? known.path : mapping, seenAt: seen };
  }
  const reference = {
    subject,
    tone: tone === 'warn' ? 'warn' : 'danger',
    since,
    isLasting: !isDown,
  } as const;
  return { ...known, unmet: new Map([...known.unmet, [subject, reference]]) };
}

export function recalledOwners(root: string, periods: readonly Period[]): Owners | undefined {
  const interfaces = new Map<string, Ownership>();
  const missed = new Map<string, { from: number; to: number }>();
  for (const period of periods) {
    const { paths = [], words, origin, application, isDown } = period.problem;
    if (words?.['subject'] === undefined || placeOf('dubbo', origin?.place?.path ?? '/') !== root) continue;
    if (isDown && words['subject'] === application)
      missed.set(application, { from: period.began, to: period.seen });
    for (const path of paths.filter((one) => one !== '/' && parentPath(one) === root)) {
      const name = decoded(nodeName(path));
      const empty = {
        path,
        namedIn: path,
        applications: [],
        offers: new Map(),
        unmet: new Map(),
        seenAt: period.seen,
      };
      interfaces.set(
        name,
        withPeriod(interfaces.get(name) ?? empty, period, joinPath(root, `mapping/${name}`)),
      );
    }
  }
  return interfaces.size === 0 ? undefined : { interfaces, running: new Set(), missed };
}
