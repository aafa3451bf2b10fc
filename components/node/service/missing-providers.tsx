'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ChildrenView, type ChildrenViewProps } from '../children/children-view';
import { useLastChange } from '../last-change';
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
  const deletion = useLastChange(cluster.id, path, null);
  if (service === undefined && error === null) return null;
  const answer = <ServiceAnswer cluster={cluster.id} path={path} state={state} overrides={[]} />;
  if (!service)
    return (
      <>
        {answer}
        {children}
      </>
    );
  const { instances } = service;
  // Creating the znode would not help, but restoring it may.
  const mayRestore = instances.length === 0 && deletion !== null && deletion !== undefined;
  return (
    <div className="flex min-h-0 grow flex-col">
      <p className="-mt-5 border-b border-line px-3 pb-1.5 text-xs text-ink-2">{t('noZnode')}</p>
      {answer}
      {instances.length > 0 && (
        <ChildrenView
          {...props}
          list={noList}
          names={noList.names}
          deleted={noList.names}
          others={instances}
          overrides={[]}
        />
      )}
      {mayRestore && children}
    </div>
  );
}
