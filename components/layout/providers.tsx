'use client';

import { CSPProvider } from '@base-ui/react/csp-provider';
import { QueryClientProvider } from '@tanstack/react-query';
import { useEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from 'react';
import { IntlProvider } from 'use-intl';
import { LoginAgain } from '@/components/account/login-again';
import { LoginBoundary } from '@/components/account/login-boundary';
import { VisitorProvider } from '@/components/account/visitor';
import { DisplayProvider } from '@/components/ui/display';
import type { Visitor } from '@/lib/api/login';
import { isZone } from '@/lib/base/format';
import { Toaster } from '@/components/ui/toast';
import { TooltipLayer } from '@/components/ui/tooltip';
import type { Locale, Theme, ZoneChoice } from '@/lib/i18n/locale';
import type { Messages } from '@/lib/i18n/messages';
import { newQueryClient } from '@/lib/queries/client';
import { followMasks } from '@/lib/queries/masks';
import { setStorageUser } from '@/lib/queries/user-storage';
import { AddressAdapter } from './address-adapter';
import { BundledLabels } from './bundled-labels';
import { LoadNotice } from './load-notice';
import { routerReadyEvent } from './navigation-guard';
import { PreferencesProvider } from './preferences';

export interface ProvidersProps {
  readonly locale: Locale;
  readonly messages: Messages;
  readonly theme: Theme;
  readonly visitor: Visitor;
  readonly zone: ZoneChoice;
  /** The nonce of this response's content security policy. */
  readonly nonce: string | undefined;
  readonly children: ReactNode;
}

export function Providers(props: ProvidersProps) {
  const { locale, messages, theme, visitor, zone: firstZone, nonce, children } = props;
  // Not an effect, because the first render of a page already reads the storage.
  useState(() => typeof window !== 'undefined' && setStorageUser(visitor.person));
  const [client] = useState(newQueryClient);
  const [chosen, setZone] = useState<ZoneChoice | null>(null);
  const linkZone = useSyncExternalStore(subscribeToNothing, zoneFromLink, () => '');
  const zone = chosen ?? (linkZone || firstZone);
  const display = useMemo(() => ({ zone }), [zone]);
  useEffect(() => followMasks(client), [client]);
  // The router's effects run after this one.
  useEffect(() => queueMicrotask(() => window.dispatchEvent(new Event(routerReadyEvent))), []);
  return (
    <CSPProvider nonce={nonce}>
      <IntlProvider locale={locale} messages={messages} timeZone="UTC">
        <QueryClientProvider client={client}>
          <AddressAdapter>
            <DisplayProvider value={display}>
              <PreferencesProvider theme={theme} zone={zone} onZone={setZone}>
                <LoginBoundary visitor={visitor}>
                  <VisitorProvider value={visitor}>
                    {children}
                    <LoginAgain />
                  </VisitorProvider>
                  <BundledLabels />
                  <Toaster />
                  <LoadNotice />
                  <TooltipLayer />
                </LoginBoundary>
              </PreferencesProvider>
            </DisplayProvider>
          </AddressAdapter>
        </QueryClientProvider>
      </IntlProvider>
    </CSPProvider>
  );
}

const subscribeToNothing = () => () => undefined;
let cachedLinkZone: string | null = null;

/** Returns the time zone from the tab's first URL, or an empty string. It applies to this tab only and is not stored. */
function zoneFromLink(): string {
  const linkZone = (cachedLinkZone ??= new URLSearchParams(location.search).get('zone') ?? '');
  return isZone(linkZone) ? linkZone : '';
}
