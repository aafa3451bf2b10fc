'use client';

import { ArrowLeft } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Action } from '@/components/ui/actions';
import { IconButton } from '@/components/ui/button';
import { SequenceLimitNote } from '@/components/ui/sequence-limit-note';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { Tabs } from '@/components/ui/tabs';
import { Num } from '@/components/ui/values';
import type { ClusterView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import type { NodeResponse } from '@/lib/api/znodes';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { useLiveNode } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useReadersBaseline } from '@/lib/queries/readers';
import { isAncestorOnlyError, useNode } from '@/lib/queries/znodes';
import { NodeActions } from './node-actions';
import { PathBar } from './path-bar';
import { ProvenanceLine } from './provenance-line';
import { useBookmark, type BookmarkState } from './use-bookmark';
import { useNodeActions, type NodeActionGroups } from './use-node-actions';
import { useRefusal } from './use-refusal';
import type { LeaveGuard } from './use-leave-guard';
import { useLastNode } from './use-last-node';
import { useValueDraft } from './value/use-value-draft';
import { ValueSkeleton, ValueTab } from './value/value-tab';

// Everything that the value tab does not need is loaded on first use.
const StatTab = dynamic(() => import('./stat-tab').then((module) => module.StatTab), { ssr: false });
const ChildrenTab = dynamic(() => import('./children-tab').then((module) => module.ChildrenTab), {
  ssr: false,
});
const RestrictedState = dynamic(() => import('./restricted-state').then((module) => module.RestrictedState), {
  ssr: false,
  loading: () => <ValueSkeleton />,
});
const GoneState = dynamic(() => import('./gone-state').then((module) => module.GoneState), { ssr: false });
const NodeSummary = dynamic(() => import('./node-status').then((module) => module.NodeSummary), {
  ssr: false,
});
const NodeNotices = dynamic(() => import('./node-status').then((module) => module.NodeNotices), {
  ssr: false,
});
const PastNote = dynamic(() => import('./past-note').then((module) => module.PastNote), { ssr: false });
const ChangedBanner = dynamic(() => import('./edit-bars').then((module) => module.ChangedBanner), {
  ssr: false,
});
const UnsavedBar = dynamic(() => import('./edit-bars').then((module) => module.UnsavedBar), { ssr: false });
const SaveFlow = dynamic(() => import('./save/save-flow').then((module) => module.SaveFlow), { ssr: false });

export const nodeTabs = ['value', 'stat', 'acl', 'children', 'history'] as const;
export type NodeTab = (typeof nodeTabs)[number];

export interface NodePaneProps {
  readonly cluster: ClusterView;
  readonly path: string;
  /** Null selects the tab that has content. */
  readonly tab: NodeTab | null;
  readonly onTab: (tab: NodeTab) => void;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly onGo: (path: string) => void;
  readonly watchButton: ReactNode;
  readonly watchActions: readonly Action[];
  readonly onChanges: (path: string) => void;
  readonly onLocks: (path: string) => void;
  readonly onWatchers: (path: string) => void;
  readonly onSession: (id: string) => void;
  readonly onCreate: (parent: string, name?: string) => void;
  readonly onDelete: (path: string) => void;
  /** Phones show the tree and the znode as separate views, with a back button. */
  readonly onBack: () => void;
  readonly acl: (node: NodeResponse) => ReactNode;
  readonly history: (path: string) => ReactNode;
  readonly moreActions: (node: NodeResponse | undefined) => readonly Action[];
  readonly owner: (node: NodeResponse) => ReactNode;
  /** Is notified of unsaved edits. */
  readonly guard: LeaveGuard;
}

