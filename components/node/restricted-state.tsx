'use client';

import { useQueryClient } from '@tanstack/react-query';
import { EyeOff, Milestone } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import { EmptyState } from '@/components/ui/states';
import { joinPath } from '@/lib/protocol/path';
import { useChildren } from '@/lib/queries/children';
import { pagePaths } from '@/lib/queries/paths';
import { isAncestorOnlyError } from '@/lib/queries/znodes';

export interface RestrictedStateProps {
  readonly cluster: string;
  readonly path: string;
  readonly error: unknown;
  readonly onGo: (path: string) => void;
}

/** The tree shows the remaining children. */
const namesMax = 12;

/** Shown for a znode that the user's roles do not grant. It is either an ancestor of granted znodes, or hidden. */
export function RestrictedState({ cluster, path, error, onGo }: RestrictedStateProps) {
  const t = useTranslations('node.way');
  const helpLink = (
    <Link href={pagePaths.rights()} className="link">
      {t('rights')}
    </Link>
  );
  if (!isAncestorOnlyError(error)) {
    return (
      <EmptyState icon={EyeOff} title={t('hiddenTitle')}>
        {t('hiddenNext')} {helpLink}
      </EmptyState>
    );
  }
  return (
    <EmptyState
      icon={Milestone}
      title={t('title')}
      actions={<ChildLinks cluster={cluster} path={path} onGo={onGo} />}
    >
      {t('next')} {helpLink}
    </EmptyState>
  );
}

function ChildLinks({ cluster, path, onGo }: Omit<RestrictedStateProps, 'error'>) {
  const { data } = useChildren(useQueryClient(), cluster, path, '');
  return data?.names.slice(0, namesMax).map((name) => (
    <Button key={name} onClick={() => onGo(joinPath(path, name))}>
      <span className="font-mono text-xs">
        <ReadablePath path={name} />
      </span>
    </Button>
  ));
}
