import { act, render } from '@testing-library/react';
import { Component, type ComponentType, type ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { lazyComponent } from '@/components/ui/lazy';

type Props = { readonly name: string };
const Greeting = ({ name }: Props) => `Hello, ${name}`;

/** A component whose loads the test ends by hand. */
function staged() {
  const loads: { resolve: (one: ComponentType<Props>) => void; reject: (error: Error) => void }[] = [];
  const Lazy = lazyComponent(
    () => new Promise<ComponentType<Props>>((resolve, reject) => loads.push({ resolve, reject })),
    () => 'Loading',
  );
  return { Lazy, loads };
}

class Boundary extends Component<{ children: ReactNode }, { error?: Error }> {
  override state: { error?: Error } = {};
  static getDerivedStateFromError = (error: Error) => ({ error });
  override render = () => this.state.error?.message ?? this.props.children;
}

test('it replaces its placeholder when its code arrives, and loads it once', async () => {
  const { Lazy, loads } = staged();
  const { container } = render([<Lazy key="a" name="Ann" />, <Lazy key="b" name="Bob" />]);
  expect(container.textContent).toBe('LoadingLoading');
  await act(async () => loads[0]!.resolve(Greeting));
  expect([container.textContent, loads.length]).toEqual(['Hello, AnnHello, Bob', 1]);
});

test('after a preload, the first render has no placeholder', async () => {
  const { Lazy, loads } = staged();
  Lazy.preload();
  await act(async () => loads[0]!.resolve(Greeting));
  expect(render(<Lazy name="Ann" />).container.textContent).toBe('Hello, Ann');
});

test('a failed preload is repeated, and an error in the loaded code reaches the error boundary', async () => {
  const { Lazy, loads } = staged();
  Lazy.preload();
  await act(async () => loads[0]!.reject(new Error('first')));
  const onCaughtError = vi.fn();
  const { container } = render(
    <Boundary>
      <Lazy name="Ann" />
    </Boundary>,
    { onCaughtError },
  );
  expect(container.textContent).toBe('Loading');
  await act(async () => loads[1]!.reject(new Error('second')));
  expect(container.textContent).toBe('second');
});
