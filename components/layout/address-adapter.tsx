'use client';

import { usePathname } from 'next/navigation';
import {
  renderQueryString,
  unstable_createAdapterProvider as createAdapterProvider,
  type unstable_UpdateUrlFunction as UpdateUrl,
} from 'nuqs/adapters/custom';
import { NuqsAdapter } from 'nuqs/adapters/next/app';
import type { ReactNode } from 'react';
import { useAddressQuery } from '@/components/ui/address';
import { addressChanges } from '@/components/ui/address-changes';

/** nuqs marks its own writes with this title. After any other, it drops the changes that it has not written yet. */
const nuqsMark = '__nuqs__';

const updateUrl: UpdateUrl = (query, options) => {
  const url = location.pathname + renderQueryString(query) + location.hash;
  history[options.history === 'push' ? 'pushState' : 'replaceState'](null, nuqsMark, url);
  addressChanges.notify();
};

const Adapter = createAdapterProvider(function useAdapter(keys) {
  return { searchParams: useAddressQuery(keys), pathname: usePathname(), updateUrl };
});

/** Connects nuqs to `useAddressQuery`. The outer adapter only drops the late changes of a page that was left. */
export function AddressAdapter({ children }: { readonly children: ReactNode }) {
  return (
    <NuqsAdapter>
      <Adapter>{children}</Adapter>
    </NuqsAdapter>
  );
}
