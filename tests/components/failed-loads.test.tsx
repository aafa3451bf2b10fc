import { useQuery } from '@tanstack/react-query';
import { act, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { Crash } from '@/components/layout/crash';
import { lazyComponent } from '@/components/ui/lazy';
import { failedLoads, lastFailedUrl, reportFailedLoad } from '@/lib/base/failed-loads';
import { drafts } from '@/lib/queries/drafts';
import { renderComponent } from '../support/dom/render';

const script = '/_next/static/chunks/gone.js';
const notLoaded = 'Part of this page could not be loaded';
const updated = 'The console was updated';
const loadError = () => Object.assign(new Error('Failed to load chunk'), { name: 'ChunkLoadError' });
const click = (name: string) => act(async () => void fireEvent.click(screen.getByRole('button', { name })));
const fail = () => act(async () => void reportFailedLoad(loadError()));

afterEach(() => {
  act(() => failedLoads.set(new Set()));
  lastFailedUrl.set(null);
});

/** Sets the statuses of the health route and of the script that failed. Null is a network failure. */
function answer(health: number | null, file: number | null): void {
  lastFailedUrl.set(script);
  const spy = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url) => {
    const status = url === script ? file : health;
    if (status === null) throw new TypeError('Failed to fetch');
    return { ok: status === 200, status, headers: new Headers(), text: async () => '{}' } as Response;
  });
  onTestFinished(() => spy.mockRestore());
}

const failingOnce = <Result,>(result: Result) =>
  vi.fn<() => Promise<Result>>().mockRejectedValueOnce(loadError()).mockReturnValue(Promise.resolve(result));

test('a component that fails to load leaves the page as it is, and Try again loads it', async () => {
  const Lazy = lazyComponent(failingOnce(() => 'Loaded'));
  renderComponent([<input key="input" defaultValue="typed" />, <Lazy key="lazy" />]);
  await screen.findByText(notLoaded);
  await click('Try again');
  await screen.findByText('Loaded');
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.queryByDisplayValue('typed')).not.toBeNull();
});

test('a failed preload is reported only if its component was shown in the meantime', async () => {
  const Lazy = lazyComponent(() => Promise.reject(loadError()));
  await act(async () => Lazy.preload());
  expect(failedLoads.get().size).toBe(0);
  Lazy.preload();
  renderComponent(<Lazy />);
  await screen.findByText(notLoaded);
});

test('Try again repeats a query whose code failed to load', async () => {
  const queryFn = failingOnce('Loaded');
  const Texts = () => useQuery({ queryKey: ['texts'], queryFn }).data;
  renderComponent(<Texts />);
  await screen.findByText(notLoaded);
  await click('Try again');
  await screen.findByText('Loaded');
});

test.each([
  ['the script is gone', 200, 404, updated],
  ['the network is down', null, null, notLoaded],
  ['a proxy answers 404 for a console that is down', 404, 404, notLoaded],
  ['a proxy fails', 200, 502, notLoaded],
  ['the script is back', 200, 200, notLoaded],
])('the notice names the observed cause when %s', async (_, health, file, title) => {
  answer(health, file);
  renderComponent(null);
  await fail();
  expect(screen.getByRole('alert').textContent).toContain(title);
});

test('the notice promises to keep drafts only if a reload keeps all of them', async () => {
  const key = { user: '', cluster: 'main', path: '/a', part: 'value' } as const;
  onTestFinished(() => drafts.drop(key));
  answer(200, 404);
  renderComponent(null);
  await fail();
  act(() => drafts.keep(key, { text: 'plain' }, false));
  expect(screen.getByRole('alert').textContent).toContain('Your drafts are kept');
  act(() => drafts.keep(key, { text: 'masked' }, true));
  expect(screen.getByRole('alert').textContent).toContain('Copy any unsaved input first');
});

test('a load that only the user can repeat has a notice that can be dismissed', async () => {
  renderComponent(null);
  await fail();
  await click('Dismiss');
  expect(screen.queryByRole('alert')).toBeNull();
});

test('the error boundary reports an update if a page’s script is gone', async () => {
  answer(200, 404);
  renderComponent(<Crash error={loadError()} onRetry={vi.fn()} />, 'zh-CN');
  await screen.findByText('控制台已更新');
  expect(screen.getByRole('button').textContent).toBe('刷新页面');
});
