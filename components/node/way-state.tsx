'use client';

import { useQueryClient } from '@tanstack/react-query';
import { EyeOff, Milestone } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { EmptyState } from '@/components/ui/states';
import { VisibleText } from '@/components/ui/visible-text';
import { joinPath } from '@/lib/protocol/path';
import { useChildren } from '@/lib/queries/children';
import { pagePaths } from '@/lib/queries/paths';
import { isWay } from '@/lib/queries/znodes';

export interface WayStateProps {
  readonly cluster: string;
  readonly path: string;
  readonly error: unknown;
  readonly onGo: (path: string) => void;
}

/** More are in the tree. */
const namesMax = 12;

/** A znode that roles do not grant: the way to others, or nothing that this person may know of. */
export function WayState({ cluster, path, error, onGo }: WayStateProps) {
  const t = useTranslations('node.way');
  const rights = (
    <Link href={pagePaths.rights()} className="text-accent-text underline underline-offset-2">
      {t('rights')}
    </Link>
  );
  if (!isWay(error)) {
    return (
      <EmptyState icon={EyeOff} title={t('hiddenTitle')}>
        {t('hiddenNext')} {rights}
      </EmptyState>
    );
  }
  return (
    <EmptyState
      icon={Milestone}
      title={t('title')}
      actions={<Onward cluster={cluster} path={path} onGo={onGo} />}
    >
      {t('next')} {rights}
    </EmptyState>
  );
}

function Onward({ cluster, path, onGo }: Omit<WayStateProps, 'error'>) {
  const { data } = useChildren(useQueryClient(), cluster, path, '');
  return data?.names.slice(0, namesMax).map((name) => (
    <Button key={name} onClick={() => onGo(joinPath(path, name))}>
      <span className="font-mono text-xs">
        <VisibleText text={name} />
      </span>
    </Button>
  ));
}
