'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { MembersLink } from '@/components/ui/members-link';
import type { FolderState, MetricsResponse } from '@/lib/api/metrics';
import { formatList } from '@/lib/base/format';
import { chartGroups, ensembleWrites, hasData, jvmSpecs } from './chart-specs';
import { Fold } from './fold';

const folderGaps = ['notAllowed', 'notReported', 'keeper', 'unknownVersion'] as const;

/** Says where both folder charts show the same folder, and on request which charts lack values and why. */
export function MissingCharts({ metrics: { members, folders = {} } }: { readonly metrics: MetricsResponse }) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { nameOf } = useMemberNames();
  const folderNote = (state: Exclude<FolderState, 'separate'>) => {
    const names = members.filter(({ name }) => folders[name] === state).map(({ name }) => nameOf(name));
    const some =
      names.length < members.length ? t('folders.members', { members: formatList(names, locale) }) : '';
    return names.length > 0 && some + t(`folders.${state}`);
  };
  const missing = chartGroups
    .flatMap(({ specs }) => specs)
    .filter((spec) => spec !== ensembleWrites && !hasData(members, spec));
  const names = missing.map(({ id }) => t(`charts.${id}`));
  const notes = [
    missing.length > 0 && t('missing', { charts: formatList(names, locale) }),
    missing.some(({ band }) => band !== undefined) && t('missingNext'),
    missing.some((spec) => jvmSpecs.includes(spec)) && t('missingJvm'),
    ...folderGaps.map(folderNote),
  ].filter((note) => note !== false);
  return (
    <>
      <p className="text-xs text-ink-3 empty:hidden">{folderNote('shared')}</p>
      {notes.length > 0 && (
        <Fold title={t('missingTitle')}>
          {notes.map((note) => (
            <p key={note} className="pl-8 wrap-anywhere text-ink-2">
              {note}
            </p>
          ))}
          {Object.values(folders).includes('notAllowed') && (
            <p className="pl-8">
              <MembersLink />
            </p>
          )}
        </Fold>
      )}
    </>
  );
}
