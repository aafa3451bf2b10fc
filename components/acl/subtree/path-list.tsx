'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import type { AclPlaces } from '@/lib/api/acl-scans';
import { pagePaths } from '@/lib/queries/paths';

const foldedMax = 3;

interface PathListProps {
  readonly cluster: string;
  readonly places: AclPlaces;
  readonly label?: string;
}

/** Links to the ACLs of the first paths, and on request to all that the scan has kept. */
export function PathList({ cluster, places: { paths, starts }, label }: PathListProps) {
  const t = useTranslations('aclScan.paths');
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? paths : paths.slice(0, foldedMax);
  const canOpen = paths.length > foldedMax;
  return (
    <p className="flex flex-wrap items-baseline gap-x-3 text-xs leading-6 text-ink-2">
      {label !== undefined && <span>{label}</span>}
      {shown.map((path) => (
        <Link
          key={path}
          href={`${pagePaths.tree(cluster, path)}&tab=acl`}
          className="link min-w-0 font-mono wrap-anywhere"
        >
          <ReadablePath path={path} />
        </Link>
      ))}
      {(isOpen || !canOpen) && starts > shown.length && (
        <span>{t('notListed', { count: starts - shown.length })}</span>
      )}
      {canOpen && (
        <button type="button" aria-expanded={isOpen} className="link" onClick={() => setOpen(!isOpen)}>
          {isOpen ? t('fewer') : t('more', { count: starts - shown.length })}
        </button>
      )}
    </p>
  );
}
