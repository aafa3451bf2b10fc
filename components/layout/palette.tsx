'use client';

import { useQuery } from '@tanstack/react-query';
import { ArrowRightLeft, FolderTree, History, Search, Server, Star, Users } from 'lucide-react';
import { useRouter } from 'next/navigation';
import {
  useDeferredValue,
  useEffect,
  useId,
  useRef,
  useState,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { useRegisteredActions } from '@/components/ui/actions';
import { cx } from '@/components/ui/cx';
import { Dialog } from '@/components/ui/dialog';
import { Input } from '@/components/ui/input';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { takeBufferedKeys } from '@/components/ui/key-buffer';
import { shortcutOf } from '@/components/ui/shortcuts';
import { KeyHint } from '@/components/ui/values';
import { useSessionNames } from '@/lib/queries/client-details';
import { useSeesClients } from '@/lib/queries/client-names';
import { useCluster, useSuggestedClusters } from '@/lib/queries/clusters';
import { completionQuery } from '@/lib/queries/completion';
import { pagePaths } from '@/lib/queries/paths';
import { useSavedPaths } from '@/lib/queries/saved-paths';
import { usePermissions } from '@/lib/queries/permissions';
import { needsLiveCluster } from './live-pages';
import { useAddressFinder } from './page-memory';
import { completionOf, paletteLabelOf, paletteEntries, type PaletteEntry } from './palette-entries';
import { destinations, targetNamed } from './palette-destinations';
import type { SheetProps } from './shortcut-sheet';
import { useGlobalActions } from './use-global-actions';

export interface PaletteProps extends SheetProps {
  readonly cluster: string;
  readonly onSheet: () => void;
  /** The element that had the focus when the palette opened. */
  readonly returnTo: RefObject<HTMLElement | null>;
}

/** The command palette: navigates and runs the current page's actions from the keyboard. */
export function Palette({ cluster, open, onOpenChange, onSheet, returnTo }: PaletteProps) {
  const t = useTranslations('frame.palette');
  const router = useRouter();
  const findAddress = useAddressFinder();
  const input = useRef<HTMLInputElement>(null);
  const chosen = useRef<PaletteEntry | null>(null);
  useEffect(() => {
    if (open) chosen.current = null;
  }, [open]);
  // After a navigation, focus the page's content. An action may open a dialog or move the focus itself, so restore the
  // previous focus before running it.
  const onClosed = (): void => {
    const entry = chosen.current;
    if (entry === null) return;
    if (entry.kind !== 'action') return document.getElementById('content')?.focus();
    returnTo.current?.focus();
    entry.action.run();
  };
  return (
    <Dialog
      losesInput={false}
      open={open}
      onOpenChange={onOpenChange}
      title={t('title')}
      description={t('help')}
      initialFocus={input}
      finalFocus={() => (chosen.current === null ? null : false)}
      onClosed={onClosed}
    >
      <PaletteBox
        cluster={cluster}
        input={input}
        onSheet={onSheet}
        onChoose={(entry) => {
          if (entry.kind === 'action' && entry.action.disabled === true) return;
          chosen.current = entry;
          onOpenChange(false);
          if (entry.kind === 'action') return;
          const target = entry.kind === 'page' ? targetNamed(entry.page) : null;
          router.push(target === null ? hrefOf(cluster, entry) : findAddress(cluster, target));
        }}
      />
    </Dialog>
  );
}

interface PaletteBoxProps {
  readonly cluster: string;
  readonly input: RefObject<HTMLInputElement | null>;
  readonly onSheet: () => void;
  readonly onChoose: (entry: PaletteEntry) => void;
}

/** A combobox for paths (completed from the cluster while typing), actions, pages, sessions, members and clusters. */
function PaletteBox({ cluster, input, onSheet, onChoose }: PaletteBoxProps) {
  const t = useTranslations('frame.palette');
  const id = useId();
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  const entries = useEntries(cluster, text, onSheet);
  const current = Math.min(chosen, entries.length - 1);
  const choose = (index: number): void => {
    setChosen(index);
    document.getElementById(`${id}-${index}`)?.scrollIntoView({ block: 'nearest' });
  };
  const onKey = (event: KeyboardEvent) => {
    const entry = entries[current];
    const shortcut = shortcutOf(event, 'palette');
    if (shortcut === 'paletteNext') choose((current + 1) % entries.length);
    else if (shortcut === 'palettePrevious') choose((current - 1 + entries.length) % entries.length);
    else if (shortcut === 'paletteChoose' && entry !== undefined) onChoose(entry);
    else if (shortcut === 'paletteComplete' && entry?.kind === 'path' && entry.path !== text)
      setText(entry.path);
    else return;
    event.preventDefault();
  };
  return (
    <>
      <Input
        ref={input}
        mono={text.startsWith('/')}
        data-palette
        role="combobox"
        aria-expanded
        aria-controls={`${id}-list`}
        aria-activedescendant={entries.length > 0 ? `${id}-${current}` : undefined}
        aria-label={t('what')}
        placeholder={t('placeholder')}
        value={text}
        onKeyDown={onKey}
        onFocus={() => {
          const typed = takeBufferedKeys();
          if (typed !== '') setText((before) => before + typed);
        }}
        onChange={(event) => {
          setText(event.target.value);
          setChosen(0);
        }}
      />
      <p role="status" className="sr-only">
        {t('results', { count: entries.length })}
      </p>
      <ul
        id={`${id}-list`}
        role="listbox"
        aria-label={t('title')}
        className="mt-2 flex max-h-[50vh] min-h-40 flex-col overflow-y-auto"
      >
        {entries.map((entry, index) => (
          <EntryRow
            key={keyOf(cluster, entry)}
            id={`${id}-${index}`}
            entry={entry}
            current={index === current}
            onHover={() => setChosen(index)}
            onChoose={() => onChoose(entry)}
          />
        ))}
      </ul>
    </>
  );
}

function useEntries(cluster: string, text: string, onSheet: () => void): PaletteEntry[] {
  const t = useTranslations('frame');
  const may = usePermissions(cluster);
  const view = useCluster(cluster);
  const { person, needsLogin } = useVisitor();
  const hasPassword = person?.way === 'password';
  const completion = completionOf(useDeferredValue(text));
  const known = useQuery(completionQuery(cluster, completion)).data ?? [];
  const clusters = useSuggestedClusters(text.trimStart().startsWith('/') ? '' : text.trim());
  const isName = text.trim().length > 1 && !text.trimStart().startsWith('/');
  const named = useSessionNames(cluster, useSeesClients(cluster) && isName).data?.sessions ?? {};
  const sources = {
    clients: Object.entries(named).flatMap(([id, [first]]) =>
      first === undefined || first.source === 'console' ? [] : [{ id, title: first.name }],
    ),
    pages: destinations
      .filter(({ name, login = needsLogin }) => login === needsLogin && !needsLiveCluster(name, view))
      .filter(({ name, permission = 'read' }) => may.has(permission) && (name !== 'password' || hasPassword))
      .map(({ name }) => ({
        page: name,
        title: t(`pages.${name}`),
        keywords: t(`keywords.${name}`).split(', '),
      })),
    offers: useRegisteredActions(),
    kept: useSavedPaths(cluster).places,
    everywhere: useGlobalActions(onSheet),
    members: needsLiveCluster('members', view) ? [] : (view?.members ?? []),
    shortNames: view?.shortNames,
    clusters: clusters
      .filter(({ id: other }) => other !== cluster)
      .map(({ id: other, label }) => ({ id: other, title: label })),
  };
  return paletteEntries(text, sources, known);
}

interface EntryRowProps {
  readonly id: string;
  readonly entry: PaletteEntry;
  readonly current: boolean;
  readonly onHover: () => void;
  readonly onChoose: () => void;
}

function EntryRow({ id, entry, current, onHover, onChoose }: EntryRowProps) {
  const t = useTranslations('frame.palette');
  const readable = useReadablePath();
  const action = entry.kind === 'action' ? entry.action : null;
  const isName =
    ['action', 'page', 'cluster', 'client'].includes(entry.kind) ||
    (entry.kind === 'bookmark' && entry.name !== '');
  const disabled = action?.disabled === true;
  return (
    <li
      id={id}
      role="option"
      aria-selected={current}
      aria-disabled={disabled || undefined}
      onPointerMove={onHover}
      onClick={onChoose}
      className={cx(
        'flex h-8 shrink-0 cursor-pointer items-center gap-2 rounded-base px-2',
        current && 'bg-selected',
        disabled && '!cursor-not-allowed',
      )}
    >
      <span className="flex w-4 shrink-0 justify-center text-ink-3">
        <EntryIcon entry={entry} />
      </span>
      <span
        className={cx(
          'shrink-0 truncate',
          !isName && '!shrink font-mono text-xs',
          disabled ? 'text-ink-3' : action?.danger === true && 'text-danger-text',
        )}
      >
        {!isName && 'path' in entry ? <ReadablePath path={entry.path} truncate /> : paletteLabelOf(entry)}
      </span>
      <span className="ml-auto flex min-w-0 items-center gap-2 text-xs text-ink-3">
        <span className="truncate">
          {entry.kind === 'action'
            ? (entry.action.hint ?? readable(entry.subject))
            : entry.kind === 'bookmark' && entry.name !== ''
              ? readable(entry.path)
              : entry.kind !== 'path' && t(entry.kind)}
        </span>
        {current && !disabled && <KeyHint keys={['↵']} />}
      </span>
    </li>
  );
}

function EntryIcon({ entry }: { readonly entry: PaletteEntry }) {
  if (entry.kind === 'bookmark') return <Star aria-hidden size={14} />;
  if (entry.kind === 'find' || entry.kind === 'search') return <Search aria-hidden size={14} />;
  if (entry.kind === 'recent') return <History aria-hidden size={14} />;
  if (entry.kind === 'action') return <entry.action.icon aria-hidden size={14} />;
  if (entry.kind === 'path') return <FolderTree aria-hidden size={14} />;
  if (entry.kind === 'session' || entry.kind === 'client') return <Users aria-hidden size={14} />;
  if (entry.kind === 'cluster') return <ArrowRightLeft aria-hidden size={14} />;
  if (entry.kind !== 'page') return <Server aria-hidden size={14} />;
  const Icon = destinations.find(({ name }) => name === entry.page)!.icon;
  return <Icon aria-hidden size={14} />;
}

function keyOf(cluster: string, entry: PaletteEntry): string {
  if (entry.kind === 'page') return entry.page;
  return entry.kind === 'action' ? `${entry.action.id} ${entry.subject}` : hrefOf(cluster, entry);
}

function hrefOf(cluster: string, entry: Exclude<PaletteEntry, { readonly kind: 'action' }>): string {
  switch (entry.kind) {
    case 'path':
    case 'bookmark':
    case 'recent':
      return pagePaths.tree(cluster, entry.path);
    case 'find':
      return pagePaths.find(cluster, entry.text);
    case 'search':
      return pagePaths.search(cluster, undefined, entry.text);
    case 'session':
      return pagePaths.sessions(cluster, { id: entry.id });
    case 'client':
      return pagePaths.client(cluster, { session: entry.id });
    case 'member':
      return pagePaths.member(cluster, entry.member);
    case 'memberCommands':
      return pagePaths.commands(cluster, { member: entry.member });
    case 'memberMetrics':
      return pagePaths.metrics(cluster, { member: entry.member });
    case 'cluster':
      return pagePaths.overview(entry.id);
    case 'page':
      return destinations.find(({ name }) => name === entry.page)!.href(cluster);
  }
}
