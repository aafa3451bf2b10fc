'use client';

import { useTranslations } from 'use-intl';
import { Time } from './time';
import { Since } from './values';

/** When a current problem began, and how long it has lasted. */
export function ProblemAge({ since }: { readonly since: number }) {
  const t = useTranslations('overview.problems');
  return t.rich('age', { time: () => <Time at={since} />, length: () => <Since at={since} /> });
}
