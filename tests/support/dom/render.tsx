import { render, type RenderResult } from '@testing-library/react';
import type { ReactNode } from 'react';
import { Providers } from '@/components/layout/providers';
import type { Visitor } from '@/lib/api/login';
import type { Locale } from '@/lib/i18n/locale';
import { messagesFor } from '@/lib/i18n/messages';
import { Router } from './router';

const withoutLogin: Visitor = {
  needsLogin: false,
  person: null,
  isOpenToAll: false,
  mayChangeSettings: true,
  mayAddClusters: true,
  ways: { password: false, proxy: false, providers: [] },
};

/** Renders a component inside the console's own providers, with times in UTC. For one that loads data, see page-scene.tsx. */
export function renderComponent(content: ReactNode, locale: Locale = 'en'): RenderResult {
  const messages = messagesFor(locale);
  return render(
    <Router>
      <Providers {...{ locale, messages }} theme="light" zone="UTC" visitor={withoutLogin} nonce={undefined}>
        {content}
      </Providers>
    </Router>,
  );
}

/** A component's text, with a space between its elements. */
export function renderedText(content: ReactNode, locale?: Locale): string {
  const { container, unmount } = renderComponent(content, locale);
  const text = container.innerHTML.replace(/(\s*<[^>]*>\s*)+/g, ' ');
  unmount();
  return text;
}
