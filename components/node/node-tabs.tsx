'use client';

import { useMemo, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useClusterDrafts, useDraft } from '@/components/editing/use-draft';
import type { SaveTarget } from '@/components/editing/use-save';
import { holdEnter } from '@/components/review/hold-enter';
import { lazyComponent } from '@/components/ui/lazy';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Tabs } from '@/components/ui/tabs';
import { Num } from '@/components/ui/values';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { urlOfName } from '@/lib/base/url-names';
import { nodeName, parentPath } from '@/lib/protocol/path';
import type { DraftKey } from '@/lib/queries/draft-store';
import { drafts as draftStore } from '@/lib/queries/drafts';
import { useRowStats } from '@/lib/queries/live';
import { firstTab } from './first-tab';
import { nodeTabs, type NodeTab } from './tab-names';
import type { CaretPosition } from './value/reader/caret-position';
import { saveHold } from './value/save-hold';
import { useValueDraft } from './value/use-value-draft';
import { isValueRecord } from './value/value-record';
import { ValueTab } from './value/value-tab';

// Everything that the value tab does not need is loaded on first use.
const StatTab = lazyComponent(() => import('./stat-tab').then((module) => module.StatTab));
const ChildrenTab = lazyComponent(() =>
  import('./children/children-tab').then((module) => module.ChildrenTab),
);
const UrlTable = lazyComponent(() => import('./url-table').then((module) => module.UrlTable));
const saveFlow = onDemand(() => import('./save/save-flow'));

/** The props that the page provides for the tabs of a znode. */
export interface TabsState {
  readonly cluster: ClusterInfo;
  /** Null selects the tab that has a draft or content. */
  readonly tab: NodeTab | null;
  readonly onTab: (tab: NodeTab | null) => void;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly onGo: (path: string) => void;
  readonly onCreate: (parent: string, name?: string) => void;
  readonly acl: (node: NodeResponse, target: SaveTarget) => ReactNode;
  readonly history: (path: string) => ReactNode;
}

interface NodeTabsProps extends TabsState {
  readonly node: NodeResponse;
  readonly target: SaveTarget;
  readonly readOnly: string | null;
  /**
   * Like `readOnly`, but also set if the znode's ACL denies the write.
   * `readOnly` ignores the ACL, because children have their own.
   */
  readonly valueRefusal: string | null;
  readonly summary: ReactNode;
  readonly notices: ReactNode;
  readonly canCreate: boolean;
  /** The user asked to edit. The editor takes the focus and calls `onEditing`. */
  readonly editing: boolean;
  readonly onEditing: () => void;
  readonly onEdit: () => void;
  readonly onLoadFull: () => void;
  readonly onReveal: (() => void) | null;
  readonly loadingFull: boolean;
}

