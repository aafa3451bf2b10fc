import {
  AppRouterContext,
  type AppRouterInstance,
} from 'next/dist/shared/lib/app-router-context.shared-runtime';
import {
  PathnameContext,
  PathParamsContext,
  SearchParamsContext,
} from 'next/dist/shared/lib/hooks-client-context.shared-runtime';
import { startTransition, useEffect, useMemo, useState, type ReactNode } from 'react';

/** Next's router needs a build. This one changes the URL and what Next's hooks return, and keeps showing the same page. */

const nothing = (): void => undefined;
const router = {
  push: (url: string) => history.pushState(null, '', url),
  replace: (url: string) => history.replaceState(null, '', url),
  back: () => history.back(),
  forward: () => history.forward(),
  refresh: nothing,
  prefetch: nothing,
} as Partial<AppRouterInstance> as AppRouterInstance;

function followHistory(onChange: () => void): () => void {
  for (const name of ['pushState', 'replaceState'] as const)
    history[name] = (...args) => {
      History.prototype[name].apply(history, args);
      onChange();
    };
  window.addEventListener('popstate', onChange);
  return () => {
    for (const name of ['pushState', 'replaceState']) Reflect.deleteProperty(history, name);
    window.removeEventListener('popstate', onChange);
  };
}

export function Router({ children }: { readonly children: ReactNode }) {
  const [href, setHref] = useState(location.href);
  useEffect(() => followHistory(() => startTransition(() => setHref(location.href))), []);
  const { pathname, searchParams } = useMemo(() => new URL(href), [href]);
  const params = useMemo(() => ({ cluster: /^\/c\/([^/]+)/.exec(pathname)?.[1] }), [pathname]);
  return (
    <AppRouterContext value={router}>
      <PathnameContext value={pathname}>
        <PathParamsContext value={params}>
          <SearchParamsContext value={searchParams}>{children}</SearchParamsContext>
        </PathParamsContext>
      </PathnameContext>
    </AppRouterContext>
  );
}
