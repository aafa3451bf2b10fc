import { useTranslations } from 'use-intl';
import type { DownSubjects } from '@/lib/api/down-subjects';
import type { FirstLine } from '@/lib/api/first-line';
import type { verdictTones } from '@/lib/api/verdict';
import { visibleName } from '@/lib/base/visible-name';

interface Verdict {
  readonly tone: (typeof verdictTones)[number];
  readonly line: FirstLine;
}

/** Returns the sentence about what is down. With a verdict, a second one says how ZooKeeper is. */
export function useDownLine(): (down: DownSubjects, verdict?: Verdict) => string {
  const t = useTranslations('overview.verdict');
  return ({ names, count, isUnchecked }, verdict) => {
    const [first = '', second = ''] = names.map((name) => visibleName(name));
    const subjects = t('down.subjects', { first, second, count, more: count - names.length });
    const down = t(isUnchecked ? 'down.unchecked' : 'down.now', { subjects, count });
    if (verdict === undefined) return down;
    const { tone, line } = verdict;
    return t('down.both', {
      down,
      zookeeper: t(`zookeeper.${line.calm ?? (tone === 'good' ? 'working' : tone)}`),
    });
  };
}
