'use client';

import {
  CircleCheck,
  CircleDashed,
  CircleEllipsis,
  CircleHelp,
  Info,
  OctagonAlert,
  TriangleAlert,
} from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import { UncheckedNote } from '@/components/ui/unchecked-note';
import type { LensView } from '@/lib/api/lenses';
import { pagePaths } from '@/lib/queries/paths';
import { CommandLine } from './command-line';
import { firstSentence } from './system-names';

const toneStyles = {
  danger: { icon: OctagonAlert, mark: 'text-danger-text' },
  warn: { icon: TriangleAlert, mark: 'text-warn-text' },
  note: { icon: Info, mark: 'text-ink-2' },
  unread: { icon: CircleHelp, mark: 'text-ink-2' },
  partial: { icon: CircleEllipsis, mark: 'text-ink-2' },
  pending: { icon: CircleDashed, mark: 'text-ink-2' },
  good: { icon: CircleCheck, mark: 'text-good-text' },
} as const;

export function ToneIcon({ tone }: { readonly tone: keyof typeof toneStyles }) {
  const t = useTranslations('lenses');
  const { icon: Icon, mark } = toneStyles[tone];
  return (
    <Icon role="img" aria-label={t(`tones.${tone}`)} size={16} className={cx('mt-0.5 shrink-0', mark)} />
  );
}

export function SinceTime({ at }: { readonly at: number }) {
  const t = useTranslations('lenses');
  // An opened backup has no creation times.
  if (at === 0) return null;
  return (
    <span className="block text-xs text-ink-2">
      {t('since')} <Time at={at} />
    </span>
  );
}

interface FindingListProps {
  readonly cluster: string;
  readonly findings: readonly (LensView['findings'][number] & { readonly path?: string })[];
  /** The findings of this target come first, and are marked. */
  readonly target: string | null;
}

/** When ZooKeeper itself fails, every application has a finding. */
const firstProblems = 10;

export function FindingList({ cluster, findings, target: linked }: FindingListProps) {
  const t = useTranslations('lenses');
  const [isExpanded, setExpanded] = useState(false);
  const problems = findings.filter(({ tone }) => tone !== 'note');
  problems.sort((one, other) => Number(other.target === linked) - Number(one.target === linked));
  const hidden = isExpanded ? 0 : Math.max(0, problems.length - firstProblems);
  const shown = [
    ...problems.slice(0, problems.length - hidden),
    ...findings.filter(({ tone }) => tone === 'note'),
  ];
  return (
    <ul aria-label={t('findings')} className="flex flex-col gap-4">
      {shown.map(({ target, tone, text, since, command, dataLoss, path, unchecked }) => (
        <li
          key={`${text} ${path}`}
          aria-current={target === linked || undefined}
          className={cx('flex items-start gap-2', target === linked && '-m-2 rounded-md bg-accent-soft p-2')}
        >
          <ToneIcon tone={tone} />
          <div className="flex min-w-0 flex-col items-start gap-1">
            <p className="wrap-anywhere">
              <strong className="block font-semibold">{firstSentence(text)}</strong>
              <span className="text-sm">{text.slice(firstSentence(text).length)}</span>
            </p>
            <CommandLine command={command} dataLoss={dataLoss} />
            <p className="flex flex-wrap items-baseline gap-x-3">
              {since !== null && <SinceTime at={since} />}
              {unchecked !== undefined && <UncheckedNote unchecked={unchecked} />}
              {path !== undefined && (
                <Link href={pagePaths.tree(cluster, path)} title={path} className="link py-1 text-xs">
                  {t('znode')}
                </Link>
              )}
            </p>
          </div>
        </li>
      ))}
      {hidden > 0 && (
        <li>
          <Button onClick={() => setExpanded(true)}>{t('moreProblems', { count: hidden })}</Button>
        </li>
      )}
    </ul>
  );
}
