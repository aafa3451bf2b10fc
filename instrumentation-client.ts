import { NavigationGuard, routerReadyEvent } from '@/components/layout/navigation-guard';
import { watchLoads } from '@/components/layout/use-load-failure';
import { addressChanges, pendingPage } from '@/components/ui/address-changes';
import { hideCompositionKeys } from '@/components/ui/composition';
import { basePath } from '@/lib/queries/paths';

/** Normalizes a URL. Links and the router omit the base path, while `location` includes it and encodes differently. */
function addressOf(url: string): string {
  const { pathname, searchParams, hash } = new URL(url, location.href);
  const page = pathname.startsWith(`${basePath}/`) ? pathname.slice(basePath.length) : pathname;
  return `${page}?${searchParams}${hash}`;
}

hideCompositionKeys();
watchLoads();

// The router writes while React commits, where no other update may start.
const reportAddress = (): void => queueMicrotask(() => addressChanges.notify());
const navigationGuard = new NavigationGuard(window.history, () => location.href, addressOf, reportAddress);
addressChanges.subscribe(() => pendingPage.set(null));
window.addEventListener('popstate', reportAddress);
window.addEventListener(routerReadyEvent, () => navigationGuard.patchHistory());
for (const event of ['click', 'keydown'])
  window.addEventListener(event, () => navigationGuard.noteInteraction(), true);

/** Next calls this when a navigation starts. */
export function onRouterTransitionStart(url: string): void {
  navigationGuard.start(url);
  pendingPage.set(addressOf(url).split('?')[0]!);
}
