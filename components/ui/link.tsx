import NextLink from 'next/link';
import type { ComponentProps } from 'react';

/** A link without prefetching: pages render per request, so it would only waste two requests per visible link. */
export function Link(props: Omit<ComponentProps<typeof NextLink>, 'prefetch'>) {
  return <NextLink {...props} prefetch={false} />;
}
