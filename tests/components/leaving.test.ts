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
  const leaving = new NavigationGuard(
    history,
    () => entries.at(-1)!,
    (url) => url,
  );
  return { entries, heard, history, leaving };
}

test('a URL replacement by the page being left is kept, and does not cancel the navigation', () => {
  const { entries, heard, history, leaving } = browser('/tree');
  leaving.start('/changes');
  history.replaceState(null, '', '/tree?open=b');
  history.pushState(ofRouter, '', '/changes');
  history.replaceState(null, '', '/changes?kind=set');
  expect(entries).toEqual(['/tree?open=b', '/changes?kind=set']);
  expect(heard).toEqual(['/changes?kind=set']);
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

test('an interaction during navigation reaches the router, as do later URL writes', () => {
  const { heard, history, leaving } = browser('/tree?path=a');
  leaving.start('/changes');
  leaving.noteInteraction();
  history.pushState(null, '', '/tree?path=b');
  history.replaceState(null, '', '/tree?path=b&open=b');
  expect(heard).toEqual(['/tree?path=b', '/tree?path=b&open=b']);
});

test('a navigation stays pending when the router writes the old page’s URL late', () => {
  const { heard, history, leaving } = browser('/tree?path=b');
  leaving.start('/tree?path=c');
  history.replaceState(ofRouter, '', '/tree?path=b');
  history.replaceState(null, '', '/tree?path=b&open=b');
  expect(heard).toEqual([]);
  history.pushState(ofRouter, '', '/tree?path=c');
  history.replaceState(null, '', '/tree?path=c&open=b');
  expect(heard).toEqual(['/tree?path=c&open=b']);
});

test.each([
  ['another page', '/', '/overview', '/overview'],
  ['a page that leads on to a third', '/', '/overview', '/members'],
  ['the page at hand', '/members', '/members', '/members'],
])('the navigation ends when the router replaces the URL with that of %s', (_name, from, to, come) => {
  const { heard, history, leaving } = browser(from);
  leaving.start(to);
  history.replaceState(ofRouter, '', come);
  history.replaceState(null, '', `${come}?sort=port`);
  expect(heard).toEqual([`${come}?sort=port`]);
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
