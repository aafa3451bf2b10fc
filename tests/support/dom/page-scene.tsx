import { userEvent, type UserEvent } from '@testing-library/user-event';
import { EventSource } from 'eventsource';
import type { ReactNode } from 'react';
import { afterAll, beforeAll, vi } from 'vitest';
import { ClusterFrame } from '@/app/cluster-frame';
import { noteConsoleTime } from '@/lib/base/console-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Locale } from '@/lib/i18n/locale';
import { cluster, type HostOptions } from '../console-host';
import { serviceScene, type ServiceScene } from '../service-scene';
import { renderComponent } from './render';
import { startRouteServer, type RouteServer } from './route-server';

export interface PageScene {
  readonly scene: ServiceScene;
  /** Shows a page in the cluster's frame, as at this URL. */
  readonly open: (url: string, page: ReactNode, locale?: Locale) => UserEvent;
}

/**
 * Pages in jsdom whose requests and event stream reach the real routes, services and one of our servers, all in this
 * process. Give each file its own cluster id: the browser's modules keep some state by cluster. One of
 * `moreClusters` with that id replaces the cluster of this server.
 */
export function pageScene(
  id: string,
  options?: HostOptions,
  morePorts = (): number[] => [],
  moreClusters = (): ClusterSettings[] => [],
): PageScene {
  const scene = serviceScene(id, (port) => {
    const more = moreClusters();
    return more.some((one) => one.id === id) ? more : [cluster(id, [port, ...morePorts()], options), ...more];
  });
  let routes: RouteServer;
  beforeAll(async () => {
    // The first render can block this process, and so the server, for longer than a handshake may take.
    await scene.client.getData('/');
    routes = await startRouteServer();
    const { fetch } = globalThis;
    vi.stubGlobal('fetch', (url: string, init?: RequestInit) => fetch(new URL(url, routes.url), init));
    vi.stubGlobal(
      'EventSource',
      class extends EventSource {
        constructor(url: string) {
          super(new URL(url, routes.url));
        }
      },
    );
  });
  afterAll(async () => {
    await routes?.stop();
    // The next file shares the browser's modules, but not this console's clock.
    noteConsoleTime(new Date().toUTCString(), new Date().getTime());
  });
  return {
    scene,
    open(url, page, locale) {
      history.replaceState(null, '', url);
      const shown = moreClusters().find((one) => url.startsWith(`/c/${one.id}/`))?.id ?? id;
      const framed = (
        <ClusterFrame cluster={shown} railCollapsed={false}>
          {page}
        </ClusterFrame>
      );
      renderComponent(framed, locale);
      return userEvent.setup();
    },
  };
}
