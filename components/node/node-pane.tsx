'use client';

import { ArrowLeft } from 'lucide-react';
import { memo, useContext, useEffect, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useAclRefusal } from '@/components/editing/use-acl-refusal';
import { IconButton } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { usePageReading } from '@/components/ui/page-reading';
import { useReadablePath } from '@/components/ui/readable-path';
import { SequenceLimitNote } from '@/components/ui/sequence-limit-note';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import type { NodeResponse } from '@/lib/api/znodes';
import { serviceOfProviders } from '@/lib/api/applications/dubbo-keys';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { isMoving, OwnMovesContext } from '@/lib/queries/own-moves';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useRefreshNode } from '@/lib/queries/refresh-node';
import { isAncestorOnlyError } from '@/lib/queries/znodes';
import { NodeActions } from './node-actions';
import type { TabsState } from './node-tabs';
import { PathBar } from './path-bar';
import { useBookmark, type BookmarkState } from './use-bookmark';
import { usePaneActions } from './use-pane-actions';
import { useRefusal } from './use-refusal';
import { useShownNode, type ShownNode } from './use-shown-node';
import { ValueSkeleton } from './value/value-skeleton';

// The tabs are loaded while the znode is read, and everything else on first use.
const NodeTabs = lazyComponent(() => import('./node-tabs').then((module) => module.NodeTabs), ValueSkeleton);
const RestrictedState = lazyComponent(
  () => import('./restricted-state').then((module) => module.RestrictedState),
  ValueSkeleton,
);
const GoneState = lazyComponent(() => import('./gone-state').then((module) => module.GoneState));
const MissingProviders = lazyComponent(() =>
  import('./service/missing-providers').then((module) => module.MissingProviders),
);
const NodeSummary = lazyComponent(() => import('./node-status').then((module) => module.NodeSummary));
const NodeNotices = lazyComponent(() => import('./node-status').then((module) => module.NodeNotices));
const ReadOptions = lazyComponent(() => import('./read-options').then((module) => module.ReadOptions));
const PastNote = lazyComponent(() => import('./past-note').then((module) => module.PastNote));
const NoAccess = lazyComponent(() =>
  import('@/components/editing/no-access').then((module) => module.NoAccess),
);
const FormDrafts = lazyComponent(() => import('./form-drafts').then((module) => module.FormDrafts));
const StrandedDrafts = lazyComponent(() =>
  import('./stranded-drafts').then((module) => module.StrandedDrafts),
);

const preloadTabs = (): void => [NodeTabs, NodeSummary, NodeNotices].forEach((part) => part.preload());
// A link to a znode loads them while the page starts. Otherwise they would delay the tree.
if (typeof location !== 'undefined' && new URLSearchParams(location.search).has('path')) preloadTabs();

export interface NodePaneProps extends TabsState {
  readonly path: string;
  /** The user reached this znode by moving through the tree with the keyboard, and may only be passing it. */
  readonly isPassing?: boolean;
  readonly watchButton: ReactNode;
  readonly onQuota: () => void;
  /** Phones show the tree and the znode as separate views, with a back button. */
  readonly onBack: () => void;
  readonly owner: (node: NodeResponse) => ReactNode;
}

export function NodePane(props: NodePaneProps) {
  const readable = useReadablePath();
  const { cluster, path } = props;
  useEffect(preloadTabs, []);
  const shown = useShownNode(cluster.id, path);
  const { query, node, readError, gone, sync, setSync } = shown;
  const refreshNode = useRefreshNode(cluster.id);
  const refresh = (): void => refreshNode(path);
  const refusal = useRefusal(cluster);
  const [editingAt, setEditingAt] = useState<string | null>(null);
  const present = gone ? undefined : node;
  const bookmark = useBookmark(cluster.id, path, present !== undefined, props.isPassing === true);
  const aclRefusal = useAclRefusal(cluster.id, present, 'WRITE');
  const valueRefusal = refusal('edit', 'at', path) ?? aclRefusal;
  usePaneActions({
    path,
    exists: present !== undefined,
    readOnly: valueRefusal,
    bookmark,
    sync,
    onSync: setSync,
    onRefresh: refresh,
    onEdit: () => {
      props.onTab('value');
      setEditingAt(path);
    },
  });
  const isPast = usePointInTime() !== null;
  const details = <ReadOptions provenance={present?.provenance} sync={sync} onSync={setSync} />;
  usePageReading(isPast ? null : { busy: query.isFetching, onRefresh: refresh, details });
  const hasStatus = !isPast && (gone || node !== undefined);
  const summary = hasStatus && <NodeSummary cluster={cluster} path={path} node={present} />;
  const notices = <Notices {...props} shown={shown} bookmark={bookmark} hasStatus={hasStatus} />;
  return (
    <section aria-label={readable(path)} className="flex h-full min-h-0 flex-col bg-surface">
      <PaneHeader
        {...props}
        mayHaveChildren={present !== undefined || isAncestorOnlyError(readError)}
        isEphemeral={node !== undefined && node.stat.ephemeralOwner !== '0x0'}
        bookmark={bookmark}
      />
      {node === undefined && summary && <div className="h-6 px-3">{summary}</div>}
      {node === undefined && notices}
      {node !== undefined ? (
        <NodeTabs
          {...props}
          node={node}
          summary={summary}
          notices={notices}
          valueRefusal={valueRefusal}
          readOnly={refusal('edit', 'at', path)}
          canCreate={refusal('edit', 'child', path) === null}
          editing={editingAt === path}
          onEdit={() => setEditingAt(path)}
          onEditing={() => setEditingAt(null)}
          target={shown.target}
          onLoadFull={shown.loadFull}
          onReveal={refusal('reveal', 'at', path) === null ? shown.reveal : null}
          loadingFull={query.isFetching}
        />
      ) : readError !== null && !gone ? (
        <ReadError {...props} error={readError} onRetry={() => void query.refetch()} />
      ) : (
        !gone && <ValueSkeleton />
      )}
    </section>
  );
}

