import NextLink from 'next/link';
import type { ComponentProps } from 'react';

/**
 * A link to a page of the console. Every page is rendered per request, so prefetching loads nothing that could be reused, and costs
 * two requests for each visible link.
 */
export function Link(props: Omit<ComponentProps<typeof NextLink>, 'prefetch'>) {
  return <NextLink {...props} prefetch={false} />;
}
