'use client';

import NextLink from 'next/link';
import { useEffect, useState, type ComponentProps } from 'react';

type LinkProps = Omit<ComponentProps<typeof NextLink>, 'prefetch'>;

/** A link without prefetching: pages render per request, so it would only waste two requests per visible link. */
export function Link(props: LinkProps) {
  return <NextLink {...props} prefetch={false} />;
}

/** A pointer that only crosses the menu loads nothing. */
const restMs = 60;

/** A link of a menu. It loads its page's code once it is hovered or focused, but none of the page's data. */
export function MenuLink(props: LinkProps) {
  const [interest, setInterest] = useState<'none' | 'begun' | 'lasting'>('none');
  useEffect(() => {
    if (interest !== 'begun') return;
    const timer = setTimeout(() => setInterest('lasting'), restMs);
    return () => clearTimeout(timer);
  }, [interest]);
  return (
    <NextLink
      {...props}
      prefetch={interest === 'lasting' && props['aria-current'] === undefined}
      onPointerEnter={(event) => (props.onPointerEnter?.(event), setInterest('begun'))}
      onPointerLeave={(event) => (props.onPointerLeave?.(event), setInterest('none'))}
      // A click focuses the link too, but loads the page anyway.
      onFocus={(event) => (
        props.onFocus?.(event),
        event.target.matches(':focus-visible') && setInterest('begun')
      )}
      onBlur={(event) => (props.onBlur?.(event), setInterest('none'))}
      onClick={(event) => (props.onClick?.(event), setInterest('none'))}
    />
  );
}
