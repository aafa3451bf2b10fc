'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Panel } from '@/components/ui/panel';
import { ReadingNotes } from '@/components/ui/reading-notes';
import type { MembersView } from '@/lib/api/members';
import { SettingName } from '../drift-table';

export interface MemberSettingsProps {
  readonly member: string;
  readonly reading: MembersView;
}

/** Lists the settings that one member reports, beginning with those that differ from the other members'. */
export function MemberSettings({ member, reading }: MemberSettingsProps) {
  const t = useTranslations('members');
  const index = reading.members.findIndex(({ name }) => name === member);
  const rows = reading.drift
    .flatMap((row) => {
      const value = row.values[index] ?? null;
      return value === null || row.group === 'version' ? [] : [{ ...row, value }];
    })
    .sort((left, right) => Number(right.differs) - Number(left.differs));
  return (
    <>
      <ReadingNotes
        withAdvice
        subject="settings"
        sources={reading.sources.filter((source) => source.member === member)}
      />
      {rows.length > 0 && (
        <Panel title={t('page.settings')} note={rows.length}>
          <dl className="gap-x-8 font-mono text-xs lg:columns-2">
            {rows.map(({ group, name, value, differs }) => (
              <div
                key={`${group} ${name}`}
                className={cx(
                  'flex break-inside-avoid flex-wrap justify-between gap-x-4 border-b border-line py-1.5 wrap-anywhere',
                  differs && 'bg-warn-soft',
                )}
              >
                <dt className="text-ink-2">
                  <SettingName name={name} />
                  {differs && <span className="ml-2 font-sans text-warn-text">{t('drift.differs')}</span>}
                </dt>
                <dd className="ml-auto">{value === '' ? t('drift.absent') : value}</dd>
              </div>
            ))}
          </dl>
        </Panel>
      )}
    </>
  );
}