interface PaneHeaderProps extends NodePaneProps {
  /** A user who sees only this znode's name may still need to create the granted paths below it. */
  readonly mayHaveChildren: boolean;
  readonly isEphemeral: boolean;
  readonly bookmark: BookmarkState;
}

const PaneHeader = memo(function PaneHeader(props: PaneHeaderProps) {
  const { path, bookmark, watchButton, onBack, onGo } = props;
  const refused = useRefusal(props.cluster)('edit', 'child', path);
  const t = useTranslations('node.path');
  return (
    <header className="@container px-3 pt-2">
      <div className="grid grid-cols-[auto_minmax(0,1fr)_auto] grid-rows-[28px_28px]">
        <IconButton
          icon={ArrowLeft}
          label={t('back')}
          className="z-1 col-start-1 row-start-1 mr-2 md:hidden"
          onClick={onBack}
        />
        <PathBar key={path} cluster={props.cluster.id} path={path} onGo={onGo} bookmark={bookmark} />
        <NodeActions
          path={path}
          refused={refused}
          canCreate={refused === null && props.mayHaveChildren}
          onCreate={props.isEphemeral ? null : () => props.onCreate(path)}
        >
          {watchButton}
        </NodeActions>
      </div>
    </header>
  );
});

interface NoticesProps extends NodePaneProps {
  readonly shown: ShownNode;
  readonly bookmark: BookmarkState;
  readonly hasStatus: boolean;
}

function Notices(props: NoticesProps) {
  const { cluster, path, shown, hasStatus } = props;
  const { query, node, readError, gone } = shown;
  const moves = useContext(OwnMovesContext);
  const present = gone ? undefined : node;
  return (
    <>
      {hasStatus && <NodeNotices cluster={cluster} path={path} node={present} />}
      {present?.certainty !== undefined && <PastNote node={present} />}
      {present && present.stat.ephemeralOwner !== '0x0' && props.owner(present)}
      {present && <SequenceLimitNote used={nextSequence(present.stat)} className="border-b border-line" />}
      {shown.hasDrafts && <DraftNotices {...props} />}
      {gone && !isMoving(moves, path) && <Gone key={path} {...props} />}
      {!gone && readError !== null && node !== undefined && (
        <ErrorNote error={readError} subject={path} onRetry={() => void query.refetch()} className="m-2" />
      )}
    </>
  );
}

function Gone(props: NoticesProps) {
  const { cluster, path, shown, bookmark, onCreate, onGo } = props;
  const seen = shown.node !== undefined;
  const refusal = useRefusal(cluster);
  const state = <GoneState cluster={cluster.id} {...{ path, seen, bookmark, refusal, onCreate, onGo }} />;
  if (seen || serviceOfProviders(path) === null) return state;
  return (
    <MissingProviders {...props} onOpen={onGo}>
      {state}
    </MissingProviders>
  );
}

function DraftNotices({ cluster, path, shown, onCreate, onQuota }: NoticesProps) {
  if (shown.node === undefined)
    return shown.readError !== null && <StrandedDrafts cluster={cluster.id} path={path} />;
  return (
    <FormDrafts
      cluster={cluster.id}
      path={path}
      onOpen={(part) => (part === 'child' ? onCreate(path) : onQuota())}
    />
  );
}

interface ReadErrorProps extends NodePaneProps {
  readonly error: Error;
  readonly onRetry: () => void;
}

function ReadError({ cluster, path, error, onGo, onRetry }: ReadErrorProps) {
  if (isApiError(error, 'FORBIDDEN'))
    return <RestrictedState cluster={cluster.id} path={path} error={error} onGo={onGo} />;
  if (isApiError(error, 'NO_AUTH')) return <NoAccess cluster={cluster} />;
  // Retrying an invalid path cannot help. The user corrects it in the path bar.
  const isPath = !isApiError(error, 'BAD_PATH');
  return <ErrorState error={error} subject={path} onRetry={isPath ? onRetry : undefined} />;
}
