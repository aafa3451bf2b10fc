'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Hint } from '@/components/ui/hint';
import { ReadablePath } from '@/components/ui/readable-path';
import type { UsageMeasure, UsageResult } from '@/lib/api/usage';
import { DrillLink } from './path-links';
import { mainSubtree, type UsageNode } from './usage-tree';
import { useFigures } from './use-figures';
import { measures, type UsageUrlState } from './use-usage-url-state';

export interface TotalsProps {
  readonly url: UsageUrlState;
  readonly root: UsageNode;
  readonly result: UsageResult;
  readonly isSnapshot: boolean;
}

/** The answer in one or two sentences, and the totals with their growth. */
export function Totals({ url, root, result, isSnapshot }: TotalsProps) {
  const t = useTranslations('usage');
  return (
    <section className="grid rounded-base border border-line bg-surface lg:grid-cols-[3fr_2fr]">
      <div className="flex min-w-0 flex-col justify-center gap-1 border-line px-4 py-3 max-lg:border-b">
        <p className="text-md leading-6 wrap-anywhere">
          <Answer url={url} root={root} result={result} />
          {!isSnapshot && <Source result={result} />}
        </p>
        {!result.isComplete && <p className="text-xs font-medium text-warn-text">{t('partial')}</p>}
        {result.total.unreadable > 0 && (
          <p className="text-xs text-warn-text">{t('unreadable', { count: result.total.unreadable })}</p>
        )}
      </div>
      <dl className="grid grid-cols-3">
        {measures.map((by) => (
          <Total key={by} by={by} result={result} />
        ))}
      </dl>
    </section>
  );
}

function Answer({ url, root, result }: Omit<TotalsProps, 'isSnapshot'>) {
  const isIncomplete = result.total.unreadable > 0;
  const t = useTranslations('usage.answer');
  const { share } = useFigures();
  const most = mainSubtree(root, 'znodes');
  const heaviest = mainSubtree(root, 'bytes');
  if (root.znodes === 1 && isIncomplete) return t('unreadable');
  if (most === null) return t(root.children > 0 || root.znodes > 1 ? 'small' : 'leaf');
  const isSpread = (node: UsageNode | null, by: UsageMeasure) => node === null || node[by] < root[by] / 100;
  if (isSpread(most, 'znodes') && isSpread(heaviest, 'bytes')) return t('spread', { count: root.children });
  const sentence = (key: 'both' | 'znodes' | 'bytes', node: UsageNode) =>
    t.rich(key, {
      znodes: share(node.znodes, root.znodes),
      bytes: share(node.bytes, root.bytes),
      b: (text) => <strong className="tnum font-semibold">{text}</strong>,
      path: () => (
        <DrillLink url={url} path={node.path} className="link font-mono text-sm font-semibold">
          <ReadablePath path={node.path} />
        </DrillLink>
      ),
    });
  if (most === heaviest) return sentence('both', most);
  return (
    <>
      <span className="block">{sentence('znodes', most)}</span>
      {heaviest !== null && sentence('bytes', heaviest)}
    </>
  );
}

/** Says where the figures were read, and why a growth is missing. */
function Source({ result: { source, zxid, isComplete, growthSince } }: Pick<TotalsProps, 'result'>) {
  const t = useTranslations('usage');
  const origin = useTranslations('common.treeOrigin');
  const { day, week } = growthSince;
  const lines = [
    source === 'members' ? origin('members') : zxid === null ? origin('copy') : origin('recorder', { zxid }),
  ];
  if (isComplete && (day === null || week === null))
    lines.push(t(`growth.${day !== null ? 'noWeek' : week !== null ? 'noDay' : 'none'}`));
  return <Hint about={t('title')} text={lines.join('\n')} />;
}

function Total({ by, result }: { readonly by: UsageMeasure; readonly result: UsageResult }) {
  const t = useTranslations('usage');
  const { amount, change, span } = useFigures();
  const { total, growthSince, at } = result;
  return (
    <div className="min-w-0 border-l border-line px-3 py-3 max-lg:first:border-l-0 sm:px-4">
      <dt className="text-xs text-ink-2">{t(`measures.${by}`)}</dt>
      <dd className="tnum text-md font-semibold sm:text-xl">{amount(by, total[by])}</dd>
      {(['day', 'week'] as const).map((name) => {
        const grown = total.growth[name]?.[by];
        const since = growthSince[name];
        if (grown === undefined || since === null) return null;
        return (
          <dd key={name} className="tnum text-xs text-ink-3">
            {t.rich('growth.within', {
              span: span(at - since),
              change: () => (
                <span className={cx('whitespace-nowrap', growthClass(grown))}>{change(by, grown)}</span>
              ),
            })}
          </dd>
        );
      })}
    </div>
  );
}

export const growthClass = (grown: number): string =>
  grown > 0 ? 'font-medium text-warn-text' : grown < 0 ? 'font-medium text-good-text' : 'text-ink-3';
