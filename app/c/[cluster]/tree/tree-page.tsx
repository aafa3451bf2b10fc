'use client';

import { TextSearch } from 'lucide-react';
import { parseAsBoolean, parseAsInteger, parseAsString, useQueryState, useQueryStates } from 'nuqs';
import { memo, useCallback, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { NodePane } from '@/components/node/node-pane';
import type { NodeTab } from '@/components/node/tab-names';
import { useRefusal } from '@/components/node/use-refusal';
import { SavedPathsButton } from '@/components/saved-paths/saved-paths-button';
import { SidePane } from '@/components/tree/side-pane';
import { TreePane } from '@/components/tree/tree-pane';
import { useExpanded, type Expansion } from '@/components/tree/use-expanded';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { startKeyBuffer } from '@/components/ui/key-buffer';
import { lazyComponent } from '@/components/ui/lazy';
import { Skeleton } from '@/components/ui/panel';
import { PlanContext } from '@/components/ui/plan-offer';
import { useSteady } from '@/components/ui/use-steady';
import { ZnodeCommandsContext, type ZnodeCommands } from '@/components/ui/znode-commands';
import { WatchButton } from '@/components/watches/watch-button';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobRequest } from '@/lib/api/jobs';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { OwnMovesContext, type OwnMove } from '@/lib/queries/own-moves';
import { PointInTimeProvider, usePointInTime } from '@/lib/queries/point-in-time';
import { savedPathsOf } from '@/lib/queries/saved-paths';
import { useHomePath } from '@/lib/queries/permissions';
import { forgetMoved } from '@/lib/queries/znode-clipboard';
import type { SubtreeDialog } from './subtree-dialog';
import { TreeJobs } from './tree-jobs';
import { usePendingChanges } from './use-pending-changes';
import { useGo, useTreeUrlState, type TreeUrlState } from './use-tree-address';
import { useCommands } from './use-znode-commands';
import { ValueChange } from '../value-change';

/** Shows the tree and the znode, now or at a past time. On a phone, tree and znode are separate views. */
export function TreePage({ clusterId }: { readonly clusterId: string }) {
  const cluster = useCluster(clusterId);
  const [at] = useTreePointInTime();
  const url = useTreeUrlState();
  if (cluster === undefined) return null;
  return (
    <PointInTimeProvider cluster={clusterId} at={at}>
      <Panes cluster={cluster} url={url} />
    </PointInTimeProvider>
  );
}

/** The point in time at which the tree is shown, or null for the present. */
const useTreePointInTime = () => useQueryState('at', parseAsInteger.withOptions({ history: 'push' }));

// Loaded on first use, because many visits do not need these.
const AclTab = lazyComponent(
  () => import('@/components/acl/acl-tab').then((module) => module.AclTab),
  () => <Skeleton className="m-3 h-8" />,
);
const HistoryTab = lazyComponent(() =>
  import('@/components/changes/journal-tab').then((module) => module.JournalTab),
);
const OwnerPanel = lazyComponent(
  () => import('@/components/sessions/owner-panel').then((module) => module.OwnerPanel),
  () => <Skeleton className="mx-3 my-2 h-6" />,
);
const PointInTimeBar = lazyComponent(() =>
  import('@/components/tree/point-in-time-bar').then((module) => module.PointInTimeBar),
);
const PointInTimeButton = lazyComponent(() =>
  import('@/components/tree/point-in-time-bar').then((module) => module.PointInTimeButton),
);
const CreateDialog = lazyComponent(() =>
  import('@/components/node/dialogs/create-dialog').then((module) => module.CreateDialog),
);
const SearchPane = lazyComponent(() =>
  import('@/components/search/search-pane').then((module) => module.SearchPane),
);
const StartPane = lazyComponent(() =>
  import('@/components/saved-paths/start-pane').then((module) => module.StartPane),
);
const ZnodeMenu = lazyComponent(() => import('./znode-menu').then((module) => module.ZnodeMenu));
const RenameDialog = lazyComponent(() =>
  import('@/components/tree/rename-dialog').then((module) => module.RenameDialog),
);

interface Creating {
  readonly parent: string;
  readonly name?: string;
}

interface PanesProps {
  readonly cluster: ClusterInfo;
  readonly url: TreeUrlState;
}

