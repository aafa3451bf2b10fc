import { pagePaths } from '@/lib/queries/paths';
import { pages, type PageName } from './pages';

/** A page as it was left. `query` has only the parameters that are remembered. */
export interface PageState {
  readonly page: PageName;
  readonly query: string;
}

/** Where a link of the frame leads. */
export interface PageTarget {
  readonly page: PageName;
  /** One of the tabs that share the address of Sessions. */
  readonly view?: (typeof sessionViews)[number];
  /** The link is an entry of the rail, which returns to the tab that was shown last. */
  readonly isEntry?: boolean;
}

export const sessionViews = ['hosts', 'watches', 'labels'] as const;

/**
 * The parameters that each page remembers. All others are dropped: those of dialogs, plans and runs, points in time, and
 * texts that may be part of a value. So a new parameter cannot leak a secret. The state is in the URL, so that pages need
 * no code to remember it.
 */
const keptParams: Partial<Record<PageName, readonly string[]>> = {
  tree: ['path', 'tab', 'open', 'q', 'children', 'sort', 'names'],
  watches: ['selected', 'q'],
  changes: ['path', 'below', 'q', 'by', 'kinds', 'session', 'client', 'from', 'hide', 'ephemerals'],
  jobs: [],
  usage: ['path', 'by', 'sort', 'idle', 'range'],
  compare: ['left', 'right', 'ignore', 'all'],
  metrics: ['view', 'kinds', 'range', 'latency', 'members'],
  alerts: ['tab'],
  checks: [],
  systems: ['system', 'root', 'view', 'q'],
  members: ['all', 'sort'],
  sessions: ['view', 'q', 'sort', 'by', 'watched'],
  locks: ['path', 'q'],
  commands: ['member', 'word', 'view', 'filter', 'sort'],
  audit: ['q', 'who', 'act', 'result', 'cluster', 'path', 'since'],
};

/** Proxies reject longer addresses. */
const queryLengthMax = 6_000;
/** A comparison's side that is the tree of today, or the newest backup. */
const currentSide = /^(tree:[^:@]+:|backup:[^:]+:[^:]+::)/;

/** Returns what is remembered of an address, or null if the page remembers nothing. */
export function stateOf(page: PageName, search: string): PageState | null {
  if (!Object.hasOwn(keptParams, page)) return null;
  const given = new URLSearchParams(search);
  const isKept = ([name, value]: readonly [string, string]): boolean => {
    if (value === '' || keptParams[page]?.includes(name) !== true) return false;
    // The start of a range means something else without its end.
    if (name === 'from') return !given.has('to');
    return (name !== 'left' && name !== 'right') || currentSide.test(value);
  };
  const kept = new URLSearchParams([...given].filter(isKept));
  // A comparison reads both trees, so returning fills in its form and does not start it.
  if (kept.has('left') && kept.has('right')) kept.set('form', 'true');
  const query = kept.toString();
  return { page, query: query.length > queryLengthMax ? '' : query };
}

/** Reads stored states. Anything that is not a valid state is skipped. */
export function parseStates(text: string | null): readonly PageState[] {
  try {
    return (JSON.parse(text ?? '[]') as readonly PageState[]).flatMap(
      ({ page, query }) => stateOf(page, String(query)) ?? [],
    );
  } catch {
    return [];
  }
}

export function targetOf({ page, query }: PageState): PageTarget {
  const view = page === 'sessions' ? new URLSearchParams(query).get('view') : null;
  return { page, view: sessionViews.find((one) => one === view) };
}

const entryOf = (page: PageName) => pages.find(({ name }) => name === page)!;

function isStateOf({ page, view, isEntry }: PageTarget, state: PageState): boolean {
  if (isEntry === true) return page === (entryOf(state.page).within ?? state.page);
  return page === state.page && view === targetOf(state).view;
}

/** Puts the state first, in place of the earlier one of its tab. */
export function withState(states: readonly PageState[], state: PageState): readonly PageState[] {
  const tab = targetOf(state);
  return [state, ...states.filter((other) => !isStateOf(tab, other))];
}

export function startAddress(cluster: string, { page, view }: PageTarget): string {
  return view === undefined ? entryOf(page).href(cluster) : pagePaths.sessions(cluster, { view });
}

/** Returns the address of the target as it was left. If the target is `shown` already, it returns to its start. */
export function returnAddress(
  cluster: string,
  target: PageTarget,
  states: readonly PageState[],
  shown: PageState | null,
): string {
  const start = startAddress(cluster, target);
  if (shown !== null && isStateOf(target, shown))
    // The tree keeps its folders open when its address changes, unless the address has an empty list of them.
    return shown.page === 'tree' && shown.query !== '' ? `${start}?open=` : start;
  const state = states.find((one) => isStateOf(target, one));
  if (state === undefined) return start;
  return entryOf(state.page).href(cluster) + (state.query === '' ? '' : `?${state.query}`);
}
