'use client';

import { ChevronsDownUp } from 'lucide-react';
import { useMemo, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { DraftsMenuProps } from '@/components/editing/drafts-menu';
import { useClusterDrafts } from '@/components/editing/use-draft';
import { IconButton } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { lazyComponent } from '@/components/ui/lazy';
import { draftMarksOf } from './draft-marks';
import { countRows } from './tree-model';
import { TreeView } from './tree-view';
import { useFind, type FindOptions } from './use-find';
import { useRowLabels } from './use-row-labels';

const DraftsMenu = lazyComponent(() =>
  import('@/components/editing/drafts-menu').then((module) => module.DraftsMenu),
);

const FindStatus = lazyComponent(() => import('./find-status').then((module) => module.FindStatus));

export interface TreePaneProps extends FindOptions {
  /** Opens the search with the field's text. */
  readonly onSearch: () => void;
  readonly onDraft: DraftsMenuProps['onOpen'];
  /** Additional tools, shown after the filter. */
  readonly tools: ReactNode;
}

export function TreePane(props: TreePaneProps) {
  const { cluster } = props;
  const t = useTranslations('tree');
  const labels = useRowLabels(cluster);
  const pane = useRef<HTMLDivElement>(null);
  const { text, tree, viewKey, field, view, onKeyDown, setFound } = useFind(props, pane);
  const drafts = useClusterDrafts(cluster);
  const draftMarks = useMemo(() => draftMarksOf(drafts), [drafts]);
  const count = useMemo(() => countRows(tree.rows), [tree.rows]);
  return (
    <div ref={pane} onKeyDown={onKeyDown} className="flex h-full min-h-0 flex-col bg-surface">
      <div className="flex items-center gap-1 border-b border-line p-2">
        <SearchInput label={t('find.label')} {...field} className="grow" />
        <IconButton icon={ChevronsDownUp} label={t('collapseAll')} onClick={view.onCollapseAll} />
        {props.tools}
      </div>
      <div className="min-h-0 grow">
        <TreeView
          key={viewKey}
          cluster={cluster}
          labels={labels}
          drafts={draftMarks}
          filter={tree.text}
          rows={tree.rows}
          folders={tree.folders}
          selected={props.selected}
          onSelect={props.onSelect}
          {...view}
          onReload={tree.reload}
        />
      </div>
      <div className="flex min-h-8 shrink-0 items-center border-t border-line pr-1 pl-3">
        {text === '' ? (
          <p role="status" className="tnum grow text-xs text-ink-3">
            {t('count', { count })}
          </p>
        ) : (
          <FindStatus
            cluster={cluster}
            start={tree.start}
            text={text}
            matches={tree.matches}
            onFound={setFound}
            onSearchValues={props.onSearch}
          />
        )}
        {drafts.length > 0 && <DraftsMenu drafts={drafts} onOpen={props.onDraft} />}
      </div>
    </div>
  );
}
