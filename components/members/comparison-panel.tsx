'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberList, useMemberNames } from '@/components/ui/member-names';
import { Panel } from '@/components/ui/panel';
import { Switch } from '@/components/ui/switch';
import { Time } from '@/components/ui/time';
import type { MembersView, PaceView } from '@/lib/api/members';
import { formatDuration, formatMeasure } from '@/lib/base/format';
import { ComparisonLine } from './comparison-line';
import { DataAgreement } from './data-agreement';
import { DriftTable } from './drift-table';
import type { MembersUrlState } from './use-members-url-state';

export interface ComparisonPanelProps {
  readonly reading: MembersView;
  /** The members that do not answer now. */
  readonly down: readonly string[];
  /** The configuration lines that the page shows further up. */
  readonly shownLines: readonly string[];
  readonly url: MembersUrlState;
}

/** Says in one line each whether the members agree on data, ids, speed and settings, with evidence where they do not. */
export function ComparisonPanel({ reading, down, shownLines, url }: ComparisonPanelProps) {
  const listOf = useMemberList();
  const t = useTranslations('members.drift');
  const common = useTranslations('common');
  const { members, drift } = reading;
  const differing = drift.filter(({ differs }) => differs);
  const shown = url.all ? drift : differing;
  const isCompared = drift.some(
    ({ group, values }) => group !== 'version' && values.filter((value) => value !== null).length > 1,
  );
  const missing = members
    .filter((_, index) => drift.every(({ group, values }) => group === 'version' || values[index] === null))
    .map(({ name }) => name)
    .filter((name) => !down.includes(name));
  return (
    <Panel
      flush
      title={t('panel')}
      note={common.rich('asOf', { time: () => <Time at={reading.at} /> })}
      actions={
        <Switch checked={url.all} onChange={url.setAll}>
          {t('all')}
        </Switch>
      }
    >
      <ul className="py-1">
        {down.length > 0 && <ComparisonLine tone="unknown" title={t('down', { members: listOf(down) })} />}
        <DataAgreement reading={reading} shownLines={shownLines} />
        <Findings reading={reading} />
        <Pace pace={reading.pace} />
        {differing.length > 0 ? (
          <ComparisonLine tone="warn" title={t('differing', { count: differing.length })} />
        ) : isCompared ? (
          <ComparisonLine tone="good" title={t('none')} hint={t('noneNext')} />
        ) : (
          <ComparisonLine tone="unknown" title={t('unknown')} />
        )}
        {isCompared && missing.length > 0 && (
          <ComparisonLine tone="unknown" title={t('missing', { members: listOf(missing) })} />
        )}
      </ul>
      {shown.length > 0 && <DriftTable members={members} rows={shown} />}
    </Panel>
  );
}

function Findings({ reading: { findings, unjudged, members } }: { readonly reading: MembersView }) {
  const listOf = useMemberList();
  const t = useTranslations('members.findings');
  if (findings.length > 0)
    return findings.map(({ kind, member, is, expected }) => (
      <ComparisonLine
        key={`${kind} ${member}`}
        tone="warn"
        title={t(kind, { member, is: is ?? '', expected: expected ?? '' })}
      />
    ));
  if (unjudged.length === 0) return <ComparisonLine tone="good" title={t('none')} hint={t('noneNext')} />;
  const note = t('unjudged', { members: listOf(unjudged) });
  const isChecked = unjudged.length < members.length;
  return (
    <ComparisonLine
      tone={isChecked ? 'good' : 'unknown'}
      title={t(isChecked ? 'none' : 'unknown')}
      note={note}
    />
  );
}

function Pace({ pace: { blamed, judged, windowMs } }: { readonly pace: PaceView }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('members.pace');
  const { locale } = useDisplay();
  const note = windowMs === null ? t('sinceStart') : t('window', { time: formatDuration(windowMs, locale) });
  if (blamed.length === 0)
    return judged ? (
      <ComparisonLine tone="good" title={t('nobody')} hint={note} />
    ) : (
      <ComparisonLine tone="unknown" title={t('notJudged')} />
    );
  return blamed.map(({ member, what, value, others }) => {
    const format = (figure: number) => (what === 'behind' ? formatDuration : formatMeasure)(figure, locale);
    const values = {
      member: nameOf(member),
      value: format(value),
      others: others === null ? '' : format(others),
    };
    return (
      <ComparisonLine key={`${member} ${what}`} tone="warn" title={t(`blame.${what}`, values)} hint={note} />
    );
  });
}
