import { expect, test } from 'vitest';
import { NavigationGuard } from '@/components/layout/navigation-guard';

const ofRouter = { __NA: true };

/** Fakes the browser history and the router. The router follows every history write that lacks its own marker. */
function browser(first: string) {
  const heard: string[] = [];
  const entries = [first];
  const listen = (state: unknown, url: string) => {
    if ((state as { __NA?: boolean } | null)?.__NA !== true) heard.push(url);
  };
  const history = {
    state: { ...ofRouter },
    pushState(state: unknown, _title: string, url?: string | URL | null) {
      entries.push(String(url));
      listen(state, String(url));
    },
    replaceState(state: unknown, _title: string, url?: string | URL | null) {
      entries[entries.length - 1] = String(url);
      listen(state, String(url));
    },
  };
  const reported: string[] = [];
  const leaving = new NavigationGuard(
    history,
    () => entries.at(-1)!,
    (url) => url,
    () => reported.push(entries.at(-1)!),
  );
  return { entries, heard, reported, history, leaving };
}

test('the router does not hear of a page’s own changes, and the page hears of all', () => {
  const { heard, reported, history, leaving } = browser('/tree');
  leaving.patchHistory();
  history.pushState(null, '', '/tree?path=a');
  history.replaceState(null, '', '/tree?path=a&open=b');
  leaving.start('/tree');
  history.pushState(ofRouter, '', '/tree');
  expect(heard).toEqual([]);
  expect(reported).toEqual(['/tree?path=a', '/tree?path=a&open=b', '/tree']);
});

test('a URL replacement by the page being left is kept, and does not cancel the navigation', () => {
  const { entries, heard, history, leaving } = browser('/tree');
  leaving.start('/changes');
  history.replaceState(null, '', '/tree?open=b');
  history.pushState(ofRouter, '', '/changes');
  history.replaceState(null, '', '/changes?kind=set');
  expect(entries).toEqual(['/tree?open=b', '/changes?kind=set']);
  expect(heard).toEqual([]);
});

test('a late URL write for an earlier interaction does not cancel the navigation', () => {
  const { entries, heard, history, leaving } = browser('/tree?path=a');
  leaving.noteInteraction();
  leaving.start('/changes');
  history.pushState(null, '', '/tree?path=b');
  history.replaceState(null, '', '/tree?path=b&open=b');
  history.pushState(ofRouter, '', '/changes');
  expect(entries).toEqual(['/tree?path=a', '/tree?path=b&open=b', '/changes']);
  expect(heard).toEqual([]);
});

test('an interaction during navigation reaches the router once, which cancels the navigation', () => {
  const { heard, history, leaving } = browser('/tree?path=a');
  leaving.start('/changes');
  leaving.noteInteraction();
  history.pushState(null, '', '/tree?path=b');
  history.replaceState(null, '', '/tree?path=b&open=b');
  history.pushState(null, '', '/tree?path=c');
  expect(heard).toEqual(['/tree?path=b']);
});

/** Only a pending navigation lets the router hear of an interaction. */
function isPending({ heard, history, leaving }: ReturnType<typeof browser>): boolean {
  leaving.noteInteraction();
  history.pushState(null, '', '/probe');
  return heard.includes('/probe');
}

test.each([
  ['stays pending when the router writes the old page’s URL late', 'replaceState', '/tree?path=b', true],
  ['ends when the router writes its URL', 'pushState', '/tree?path=c', false],
] as const)('a navigation %s', (_name, write, url, expected) => {
  const tab = browser('/tree?path=b');
  tab.leaving.start('/tree?path=c');
  tab.history[write](ofRouter, '', url);
  expect(isPending(tab)).toBe(expected);
});

test.each([
  ['another page', '/', '/overview', '/overview'],
  ['a page that leads on to a third', '/', '/overview', '/members'],
  ['the page at hand', '/members', '/members', '/members'],
])('the navigation ends when the router replaces the URL with that of %s', (_name, from, to, come) => {
  const tab = browser(from);
  tab.leaving.start(to);
  tab.history.replaceState(ofRouter, '', come);
  expect(isPending(tab)).toBe(false);
});

test.each(['pushState', 'replaceState'] as const)(
  'a slow router does not undo the page’s newer %s',
  (write) => {
    const { entries, history, leaving } = browser('/tree');
    leaving.patchHistory();
    history[write](null, '', '/tree?syntax=regex');
    history[write](null, '', '/tree?syntax=regex&case=true');
    history.replaceState(ofRouter, '', '/tree?syntax=regex');
    expect(entries.at(-1)).toBe('/tree?syntax=regex&case=true');
  },
);

test('a hidden write, a redirect and a navigation still replace the page’s URL', () => {
  const { entries, history, leaving } = browser('/tree');
  leaving.patchHistory();
  history.replaceState(null, '', '/tree?text=a');
  history.replaceState(history.state, '', '/tree?text=ab');
  expect(entries).toEqual(['/tree?text=ab']);
  history.replaceState(ofRouter, '', '/login');
  expect(entries).toEqual(['/login']);
  leaving.start('/login?next=a');
  history.replaceState(ofRouter, '', '/login?next=a');
  expect(entries).toEqual(['/login?next=a']);
});