export function NodePane(props: NodePaneProps) {
  const { cluster, path } = props;
  const [full, setFull] = useState<string | null>(null);
  const [sync, setSync] = useState(false);
  /** The value is masked again as soon as the user leaves the znode. */
  const [revealed, setRevealed] = useState<string | null>(null);
  if (revealed !== null && revealed !== path) setRevealed(null);
  const query = useNode(cluster.id, path, { full: full === path, sync, reveal: revealed === path });
  // Watches the znode itself, because its tree row may be off screen or removed before its delete event arrives.
  useLiveNode(path);
  const refresh = (): void => void query.refetch();
  const gone = isApiError(query.error, 'NO_NODE');
  const node = useLastNode(path, query.data);
  const refusal = useRefusal(cluster);
  const [editingAt, setEditingAt] = useState<string | null>(null);
  const present = gone ? undefined : node;
  const bookmark = useBookmark(cluster.id, path, present !== undefined);
  const actions = useNodeActions({
    path,
    node: present,
    refusal,
    isAncestorOnly: isAncestorOnlyError(query.error),
    bookmark,
    sync,
    onSync: setSync,
    onRefresh: refresh,
    onEdit: () => {
      props.onTab('value');
      setEditingAt(path);
    },
    onCreate: () => props.onCreate(path),
    onDelete: () => props.onDelete(path),
    watch: props.watchActions,
    onChanges: () => props.onChanges(path),
    onLocks: () => props.onLocks(path),
    onWatchers: () => props.onWatchers(path),
    onSession: props.onSession,
    more: props.moreActions(present),
  });
  const hasStatus = usePointInTime() === null && (gone || node !== undefined);
  const status = { cluster, path, node: present };
  return (
    <section aria-label={path} className="flex h-full min-h-0 flex-col bg-surface">
      <PaneHeader {...props} actions={actions} bookmark={bookmark}>
        {hasStatus && <NodeSummary {...status} />}
      </PaneHeader>
      {hasStatus && <NodeNotices {...status} />}
      {present !== undefined && <NodeNotes node={present} owner={props.owner} />}
      {gone && (
        <GoneState
          key={path}
          cluster={cluster.id}
          path={path}
          seen={node !== undefined}
          bookmark={bookmark}
          refusal={refusal}
          onCreate={props.onCreate}
          onGo={props.onGo}
        />
      )}
      {!gone && query.error !== null && node !== undefined && (
        <ErrorNote error={query.error} subject={path} onRetry={refresh} className="m-2" />
      )}
      {node !== undefined ? (
        <NodeTabs
          {...props}
          node={node}
          readOnly={refusal('edit', 'at', path)}
          canCreate={refusal('edit', 'child', path) === null}
          editing={editingAt === path}
          onEditing={() => setEditingAt(null)}
          onLoadFull={() => setFull(path)}
          onReveal={refusal('reveal', 'at', path) === null ? () => setRevealed(path) : null}
          loadingFull={query.isFetching}
        />
      ) : query.error !== null && !gone ? (
        <ReadError {...props} error={query.error} onRetry={refresh} />
      ) : (
        !gone && <ValueSkeleton />
      )}
      <ProvenanceLine
        node={present}
        busy={query.isFetching}
        onRefresh={refresh}
        sync={sync}
        onSync={setSync}
      />
    </section>
  );
}

interface PaneHeaderProps extends NodePaneProps {
  readonly actions: NodeActionGroups;
  readonly bookmark: BookmarkState;
  readonly children: ReactNode;
}

function PaneHeader({ path, actions, bookmark, watchButton, onBack, onGo, children }: PaneHeaderProps) {
  const t = useTranslations('node.path');
  return (
    <header className="@container flex flex-col gap-1 border-b border-line px-3 py-2">
      <div className="flex items-start gap-x-2 gap-y-1 @max-lg:flex-wrap">
        <IconButton icon={ArrowLeft} label={t('back')} className="md:hidden" onClick={onBack} />
        <PathBar key={path} path={path} onGo={onGo} bookmark={bookmark} />
        <NodeActions actions={actions}>{watchButton}</NodeActions>
      </div>
      <div className="flex min-h-5 flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2">{children}</div>
    </header>
  );
}

function NodeNotes({ node, owner }: { readonly node: NodeResponse } & Pick<NodePaneProps, 'owner'>) {
  return (
    <>
      {node.certainty !== undefined && <PastNote node={node} />}
      {node.stat.ephemeralOwner !== '0x0' && owner(node)}
      <SequenceLimitNote used={nextSequence(node.stat)} className="border-b border-line" />
    </>
  );
}

interface ReadErrorProps extends NodePaneProps {
  readonly error: Error;
  readonly onRetry: () => void;
}

