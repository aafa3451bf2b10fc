'use client';

import { cloneElement, useState } from 'react';
import { onDemand, useOnDemand } from './on-demand';
import type { PopoverProps } from './popover-impl';

const popovers = onDemand(() => import('./popover-impl'));

/** A small panel anchored to its trigger. Escape or a click outside closes it and restores the focus. */
export function Popover(props: PopoverProps) {
  const [wanted, setWanted] = useState(false);
  const impl = useOnDemand(popovers, wanted);
  if (wanted && impl !== null) return <impl.Popover {...props} />;
  return cloneElement(props.trigger, {
    onClick: () => {
      popovers.request();
      setWanted(true);
    },
    onPointerEnter: popovers.preload,
    'aria-haspopup': 'dialog',
    'aria-expanded': false,
  });
}
