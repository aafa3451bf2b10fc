'use client';

import { Fragment, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { VisibleText } from '@/components/ui/visible-text';
import { formatList } from '@/lib/base/format';
import { inParentheses, sentenceGap } from '@/lib/base/punctuation';
import { visibleName } from '@/lib/base/visible-name';
import { pagePaths } from '@/lib/queries/paths';
import type { Cause } from './headline';

const chipTones = {
  asked: 'text-danger-text ring-danger-text/30',
  offered: 'text-good-text ring-good-text/30',
  plain: 'ring-line',
} as const;

/** An empty value is one that is unset. */
export function Chips({
  values,
  tone,
}: {
  readonly values: readonly string[];
  readonly tone: keyof typeof chipTones;
}) {
  const t = useTranslations('node.service');
  return values.map((value, index) => (
    <Fragment key={value}>
      {index > 0 && ' '}
      <code
        className={cx(
          'rounded-base bg-surface px-1 font-mono text-xs ring-1',
          chipTones[tone],
          value === '' && 'italic',
        )}
      >
        {value === '' ? t('unset') : <VisibleText text={value} />}
      </code>
    </Fragment>
  ));
}

export const code = (text: ReactNode): ReactNode => <code className="font-mono text-xs">{text}</code>;

const namesMax = 3;

export function useNames(): (names: readonly string[]) => string {
  const { locale } = useDisplay();
  return (names) =>
    names.length > namesMax
      ? `${names.slice(0, namesMax).map(visibleName).join(', ')}, …`
      : formatList(names.map(visibleName), locale);
}

/**
 * Explains why a group of consumers with the same reference has no provider,
 * or why ZooKeeper's data cannot show whether it has one.
 */
export function CauseText({ cluster, cause }: { readonly cluster: string; readonly cause: Cause }) {
  const t = useTranslations('node.service');
  const { locale } = useDisplay();
  const namesOf = useNames();
  const { verdict, reference, consumers, applications } = cause;
  const { reason, differences, route } = verdict;
  const count = consumers ?? 0;
  const gap = sentenceGap(locale);
  const rule = (): ReactNode =>
    route && (
      <Link href={pagePaths.tree(cluster, route.path)} className="link font-mono text-xs">
        <VisibleText text={route.condition} />
      </Link>
    );
  const isPlain =
    reason === 'mismatch' || reason === 'unread' || reason === 'byInterface' || reason === 'byApplication';
  return (
    <p>
      {differences.map(({ field, asked, offered, hasOthers }, index) => {
        const words = { count, field };
        const others = { field, hasOthers: String(hasOthers) };
        return (
          <Fragment key={field}>
            {index > 0 && <br />}
            {asked === ''
              ? t(index === 0 ? 'asksUnset' : 'alsoUnset', words)
              : t.rich(index === 0 ? 'asks' : 'also', {
                  ...words,
                  values: () => <Chips values={[asked]} tone="asked" />,
                })}
            {gap}
            {offered.every((one) => one === '')
              ? t('offeredUnset', others)
              : t.rich('offered', { ...others, values: () => <Chips values={offered} tone="offered" /> })}
          </Fragment>
        );
      })}
      {differences.length > 0 && !isPlain && gap}
      {!isPlain && t.rich(`reasons.${reason}`, { count, names: namesOf(verdict.applications), code, rule })}
      {verdict.ignoresDefaults && (
        <>
          {gap}
          {t.rich('ignoresDefaults', { code })}
        </>
      )}
      {reference.providedBy !== '' && (
        <>
          {gap}
          {t.rich('providedBy', {
            code,
            values: () => <Chips values={[reference.providedBy]} tone="plain" />,
          })}
        </>
      )}
      {applications.length > 0 && (
        <span className="text-ink-2">{gap + inParentheses(namesOf(applications), locale)}</span>
      )}
    </p>
  );
}