function ReadError({ cluster, path, error, onGo, onRetry }: ReadErrorProps) {
  if (isApiError(error, 'FORBIDDEN'))
    return <RestrictedState cluster={cluster.id} path={path} error={error} onGo={onGo} />;
  // Retrying an invalid path cannot help. The user corrects it in the path bar.
  const isPath = !isApiError(error, 'BAD_PATH');
  return <ErrorState error={error} subject={path} onRetry={isPath ? onRetry : undefined} />;
}

/** Mounted while there are unsaved edits. */
function ReadersBaseline({ cluster, path }: { readonly cluster: string; readonly path: string }) {
  useReadersBaseline(cluster, path);
  return null;
}

interface NodeTabsProps extends NodePaneProps {
  readonly node: NodeResponse;
  readonly readOnly: string | null;
  readonly canCreate: boolean;
  /** The user asked to edit. The editor takes the focus and calls `onEditing`. */
  readonly editing: boolean;
  readonly onEditing: () => void;
  readonly onLoadFull: () => void;
  readonly onReveal: (() => void) | null;
  readonly loadingFull: boolean;
}

/** Opens the children tab for a znode that has children but no data. */
function tabWithContent({ stat }: NodeResponse): NodeTab {
  return stat.dataLength === 0 && stat.numChildren > 0 ? 'children' : 'value';
}

function NodeTabs(props: NodeTabsProps) {
  const { cluster, node, readOnly } = props;
  // The tab is chosen once per znode, so that a new first child does not replace the open editor.
  const [opened, setOpened] = useState({ path: node.path, tab: tabWithContent(node) });
  if (opened.path !== node.path) setOpened({ path: node.path, tab: tabWithContent(node) });
  const tab = props.tab ?? opened.tab;
  const t = useTranslations('node.tabs');
  const value = useValueDraft(cluster.id, node);
  // The path for which a review was requested. It stays set until the lazily loaded SaveFlow handles it.
  const [reviewAt, setReviewAt] = useState<string | null>(null);
  props.guard.useDirty('value', node.path, value.dirty);
  const review = (): void => setReviewAt(node.path);
  return (
    <>
      {value.dirty && <ChangedBanner value={value} node={node} onCompare={review} />}
      <Tabs<NodeTab>
        label={t('label')}
        value={tab}
        onChange={props.onTab}
        className="min-h-0 grow"
        panelClassName="overflow-hidden"
        items={[
          {
            value: 'value',
            label: t('value'),
            content: (
              <ValueTab
                node={node}
                value={value}
                readOnly={readOnly}
                editing={props.editing}
                onEditing={props.onEditing}
                onLoadFull={props.onLoadFull}
                onReveal={props.onReveal}
                loadingFull={props.loadingFull}
                onSave={review}
              />
            ),
          },
          { value: 'stat', label: t('stat'), content: <StatTab cluster={cluster.id} stat={node.stat} /> },
          { value: 'acl', label: t('acl'), content: props.acl(node) },
          {
            value: 'children',
            label: (
              <>
                {t('children')}
                <span className="text-xs font-normal text-ink-3">
                  <Num value={node.stat.numChildren} />
                </span>
              </>
            ),
            content: (
              <ChildrenTab
                cluster={cluster.id}
                path={node.path}
                stat={node.stat}
                filter={props.filter}
                onFilter={props.onFilter}
                onOpen={props.onGo}
                onCreate={props.canCreate ? () => props.onCreate(node.path) : null}
              />
            ),
          },
          { value: 'history', label: t('history'), content: props.history(node.path) },
        ]}
      />
      {value.draft !== null && readOnly === null && (
        <SaveFlow
          key={node.path}
          cluster={cluster}
          node={node}
          draft={value.draft}
          value={value}
          asked={reviewAt === node.path}
          onHandled={() => setReviewAt(null)}
        />
      )}
      {value.dirty && <ReadersBaseline key={`readers ${node.path}`} cluster={cluster.id} path={node.path} />}
      {value.dirty && <UnsavedBar value={value} disabled={readOnly !== null} onReview={review} />}
    </>
  );
}
