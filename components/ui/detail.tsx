'use client';

import { createContext, useContext, type ReactNode } from 'react';

/** False inside a review until the user opens its details. */
export const ShowsDetails = createContext(true);

export function Detail({
  unless = false,
  children,
}: {
  readonly unless?: boolean;
  readonly children: ReactNode;
}) {
  return useContext(ShowsDetails) || unless ? children : null;
}
