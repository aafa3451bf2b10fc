'use client';

import { CircleCheck, CircleQuestionMark, OctagonAlert, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { Switch } from '@/components/ui/switch';
import { Time } from '@/components/ui/time';
import { CopyId, CopyLine } from '@/components/ui/values';
import type { DigestView, MembersView, PaceView } from '@/lib/api/members';
import { formatDuration, formatMeasure } from '@/lib/base/format';
import { DriftTable } from './drift-table';
import type { MembersUrlState } from './use-members-url-state';

export interface ComparisonPanelProps {
  readonly reading: MembersView;
  readonly url: MembersUrlState;
}

/** Says in one line each whether the members agree on data, ids, speed and settings, with evidence where they do not. */
export function ComparisonPanel({ reading, url }: ComparisonPanelProps) {
  const t = useTranslations('members.drift');
  const { members, drift } = reading;
  const differing = drift.filter(({ differs }) => differs);
  const shown = url.all ? drift : differing;
  const isCompared = drift.some(
    ({ group, values }) => group !== 'version' && values.filter((value) => value !== null).length > 1,
  );
  const missing = members
    .filter((_, index) => drift.every(({ group, values }) => group === 'version' || values[index] === null))
    .map(({ name }) => name);
  return (
    <Panel
      flush
      title={t('panel')}
      note={<Time at={reading.at} />}
      actions={
        <Switch checked={url.all} onChange={url.setAll}>
          {t('all')}
        </Switch>
      }
    >
      <ul className="py-1">
        <Digests digests={reading.digests} />
        <Findings reading={reading} />
        <Pace pace={reading.pace} />
        {differing.length > 0 ? (
          <Line tone="warn" title={t('differing', { count: differing.length })} />
        ) : isCompared ? (
          <Line tone="good" title={t('none')} note={t('noneNext')} />
        ) : (
          <Line tone="unknown" title={t('unknown')} />
        )}
        {isCompared && missing.length > 0 && (
          <Line tone="unknown" title={t('missing', { members: missing.join(', ') })} />
        )}
      </ul>
      {shown.length > 0 && <DriftTable members={members} rows={shown} />}
    </Panel>
  );
}

const styles = {
  good: { icon: CircleCheck, color: 'text-good-text' },
  unknown: { icon: CircleQuestionMark, color: 'text-ink-3' },
  warn: { icon: TriangleAlert, color: 'text-warn-text' },
  danger: { icon: OctagonAlert, color: 'text-danger-text' },
} as const;

interface LineProps {
  readonly tone: keyof typeof styles;
  readonly title: string;
  readonly note?: string;
  readonly children?: ReactNode;
}

function Line({ tone, title, note, children }: LineProps) {
  const { icon: Icon, color } = styles[tone];
  return (
    <li className={cx('flex gap-2.5 px-3 py-1 wrap-anywhere', tone === 'danger' && 'bg-danger-soft')}>
      <Icon aria-hidden size={14} className={cx('mt-[3px] shrink-0', color)} />
      <div className="flex min-w-0 flex-col items-start gap-1">
        <p role={tone === 'danger' ? 'alert' : undefined} className="flex flex-wrap items-baseline gap-x-2.5">
          <span className={cx((tone === 'warn' || tone === 'danger') && 'font-medium')}>{title}</span>{' '}
          {note !== undefined && <span className="text-xs text-ink-2">{note}</span>}
        </p>
        {children}
      </div>
    </li>
  );
}

const digestTones = { equal: 'good', diverged: 'danger', unknown: 'unknown' } as const;

function Digests({ digests }: { readonly digests: DigestView }) {
  const t = useTranslations('members.digests');
  const common = useTranslations('common');
  const { verdict, why, compared, zxid, refusing, enableWith } = digests;
  const isDiverged = verdict === 'diverged';
  const note = why === null ? t(isDiverged ? 'divergedNext' : 'equalNext', { count: compared }) : t(why);
  return (
    <Line tone={digestTones[verdict]} title={t(verdict)} note={note}>
      {isDiverged && zxid !== null && (
        <div className="text-xs">
          <p className="flex flex-wrap items-center gap-x-1.5 text-ink-2">
            {t('oldest')} <CopyId id={zxid} what={common('zxid')} />
          </p>
          {digests.digests.map(({ member, digest }) => (
            <p key={member} className="font-mono">
              {member}: {digest}
            </p>
          ))}
        </div>
      )}
      {enableWith !== null && (
        <>
          <p className="text-xs text-ink-2">{t('refusing', { members: refusing.join(', ') })}</p>
          <CopyLine line={enableWith} what={common('configLine')} />
          <CopyLine line="digest.enabled=true" what={common('configLine')} />
        </>
      )}
    </Line>
  );
}

function Findings({ reading: { findings, unjudged, members } }: { readonly reading: MembersView }) {
  const t = useTranslations('members.findings');
  if (findings.length > 0)
    return findings.map(({ kind, member, is, expected }) => (
      <Line
        key={`${kind} ${member}`}
        tone="warn"
        title={t(kind, { member, is: is ?? '', expected: expected ?? '' })}
      />
    ));
  const note = unjudged.length === 0 ? t('noneNext') : t('unjudged', { members: unjudged.join(', ') });
  const isChecked = unjudged.length < members.length;
  return <Line tone={isChecked ? 'good' : 'unknown'} title={t(isChecked ? 'none' : 'unknown')} note={note} />;
}

function Pace({ pace: { blamed, judged, windowMs } }: { readonly pace: PaceView }) {
  const t = useTranslations('members.pace');
  const { locale } = useDisplay();
  const note = windowMs === null ? t('sinceStart') : t('window', { time: formatDuration(windowMs, locale) });
  if (blamed.length === 0)
    return judged ? (
      <Line tone="good" title={t('nobody')} note={note} />
    ) : (
      <Line tone="unknown" title={t('notJudged')} />
    );
  return blamed.map(({ member, what, value, others }) => {
    const format = (figure: number) => (what === 'behind' ? formatDuration : formatMeasure)(figure, locale);
    const values = { member, value: format(value), others: others === null ? '' : format(others) };
    return <Line key={`${member} ${what}`} tone="warn" title={t(`blame.${what}`, values)} note={note} />;
  });
}
