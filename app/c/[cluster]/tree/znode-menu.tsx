'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { selectionOf } from '@/components/tree/marks';
import { lazyComponent } from '@/components/ui/lazy';
import { useZnodeCommands, type MenuRequest } from '@/components/ui/znode-commands';
import { useAreActionsListed, useRegisterActions } from '@/components/ui/actions';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { useZnodeActions, type ActionHandlers } from './znode-actions';

const menus = onDemand(() => import('@/components/tree/action-menu'));
const ExportDialog = lazyComponent(() =>
  import('@/components/transfer/export-dialog').then((module) => module.ExportDialog),
);

export interface ZnodeMenuProps extends Omit<ActionHandlers, 'onExport'> {
  /** The znode that the page shows, if any. */
  readonly path: string | null;
}

/** Shows the menu of znodes when it is asked for, and offers the selection's actions in the command palette. */
export function ZnodeMenu({ path, ...props }: ZnodeMenuProps) {
  const { menu, marks } = useZnodeCommands();
  const [exported, setExported] = useState<readonly string[] | null>(null);
  const isListed = useAreActionsListed();
  const handlers = { ...props, onExport: setExported };
  const selection = path === null ? [...marks] : selectionOf(marks, path);
  return (
    <>
      {isListed && selection.length > 0 && <PaletteOffers handlers={handlers} paths={selection} />}
      {menu !== null && <OpenMenu key={menu.paths.join('\0')} handlers={handlers} request={menu} />}
      {exported !== null && (
        <ExportDialog cluster={props.cluster.id} paths={exported} onClose={() => setExported(null)} />
      )}
    </>
  );
}

function useSubject(paths: readonly string[]): string {
  const t = useTranslations('tree.marks');
  return paths.length === 1 ? paths[0]! : t('count', { count: paths.length });
}

function PaletteOffers({
  handlers,
  paths,
}: {
  readonly handlers: ActionHandlers;
  readonly paths: readonly string[];
}) {
  const { menu, others } = useZnodeActions(handlers, paths);
  const actions = menu.flat().flatMap((entry) => ('actions' in entry ? entry.actions : entry));
  useRegisterActions({
    subject: useSubject(paths),
    // The last action deletes, and stays last.
    actions: [...actions.slice(0, -1), ...others, ...actions.slice(-1)],
  });
  return null;
}

function OpenMenu({
  handlers,
  request,
}: {
  readonly handlers: ActionHandlers;
  readonly request: MenuRequest;
}) {
  const { setMenu } = useZnodeCommands();
  const { menu } = useZnodeActions(handlers, request.paths);
  const subject = useSubject(request.paths);
  const impl = useOnDemand(menus, true);
  return (
    impl && (
      <impl.ActionMenu
        label={subject}
        hasHeading={request.paths.length > 1}
        anchor={request.anchor}
        groups={menu}
        onClose={() => setMenu(null)}
      />
    )
  );
}
