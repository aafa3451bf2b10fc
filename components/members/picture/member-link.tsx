'use client';

import { useEffect, useRef } from 'react';
import { cx } from '@/components/ui/cx';
import { isServing, type MemberState } from '../member-state';
import { stateStyles } from '../member-state-badge';
import type { Point } from './layout';

export interface MemberLinkProps {
  readonly from: Point;
  readonly to: Point;
  readonly state: MemberState;
  readonly isBehind: boolean;
  readonly zxid: string | null;
}

const pulseMs = 1_400;

/** The line from the leader to a member. A pulse travels along it whenever the member has received new writes. */
export function MemberLink({ from, to, state, isBehind, zxid }: MemberLinkProps) {
  const pulse = useRef<SVGLineElement>(null);
  const seen = useRef(zxid);
  useEffect(() => {
    const hasAdvanced = zxid !== null && seen.current !== null && zxid !== seen.current;
    seen.current = zxid;
    if (!hasAdvanced || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const frames = { strokeDashoffset: [0, -100], opacity: [1, 1] };
    pulse.current?.animate(frames, { duration: pulseMs, easing: 'ease-in-out' });
  }, [zxid]);
  const ends = { x1: `${from.x}%`, y1: `${from.y}%`, x2: `${to.x}%`, y2: `${to.y}%` };
  return (
    <g
      stroke="currentColor"
      strokeLinecap="round"
      className={isBehind ? 'text-warn' : stateStyles[state].color}
    >
      <line
        {...ends}
        strokeWidth={isBehind ? 2 : 1.5}
        strokeDasharray={isServing(state) ? undefined : '2 6'}
        className={cx(!isBehind && isServing(state) && 'opacity-55')}
      />
      <line {...ends} ref={pulse} pathLength={100} strokeDasharray="1 200" strokeWidth={5} opacity={0} />
    </g>
  );
}
