'use client';

import { ArrowLeft } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useEffect, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { useReadablePath } from '@/components/ui/readable-path';
import { SequenceLimitNote } from '@/components/ui/sequence-limit-note';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import type { NodeResponse } from '@/lib/api/znodes';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useRefreshNode } from '@/lib/queries/refresh-node';
import { isAncestorOnlyError } from '@/lib/queries/znodes';
import { NodeActions } from './node-actions';
import type { TabsState } from './node-tabs';
import { PathBar } from './path-bar';
import { ProvenanceLine } from './provenance-line';
import { useBookmark, type BookmarkState } from './use-bookmark';
import { usePaneActions } from './use-pane-actions';
import { useRefusal } from './use-refusal';
import { useShownNode, type ShownNode } from './use-shown-node';
import { ValueSkeleton } from './value/value-skeleton';

// The tabs are loaded while the znode is read, and everything else on first use.
const NodeTabs = dynamic(() => import('./node-tabs').then((module) => module.NodeTabs), {
  ssr: false,
  loading: () => <ValueSkeleton />,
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
const NoAccess = dynamic(() => import('@/components/editing/no-access').then((module) => module.NoAccess), {
  ssr: false,
});
const FormDrafts = dynamic(() => import('./form-drafts').then((module) => module.FormDrafts), { ssr: false });
const StrandedDrafts = dynamic(() => import('./stranded-drafts').then((module) => module.StrandedDrafts), {
  ssr: false,
});

export interface NodePaneProps extends TabsState {
  readonly path: string;
  readonly watchButton: ReactNode;
  readonly onQuota: () => void;
  /** Phones show the tree and the znode as separate views, with a back button. */
  readonly onBack: () => void;
  readonly owner: (node: NodeResponse) => ReactNode;
}

export function NodePane(props: NodePaneProps) {
  const readable = useReadablePath();
  const { cluster, path } = props;
  useEffect(() => void import('./node-tabs').catch(() => undefined), []);
  const shown = useShownNode(cluster.id, path);
  const { query, node, gone, sync, setSync } = shown;
  const refreshNode = useRefreshNode(cluster.id);
  const refresh = (): void => refreshNode(path);
  const refusal = useRefusal(cluster);
  const [editingAt, setEditingAt] = useState<string | null>(null);
  const present = gone ? undefined : node;
  const bookmark = useBookmark(cluster.id, path, present !== undefined);
  usePaneActions({
    path,
    exists: present !== undefined,
    readOnly: refusal('edit', 'at', path),
    bookmark,
    sync,
    onSync: setSync,
    onRefresh: refresh,
    onEdit: () => {
      props.onTab('value');
      setEditingAt(path);
    },
  });
  const hasStatus = usePointInTime() === null && (gone || node !== undefined);
  const status = { cluster, path, node: present };
  return (
    <section aria-label={readable(path)} className="flex h-full min-h-0 flex-col bg-surface">
      <PaneHeader
        {...props}
        mayHaveChildren={present !== undefined || isAncestorOnlyError(query.error)}
        bookmark={bookmark}
      >
        {hasStatus && <NodeSummary {...status} />}
      </PaneHeader>
      {hasStatus && <NodeNotices {...status} />}
      {present !== undefined && <NodeNotes node={present} owner={props.owner} />}
      {shown.hasDrafts && <DraftNotices {...props} shown={shown} />}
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
        <ErrorNote error={query.error} subject={path} onRetry={() => void query.refetch()} className="m-2" />
      )}
      {node !== undefined ? (
        <NodeTabs
          {...props}
          node={node}
          readOnly={refusal('edit', 'at', path)}
          canCreate={refusal('edit', 'child', path) === null}
          editing={editingAt === path}
          onEditing={() => setEditingAt(null)}
          target={shown.target}
          onLoadFull={shown.loadFull}
          onReveal={refusal('reveal', 'at', path) === null ? shown.reveal : null}
          loadingFull={query.isFetching}
        />
      ) : query.error !== null && !gone ? (
        <ReadError {...props} error={query.error} onRetry={() => void query.refetch()} />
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
  /** A user who sees only this znode's name may still need to create the granted paths below it. */
  readonly mayHaveChildren: boolean;
  readonly bookmark: BookmarkState;
  readonly children: ReactNode;
}

function PaneHeader(props: PaneHeaderProps) {
  const { path, bookmark, watchButton, onBack, onGo, children } = props;
  const refused = useRefusal(props.cluster)('edit', 'child', path);
  const t = useTranslations('node.path');
  return (
    <header className="@container flex flex-col gap-1 border-b border-line px-3 py-2">
      <div className="flex items-start gap-x-2 gap-y-1 @max-lg:flex-wrap">
        <IconButton icon={ArrowLeft} label={t('back')} className="md:hidden" onClick={onBack} />
        <PathBar key={path} path={path} onGo={onGo} bookmark={bookmark} />
        <NodeActions
          path={path}
          refused={refused}
          canCreate={refused === null && props.mayHaveChildren}
          onCreate={() => props.onCreate(path)}
        >
          {watchButton}
        </NodeActions>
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

function DraftNotices({
  cluster,
  path,
  shown,
  onCreate,
  onQuota,
}: NodePaneProps & { readonly shown: ShownNode }) {
  if (shown.node === undefined)
    return shown.query.error !== null && <StrandedDrafts cluster={cluster.id} path={path} />;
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
