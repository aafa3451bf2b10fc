'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ChildrenView, type ChildrenViewProps } from '../children/children-view';
import { ServiceAnswer } from './service-answer';
import { useService } from './use-service';

type MissingProvidersProps = Pick<
  ChildrenViewProps,
  'cluster' | 'path' | 'filter' | 'onFilter' | 'onOpen'
> & {
  /** What the page shows for any missing znode. */
  readonly children: ReactNode;
};

const noList = { names: [], total: 0, matching: 0, stat: null };

/** An interface has no `providers` if all its providers and consumers use only discovery by application. */
export function MissingProviders({ children, ...props }: MissingProvidersProps) {
  const t = useTranslations('node.service');
  const { cluster, path } = props;
  const state = useService(cluster.id, path, '');
  const { service, error } = state;
  if (service === undefined && error === null) return null;
  return (
    <div className="mt-2 flex min-h-0 grow flex-col border-t border-line">
      <ServiceAnswer cluster={cluster.id} path={path} state={state} linked={[]} />
      {service && service.instances.length > 0 ? (
        <>
          <ChildrenView
            {...props}
            list={noList}
            names={noList.names}
            deleted={noList.names}
            others={service.instances}
            overrides={[]}
          />
          <p className="border-t border-line px-3 py-1.5 text-xs text-ink-2">{t('noZnode')}</p>
        </>
      ) : (
        children
      )}
    </div>
  );
}
