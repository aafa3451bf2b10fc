'use client';

import { EyeOff, Globe, Info, KeyRound, LockOpen, Trash2, type LucideIcon } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { aclFindingKinds, type AclFindingKind } from '@/lib/api/acl-findings';
import type { AclScanView } from '@/lib/api/acl-scans';
import { PathList } from './path-list';

const looks: Readonly<Record<AclFindingKind, readonly [icon: LucideIcon, colour: string]>> = {
  open: [Globe, 'text-warn-text'],
  openBelowProtected: [LockOpen, 'text-warn-text'],
  deletable: [Trash2, 'text-warn-text'],
  credentials: [KeyRound, 'text-danger-text'],
  deletableOnceEmpty: [Info, 'text-ink-3'],
  aclUnread: [EyeOff, 'text-ink-3'],
  childrenUnread: [EyeOff, 'text-ink-3'],
  parentUnread: [EyeOff, 'text-ink-3'],
};

/** Lists what anyone can do in the subtree, and what could not be read. */
export function AclFindings({ cluster, view }: { readonly cluster: string; readonly view: AclScanView }) {
  const t = useTranslations('aclScan.findings');
  const kinds = aclFindingKinds.filter((kind) => view.findings[kind].znodes > 0);
  if (kinds.length === 0) return null;
  return (
    <ul aria-label={t('label')} className="divide-y divide-line rounded-base border border-line">
      {kinds.map((kind) => {
        const [Icon, colour] = looks[kind];
        const places = view.findings[kind];
        return (
          <li key={kind} className="flex gap-2 px-3 py-1.5">
            <Icon aria-hidden size={14} className={cx('mt-[3px] shrink-0', colour)} />
            <div className="min-w-0">
              <p className="text-sm">
                <span className="font-medium">{t(`${kind}.title`, { count: places.znodes })}</span>{' '}
                <span className="text-xs text-ink-2">{t(`${kind}.help`)}</span>
              </p>
              <PathList cluster={cluster} places={places} />
            </div>
          </li>
        );
      })}
    </ul>
  );
}
