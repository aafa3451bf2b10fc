'use client';

import { useTranslations } from 'use-intl';
import type { ClusterInfo } from '@/lib/api/clusters';
import { Button, type ButtonProps } from './button';

export interface ConfirmButtonProps extends Omit<ButtonProps, 'tone' | 'children'> {
  readonly cluster: Pick<ClusterInfo, 'label' | 'production'> | undefined;
  /** The action destroys something. */
  readonly danger?: boolean;
  readonly children: string;
}

/** The button that changes a cluster. For production it is red and names the cluster. */
export function ConfirmButton({ cluster, danger = false, children, ...rest }: ConfirmButtonProps) {
  const t = useTranslations('common');
  const isProduction = cluster?.production === true;
  return (
    <Button
      {...rest}
      data-confirm
      tone={danger || isProduction ? 'danger' : 'primary'}
      className="max-w-full"
    >
      <span className="truncate">
        {isProduction ? t('onCluster', { action: children, cluster: cluster.label }) : children}
      </span>
    </Button>
  );
}