export function NodeTabs(props: NodeTabsProps) {
  const { cluster, node, target } = props;
  const { path } = node;
  const t = useTranslations('node.tabs');
  const keys = useClusterDrafts(cluster.id);
  const drafts = keys.flatMap((key) => (key.path === path ? [key.part] : []));
  const below = keys.filter(
    (key) => key.part === 'value' && key.path !== '/' && parentPath(key.path) === path,
  );
  // The tab is chosen once per znode, so that a new first child does not replace the open editor.
  const [opened, setOpened] = useState({ path, tab: firstTab(node, drafts) });
  if (opened.path !== path) setOpened({ path, tab: firstTab(node, drafts) });
  const tab = props.tab ?? opened.tab;
  const hasDraft = (name: NodeTab): boolean =>
    name === 'children' ? below.length > 0 : drafts.some((part) => part === name);
  const labels = useLabels(node.stat.numChildren, nodeTabs.filter(hasDraft).join());
  const kept = useDraft(cluster.id, path, 'value', isValueRecord);
  const value = useValueDraft(node, kept, props.onReveal !== null);
  const flow = useOnDemand(saveFlow, value.dirty);
  const isMasked = value.draft === null && node.dataOmitted === 'masked';
  const [reviewAt, setReviewAt] = useState<string | null>(null);
  if (reviewAt !== null && (reviewAt !== path || !value.dirty || isMasked)) setReviewAt(null);
  const [caret, setCaret] = useState<CaretPosition | null>(null);
  const review = (): void => {
    const showHold = saveHold.get();
    if (showHold !== null) return showHold();
    // Retries if loading failed.
    saveFlow.request();
    if (value.dirty || draftStore.read(kept.key) !== null) holdEnter();
    setReviewAt(path);
  };
  const onEditing = (): void => {
    setCaret(null);
    props.onEditing();
  };
  const contents: Record<NodeTab, ReactNode> = {
    value: (
      <BelowUrl node={node}>
        <ValueTab
          {...props}
          value={value}
          readOnly={props.valueRefusal}
          editing={caret ?? props.editing}
          onEditing={onEditing}
          onSave={review}
        />
      </BelowUrl>
    ),
    stat: <StatTab cluster={cluster.id} stat={node.stat} />,
    acl: props.acl(node, target),
    children: <Children {...props} drafts={below} />,
    history: props.history(path),
  };
  return (
    <>
      <Tabs<NodeTab>
        label={t('label')}
        value={tab}
        onChange={props.onTab}
        aside={props.summary}
        notices={props.notices}
        className="min-h-0 grow"
        panelClassName="overflow-hidden"
        items={nodeTabs.map((name, index) => ({
          value: name,
          label: labels[index],
          content: contents[name],
        }))}
      />
      {value.dirty && flow !== null && (
        <flow.SaveFlow
          key={path}
          {...props}
          kept={kept}
          value={value}
          hasBar={tab === 'value' || !hasDraft(tab)}
          isReviewing={reviewAt === path}
          onReview={review}
          onClose={() => setReviewAt(null)}
          onGoTo={(position) => {
            setReviewAt(null);
            if (tab !== 'value') props.onTab('value');
            setCaret(position);
          }}
        />
      )}
    </>
  );
}

/** Up to this size, a value fits below the parameters. Dubbo stores only a host there. */
const shortValueBytes = 128;

/** Puts the parameters of a name that is a URL above the value, because they are such a znode's real content. */
function BelowUrl({ node, children }: { readonly node: NodeResponse; readonly children: ReactNode }) {
  const url = urlOfName(nodeName(node.path));
  if (url === null) return children;
  const isShort = node.stat.dataLength <= shortValueBytes;
  return (
    <div className="flex h-full flex-col">
      <UrlTable key={node.path} url={url} />
      <div className={`h-0 grow overflow-y-auto ${isShort ? 'min-h-31' : 'min-h-1/2'}`}>{children}</div>
    </div>
  );
}

function Children(props: NodeTabsProps & { readonly drafts: readonly DraftKey[] }) {
  const { path, stat } = props.node;
  const { rows } = useRowStats();
  const open = (child: string, isValue: boolean): void => {
    props.onGo(child);
    // A leaf opens on the Value tab by default. Selecting that tab explicitly would also open the next folder on it.
    const isLeaf = rows.get(child)?.stat?.numChildren === 0;
    if (isLeaf || isValue) props.onTab(isLeaf ? null : 'value');
  };
  const create = props.canCreate ? () => props.onCreate(path) : null;
  return <ChildrenTab key={path} {...props} path={path} stat={stat} onOpen={open} onCreate={create} />;
}

/** Returns the same labels until one changes. `drafted` lists the tabs that have a draft. */
function useLabels(count: number, drafted: string): readonly ReactNode[] {
  return useMemo(
    () =>
      nodeTabs.map((tab) => (
        <TabLabel key={tab} tab={tab} count={count} hasDraft={drafted.split(',').includes(tab)} />
      )),
    [count, drafted],
  );
}

interface TabLabelProps {
  readonly tab: NodeTab;
  /** The number of children. */
  readonly count: number;
  readonly hasDraft: boolean;
}

function TabLabel({ tab, count, hasDraft }: TabLabelProps) {
  const t = useTranslations('node.tabs');
  return (
    <>
      {t(tab)}
      {tab === 'children' && (
        <span className="min-w-[3ch] text-left text-xs font-normal text-ink-3">
          <Num value={count} />
        </span>
      )}
      {hasDraft && <span aria-hidden className="-mr-2 -ml-1 size-1.5 rounded-full bg-accent-text" />}
    </>
  );
}
