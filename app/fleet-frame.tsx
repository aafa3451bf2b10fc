import { FleetPage } from '@/components/fleet/fleet-page';
import { HomeBar } from '@/components/layout/home-bar';
import { LiveIndicator } from '@/components/layout/live/live-indicator';
import { StartRedirect } from '@/components/layout/start-redirect';

/** On wide screens only the table scrolls, so its header and the filters stay in view. */
export function FleetFrame({ isHome = false }: { readonly isHome?: boolean }) {
  return (
    <div className="flex flex-col sm:h-dvh sm:min-h-120">
      <HomeBar hasSettings>
        <LiveIndicator />
      </HomeBar>
      <StartRedirect isHome={isHome}>
        <FleetPage />
      </StartRedirect>
    </div>
  );
}