/** Memoized, because URL state renders at once and the URL follows later, which would render the panes a second time. */
const Panes = memo(function Panes({ cluster, url }: PanesProps) {
  const t = useTranslations('tree');
  const [time] = useTreePointInTime();
  const start = useHomePath(cluster.id) ?? '/';
  const path = url.path ?? start;
  const isNew = useFirstVisit(cluster.id, start);
  const showsStartPane = url.path === null && time === null && !isNew;
  const [creating, setCreating] = useState<Creating | null>(null);
  const [dialog, setDialog] = useState<SubtreeDialog | null>(null);
  const [renaming, setRenaming] = useState<string | null>(null);
  const { pending, moves } = usePendingChanges(cluster.id, dialog);
  const expansion = useExpanded(path, start, moves);
  const { go, follow, isPassing } = useGo(url, path);
  const commands = useCommands({
    cluster,
    path,
    pending,
    follow,
    onDialog: setDialog,
    onRename: setRenaming,
  });
  const plan = useCallback(
    (request: JobRequest) => {
      setCreating(null);
      setDialog({ kind: 'job', cluster: cluster.id, request });
    },
    [cluster.id],
  );
  return (
    <Contexts plan={plan} commands={commands} moves={moves}>
      <div className="flex h-full min-h-0 flex-col">
        <PastBar cluster={cluster} path={path} onDialog={setDialog} />
        <div className="flex min-h-0 grow">
          <h1 className="sr-only">{t('title')}</h1>
          <SidePane className={url.path !== null && 'hidden'}>
            <TreeOrSearch
              cluster={cluster}
              selected={showsStartPane ? '' : path}
              expansion={expansion}
              url={url}
              onGo={go}
            />
          </SidePane>
          <div className={cx('flex min-h-0 min-w-0 grow flex-col', url.path === null && 'hidden md:flex')}>
            <div className="min-h-0 grow">
              {showsStartPane ? (
                <StartPane cluster={cluster.id} onGo={go} />
              ) : (
                <SelectedNode
                  key={time}
                  isPassing={isPassing}
                  cluster={cluster}
                  path={path}
                  url={url}
                  onGo={go}
                  onCreate={(parent, name) => setCreating({ parent, name })}
                  onDialog={setDialog}
                />
              )}
            </div>
          </div>
          <ZnodeMenu
            cluster={cluster}
            path={showsStartPane ? null : path}
            onCreate={(parent) => setCreating({ parent })}
            onDialog={setDialog}
          />
          {renaming !== null && (
            <RenameDialog cluster={cluster} path={renaming} onClose={() => setRenaming(null)} />
          )}
          <NodeDialogs
            cluster={cluster}
            path={path}
            creating={creating}
            dialog={dialog}
            onCreating={setCreating}
            onDialog={setDialog}
            onGo={go}
            expansion={expansion}
          />
        </div>
      </div>
    </Contexts>
  );
});

interface ContextsProps {
  readonly plan: (request: JobRequest) => void;
  readonly commands: ZnodeCommands;
  readonly moves: readonly OwnMove[];
  readonly children: ReactNode;
}

function Contexts({ plan, commands, moves, children }: ContextsProps) {
  return (
    <PlanContext value={plan}>
      <ZnodeCommandsContext value={commands}>
        <OwnMovesContext value={moves}>{children}</OwnMovesContext>
      </ZnodeCommandsContext>
    </PlanContext>
  );
}

interface PastBarProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly onDialog: (dialog: SubtreeDialog) => void;
}

function PastBar({ cluster, path, onDialog }: PastBarProps) {
  const refusal = useRefusal(cluster, true);
  const [at, setTime] = useTreePointInTime();
  if (at === null) return null;
  return (
    <PointInTimeBar
      cluster={cluster.id}
      at={at}
      path={path}
      onTime={(next) => void setTime(next)}
      refused={refusal('jobs', 'below', path) ?? refusal('edit', 'below', path)}
      onRestore={() =>
        onDialog({ kind: 'job', cluster: cluster.id, request: { kind: 'undoChanges', path, from: at } })
      }
    />
  );
}

/** On a first visit there are no bookmarks or recent paths to offer, so the page shows the start znode instead. */
function useFirstVisit(cluster: string, start: string): boolean {
  const [isFirst] = useState(() => {
    const { bookmarks, recent } = savedPathsOf(cluster);
    return bookmarks.length === 0 && recent.every((path) => path === '/' || path === start);
  });
  return isFirst;
}

interface TreeOrSearchProps {
  readonly cluster: ClusterInfo;
  readonly selected: string;
  readonly expansion: Expansion;
  readonly url: TreeUrlState;
  readonly onGo: (path: string) => void;
}

const searchParams = { search: parseAsBoolean, in: parseAsString, text: parseAsString, at: parseAsInteger };

function TreeOrSearch({ cluster, selected, expansion, url, onGo }: TreeOrSearchProps) {
  const [{ search }, setSearch] = useQueryStates(searchParams, { history: 'push' });
  const onSearch = useSteady((): void => {
    startKeyBuffer();
    void setSearch({ search: true, in: '/', text: url.filter.trim() || null, at: null });
    void url.setFilter(null);
  });
  if (search === true) {
    const onSelect = (path: string, isInValue: boolean): void => {
      onGo(path);
      if (isInValue) void url.setTab('value');
    };
    return <SearchPane cluster={cluster} selected={selected} onSelect={onSelect} />;
  }
  return (
    <TreePane
      cluster={cluster.id}
      selected={selected}
      expansion={expansion}
      filter={url.filter}
      onFilter={(next) => void url.setFilter(next === '' ? null : next)}
      onSelect={onGo}
      onSearch={onSearch}
      onDraft={(draft) => {
        onGo(draft.path);
        void url.setTab(draft.part === 'acl' ? 'acl' : 'value');
      }}
      tools={<TreeTools cluster={cluster.id} onSearch={onSearch} onGo={onGo} />}
    />
  );
}

