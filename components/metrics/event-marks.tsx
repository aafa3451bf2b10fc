'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useMemberNames } from '@/components/ui/member-names';
import { useProblemText } from '@/components/ui/problem-text';
import { useReadableText } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { Tooltip } from '@/components/ui/tooltip';
import { usePhone } from '@/components/ui/use-phone';
import { VisibleText } from '@/components/ui/visible-text';
import type { TimelineEntry } from '@/lib/api/timeline';
import type { TimeRange, PlotMargin } from './chart-data';
import { isElection, markGroups } from './summary-data';
import { isCritical, styleOf } from './timeline/kinds';
import { useTimelineEntryText } from './timeline/use-entry-text';

interface EventMarksProps {
  readonly events: readonly TimelineEntry[];
  readonly range: TimeRange;
  readonly margin: PlotMargin;
  readonly isLarge: boolean;
  readonly onPin: (at: number) => void;
}

/** The part of the narrowest chart that a mark takes. */
const markShare = { small: 1 / 5, large: 1 / 16, labelled: 1 / 12 };
const listedMax = 5;

function rankOf(entry: TimelineEntry): number {
  if (isElection(entry)) return 0;
  if (entry.kind === 'member' && entry.what === 'away') return 1;
  return isCritical(entry) ? 2 : 3;
}

/** An icon above each group of marks. It names the events, and selects their time. */
export function EventMarks({ events, range, margin, isLarge, onPin }: EventMarksProps) {
  const t = useTranslations('metrics.marks');
  const readableText = useReadableText();
  const describe = useTimelineEntryText();
  const { nameOf } = useMemberNames();
  const { parts } = useProblemText();
  const isWide = !usePhone() && isLarge;
  const shareOf = (at: number) => (at - range.from) / (range.to - range.from);
  const labelOf = (entry: TimelineEntry) => {
    if (entry.kind === 'leader') return t('elected', { member: nameOf(entry.term.leader) });
    if (entry.kind === 'problem') return parts(entry.problem).title.replace(/[.。]$/, '');
    const { action, subject } = describe(entry);
    return entry.kind === 'member' && entry.what === 'away' ? t('down', { member: subject }) : action.label;
  };
  const groups = markGroups(events, range, isWide ? markShare.large : markShare.small, rankOf);
  return (
    <div className="absolute" style={{ top: margin.top - 22, left: margin.left, right: margin.right }}>
      {groups.map((group, order) => {
        const main = group[0]!;
        const { at } = main;
        const { icon: Icon, text } = styleOf(main);
        const label = labelOf(main);
        const room = shareOf(groups[order + 1]?.[0]?.at ?? range.to) - shareOf(at);
        const list = (
          <>
            {group
              .slice(0, listedMax)
              .sort((left, right) => left.at - right.at)
              .map((entry, index) => (
                <p key={index} className="wrap-anywhere">
                  <Time at={entry.at} /> <VisibleText text={readableText(describe(entry).what)} />
                </p>
              ))}
            {group.length > listedMax && <p>{t('more', { count: group.length - listedMax })}</p>}
          </>
        );
        return (
          <Tooltip key={at} content={list}>
            <button
              type="button"
              aria-label={label}
              aria-description={t('events', { event: describe(main).what, more: group.length - 1 })}
              onClick={() => onPin(main.at)}
              className={cx(
                'absolute -ml-3 flex h-6 min-w-6 items-center gap-1 rounded-base px-1.5 text-xs hover:bg-hover',
                main.kind === 'member' && main.what === 'back' ? 'text-good-text' : text,
              )}
              style={{ left: `${shareOf(at) * 100}%`, maxWidth: `${room * 100}%` }}
            >
              <Icon aria-hidden size={12} className="shrink-0" />
              {isWide && room >= markShare.labelled && <span className="truncate">{label}</span>}
            </button>
          </Tooltip>
        );
      })}
    </div>
  );
}
