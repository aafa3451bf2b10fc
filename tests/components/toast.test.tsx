import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useToast } from '@/components/ui/toast';
import { renderComponent } from '../support/dom/render';

function Notify({ title }: { readonly title: string }) {
  const toast = useToast();
  return <button onClick={() => toast({ title })}>Notify</button>;
}

test('a toast that waited for its code is shown only once', async () => {
  for (const title of ['First', 'Second']) {
    const { unmount } = renderComponent(<Notify title={title} />);
    act(() => screen.getByText('Notify').click());
    await screen.findByText(title);
    expect([...document.querySelectorAll('[data-toasts] h2')].map((one) => one.textContent)).toEqual([title]);
    unmount();
  }
});