interface TreeToolsProps {
  readonly cluster: string;
  readonly onSearch: () => void;
  readonly onGo: (path: string) => void;
}

const TreeTools = memo(function TreeTools({ cluster, onSearch, onGo }: TreeToolsProps) {
  const t = useTranslations('search');
  const [time, setTime] = useTreePointInTime();
  return (
    <>
      <IconButton icon={TextSearch} label={t('open')} onClick={onSearch} />
      {time === null && <PointInTimeButton cluster={cluster} onTime={(at) => void setTime(at)} />}
      <SavedPathsButton cluster={cluster} onGo={onGo} />
    </>
  );
});

interface SelectedNodeProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly isPassing: boolean;
  readonly url: TreeUrlState;
  readonly onGo: (path: string) => void;
  readonly onCreate: (parent: string, name?: string) => void;
  readonly onDialog: (dialog: SubtreeDialog) => void;
}

/** The selected znode, with the tabs that other features provide. */
function SelectedNode({ cluster, path, isPassing, url, onGo, onCreate, onDialog }: SelectedNodeProps) {
  const refusal = useRefusal(cluster);
  const isPast = usePointInTime() !== null;
  const { id } = cluster;
  return (
    <NodePane
      cluster={cluster}
      path={path}
      isPassing={isPassing}
      tab={url.tab}
      onTab={(next: NodeTab | null) => void url.setTab(next)}
      filter={url.childFilter}
      onFilter={(next) => void url.setChildFilter(next === '' ? null : next)}
      onGo={onGo}
      watchButton={!isPast && <WatchButton cluster={id} path={path} />}
      onCreate={onCreate}
      onBack={() => void url.setPath(null)}
      onQuota={() => onDialog({ kind: 'quota', path })}
      owner={(node) => !isPast && <OwnerPanel key={node.path} cluster={id} stat={node.stat} />}
      acl={(node, target) => (
        <AclTab
          cluster={cluster}
          node={node}
          readOnly={refusal('acl', 'at', path)}
          target={target}
          subtreeRefusal={refusal('acl', 'below', path)}
          onChangeSubtree={(form, root = path) => onDialog({ kind: 'acl', paths: [root], form })}
          onPlan={(plan) => onDialog({ kind: 'job', cluster: id, ...plan })}
        />
      )}
      history={(at) => <HistoryTab key={at} cluster={id} path={at} onGo={onGo} valueChange={ValueChange} />}
    />
  );
}

interface NodeDialogsProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
  readonly creating: Creating | null;
  readonly dialog: SubtreeDialog | null;
  readonly onCreating: (creating: Creating | null) => void;
  readonly onDialog: (dialog: SubtreeDialog | null) => void;
  readonly onGo: (path: string) => void;
  readonly expansion: Expansion;
}

/** The create and job dialogs. Afterwards the page moves to the new znode, or to the neighbour or parent of the deleted one. */
function NodeDialogs(props: NodeDialogsProps) {
  const { cluster, path, creating, dialog, onCreating, onDialog, onGo } = props;
  const [, setTime] = useTreePointInTime();
  return (
    <>
      {creating !== null && (
        <CreateDialog
          cluster={cluster}
          parent={creating.parent}
          name={creating.name}
          onClose={() => onCreating(null)}
          onCreated={(created) => {
            props.expansion.expand([parentPath(created)]);
            onGo(created);
          }}
        />
      )}
      <TreeJobs
        cluster={cluster}
        path={path}
        dialog={dialog}
        onDialog={onDialog}
        onReturn={(from, to) => {
          props.expansion.move(to, from);
          onGo(from);
        }}
        onDone={(request, view) => {
          if ((request.kind === 'copyTree' || request.kind === 'moveTree') && view.cluster === cluster.id) {
            props.expansion.expand([request.into ? request.to : parentPath(request.to)]);
            if (request.kind === 'moveTree' && !request.into && request.from.cluster === cluster.id)
              props.expansion.move(request.from.paths[0]!, request.to);
            onGo(request.to);
          }
          if (request.kind === 'moveTree') forgetMoved(request.from);
          // Return to the present, where the restored znodes now exist.
          if (request.kind === 'undoChanges') void setTime(null);
          if (request.kind !== 'deleteTree') return;
          const gone = request.paths.find((one) => isWithin(path, one));
          const successor = dialog?.kind === 'job' ? dialog.successor : null;
          if (gone !== undefined) onGo(successor ?? parentPath(gone));
        }}
      />
    </>
  );
}
