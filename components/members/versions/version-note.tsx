'use client';

import { CircleCheck, Info } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { useMemberList } from '@/components/ui/member-names';
import { Skeleton } from '@/components/ui/panel';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { MembersView } from '@/lib/api/members';
import type { OverviewResponse } from '@/lib/api/overview';
import { withRemark } from '@/lib/base/punctuation';
import { usePermissions } from '@/lib/queries/permissions';
import { useRootAcl } from '@/lib/queries/root-acl';
import { type Assessment, assessVersions, isTableOld, type VersionStatus } from './assess';
import type { ClusterFacts } from './conditions';
import { releaseLineOf } from './release';
import { tableDate } from './table';

const AdvisoryList = lazyComponent(() => import('./advisory-list').then((module) => module.AdvisoryList));

export interface VersionNoteProps {
  readonly cluster: ClusterInfo;
  readonly overview: OverviewResponse;
  /** Null without the permission to read the members' settings. */
  readonly reading: MembersView | null;
  readonly isLoading: boolean;
}

/** Support and CVEs of the members' versions. It is a note: no problem, alert or status depends on it. */
export function VersionNote({ cluster, overview, reading, isLoading }: VersionNoteProps) {
  const listOf = useMemberList();
  const t = useTranslations('members.versions');
  const [isOpen, setOpen] = useState(false);
  const mayReadRoot = usePermissions(cluster.id).at('read', '/') && ['', '/'].includes(cluster.chroot);
  const assess = (rootAcl: ClusterFacts['rootAcl']): Assessment =>
    assessVersions(overview.members, (name) => reading?.members.find((one) => one.name === name)?.security, {
      rootAcl,
      usesDigest: cluster.authSchemes.includes('digest'),
      usesKerberos: cluster.usesKerberos,
    });
  const needsRoot = assess(null).cves.some(({ findings }) =>
    findings.some(({ reason }) => reason === 'checkRootAcl' || reason === 'checkDigests'),
  );
  const assessment = assess(useRootAcl(cluster.id, mayReadRoot && needsRoot));
  const { versions, unchecked, cves, recommended } = assessment;
  if (isLoading && cves.length > 0) return <Skeleton className="h-9.5" />;
  const open = cves.filter(({ verdict }) => verdict !== 'ruledOut');
  const applying = open.filter(({ verdict }) => verdict === 'applies').length;
  const usesTable = versions.some(({ kind }) => kind !== 'other');
  // Other products have no support dates or CVEs to report.
  if (!usesTable && unchecked.length === 0) return null;
  const isOld = usesTable && isTableOld(overview.refreshedAt);
  const isClear =
    open.length === 0 && unchecked.length === 0 && versions.every(({ kind }) => kind === 'supported');
  // Apache supports a series, but a CVE affects a release. "3.8.0 is supported" would contradict the CVEs beside it.
  const affected =
    open.length > 0 && versions.length === 1 && versions[0]!.kind === 'supported'
      ? versions[0]!.version
      : null;
  const Icon = isClear && !isOld ? CircleCheck : Info;
  return (
    <section
      aria-label={t('title')}
      className="min-w-0 rounded-base border border-line bg-surface wrap-anywhere"
    >
      <div className="flex gap-2.5 px-3 py-2">
        <Icon
          aria-hidden
          size={14}
          className={cx('mt-[3px] shrink-0', Icon === Info ? 'text-ink-3' : 'text-good-text')}
        />
        <p className="flex min-w-0 flex-wrap items-baseline gap-x-1.5">
          {affected === null ? (
            versions.map((status) => (
              <Status key={status.version} status={status} showsMembers={versions.length > 1} />
            ))
          ) : (
            <span>{t('lineSupported', { line: releaseLineOf(affected) })} </span>
          )}
          {open.length > 0 && (
            <span className="font-medium">
              {t('counts', { applying, unknown: open.length - applying, release: affected ?? 'no' })}{' '}
            </span>
          )}
          {open.length === 0 && versions.some(({ kind }) => kind === 'supported') && (
            <span>{t('noCve')} </span>
          )}
          {recommended !== null && <span>{t('upgrade', { release: recommended })} </span>}
          {unchecked.length > 0 && <span>{t('unchecked', { members: listOf(unchecked) })} </span>}
          {usesTable && (
            <span className="text-xs text-ink-2">{t(isOld ? 'old' : 'dated', { date: tableDate })}</span>
          )}
        </p>
        {(cves.length > 0 || assessment.traps.length > 0) && (
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
            className="link -my-0.5 ml-auto min-h-6 shrink-0 self-start text-xs"
          >
            {t(isOpen ? 'hide' : 'show')}
          </button>
        )}
      </div>
      {isOpen && <AdvisoryList assessment={assessment} memberCount={overview.members.length} />}
    </section>
  );
}

function Status({
  status,
  showsMembers,
}: {
  readonly status: VersionStatus;
  readonly showsMembers: boolean;
}) {
  const listOf = useMemberList();
  const t = useTranslations('members.versions');
  const { kind, endedOn, productName, members } = status;
  const name = kind === 'other' ? (productName ?? '') : `ZooKeeper ${status.version}`;
  const { locale } = useDisplay();
  const subject = showsMembers ? withRemark(name, listOf(members), locale) : name;
  return (
    <span className={cx(kind === 'ended' && 'font-medium')}>
      {endedOn === null ? t(kind, { subject }) : t('endedOn', { subject, date: endedOn })}{' '}
    </span>
  );
}
