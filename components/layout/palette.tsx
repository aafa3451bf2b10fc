'use client';

import { useQuery } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import {
  useDeferredValue,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { useRegisteredActions } from '@/components/ui/actions';
import { Dialog } from '@/components/ui/dialog';
import { Input } from '@/components/ui/input';
import { takeBufferedKeys } from '@/components/ui/key-buffer';
import { shortcutOf } from '@/components/ui/shortcuts';
import { requestTreeFocus } from '@/components/ui/tree-focus';
import { exactFilter } from '@/lib/api/applications/registry-filter';
import { useSessionNames } from '@/lib/queries/client-details';
import { useSeesClients } from '@/lib/queries/client-names';
import { useCluster, useSuggestedClusters } from '@/lib/queries/clusters';
import { completionQuery } from '@/lib/queries/completion';
import { useKnownNames } from '@/lib/queries/known-names';
import { pagePaths } from '@/lib/queries/paths';
import { useSavedPaths } from '@/lib/queries/saved-paths';
import { usePermissions } from '@/lib/queries/permissions';
import { needsLiveCluster } from './live-pages';
import { useAddressFinder } from './page-memory';
import { completionOf, mayBeOutranked, paletteEntries, type PaletteEntry } from './palette-entries';
import { destinations, targetNamed } from './palette-destinations';
import { useHighlight } from './palette-highlight';
import { EntryRow } from './palette-row';
import { isKnownEntry, searchFor } from './palette-znodes';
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
  // After a navigation, focus the page's content, unless a part of it has the focus already. An action may open a dialog
  // or move the focus itself, so restore the previous focus before running it.
  const onClosed = (): void => {
    const entry = chosen.current;
    if (entry === null) return;
    if (entry.kind !== 'action')
      return document.querySelector<HTMLElement>('#content:not(:focus-within)')?.focus();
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
          const address = target === null ? hrefOf(cluster, entry) : findAddress(cluster, target);
          requestTreeFocus(address);
          router.push(address);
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
  const { entries, isLoading, note } = useEntries(cluster, text, onSheet);
  const keys = entries.map((entry) => keyOf(cluster, entry));
  const { current, setChosen, enter } = useHighlight({
    text,
    keys,
    isAwaiting: isLoading && mayBeOutranked(text, entries),
    onEnter: (index) => onChoose(entries[index]!),
  });
  const choose = (index: number): void => {
    setChosen(index);
    document.getElementById(`${id}-${index}`)?.scrollIntoView({ block: 'nearest' });
  };
  const onKey = (event: KeyboardEvent) => {
    const entry = entries[current];
    const shortcut = shortcutOf(event, 'palette');
    if (shortcut === 'paletteNext') choose((current + 1) % entries.length);
    else if (shortcut === 'palettePrevious') choose((current <= 0 ? entries.length : current) - 1);
    else if (shortcut === 'paletteChoose') enter();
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
        aria-activedescendant={current >= 0 ? `${id}-${current}` : undefined}
        aria-label={t('what')}
        placeholder={t('placeholder')}
        value={text}
        onKeyDown={onKey}
        onFocus={() => {
          const typed = takeBufferedKeys();
          if (typed !== '') setText((before) => before + typed);
        }}
        onChange={(event) => setText(event.target.value)}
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
            key={keys[index]}
            id={`${id}-${index}`}
            entry={entry}
            current={index === current}
            onHover={() => setChosen(index)}
            onChoose={() => onChoose(entry)}
          />
        ))}
      </ul>
      {note !== null && <p className="px-2 pt-2 text-xs text-ink-3">{t(note)}</p>}
    </>
  );
}

function useEntries(
  cluster: string,
  typed: string,
  onSheet: () => void,
): {
  readonly entries: PaletteEntry[];
  readonly isLoading: boolean;
  readonly note: 'known' | 'scanning' | null;
} {
  const t = useTranslations('frame');
  const may = usePermissions(cluster);
  const view = useCluster(cluster);
  const { person, needsLogin } = useVisitor();
  const hasPassword = person?.way === 'password';
  const names = useKnownNames(cluster);
  const { text, found } = useMemo(() => searchFor(names.known, typed), [names.known, typed]);
  const completion = completionOf(useDeferredValue(text));
  const known = useQuery(completionQuery(cluster, completion)).data ?? [];
  const suggested = useSuggestedClusters(text.trimStart().startsWith('/') ? '' : text.trim());
  const isName = text.trim().length > 1 && !text.trimStart().startsWith('/');
  const named = useSessionNames(cluster, useSeesClients(cluster) && isName);
  const sources = {
    found,
    clients: Object.entries(named.data?.sessions ?? {}).flatMap(([id, [first]]) =>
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
    clusters: suggested.clusters
      .filter(({ id: other }) => other !== cluster)
      .map(({ id: other, label }) => ({ id: other, title: label })),
  };
  const isLoading = names.isLoading || suggested.isLoading || named.isLoading;
  const entries = paletteEntries(text, sources, known);
  const isIncomplete = entries.some(isKnownEntry) || (isName && names.known.isCut);
  const note = isName && names.known.isScanning ? 'scanning' : isIncomplete ? 'known' : null;
  return { entries, isLoading, note };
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
    case 'znode':
    case 'providers':
      return pagePaths.tree(cluster, entry.path);
    case 'request':
      return pagePaths.providers(cluster, entry.path, entry.name, entry.request);
    case 'host':
    case 'application':
      return pagePaths.systems(cluster, {
        system: 'dubbo',
        root: entry.root,
        q: exactFilter(entry.kind, entry.name),
      });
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
