'use client';

import { useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { nearestIndex, type TimeRange, type PlotMargin } from './chart-data';
import type { CursorStore } from './chart-view';

export interface PlotActions {
  readonly cursor: CursorStore;
  readonly onPin: (at: number) => void;
  /** Receives the two ends of a selection, in any order. */
  readonly onSelect: (one: number, other: number) => void;
}

interface PlotGesturesProps extends PlotActions {
  readonly range: TimeRange;
  readonly times: readonly number[];
  readonly margin: PlotMargin;
  /** Shown while this chart moves the cursor. */
  readonly tooltip: ReactNode;
  readonly children: ReactNode;
}

interface Selection {
  readonly start: number;
  readonly end: number;
}

/** A shorter drag is a click. */
const dragMinPx = 6;
const keySteps: Partial<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageUp: -20,
  PageDown: 20,
  Home: -Infinity,
  End: Infinity,
};

/** Moves the cursor, pins a time and selects a range, by pointer or keyboard. None of these redraws the chart. */
export function PlotGestures({
  range,
  times,
  margin,
  cursor,
  onPin,
  onSelect,
  tooltip,
  children,
}: PlotGesturesProps) {
  const [isActive, setActive] = useState(false);
  const [dragged, setDragged] = useState<Selection | null>(null);
  const [keyed, setKeyed] = useState<Selection | null>(null);
  const spanMs = range.to - range.from;
  const widthOf = (element: Element) => element.clientWidth - margin.left - margin.right;
  const timeOf = ({ currentTarget, clientX }: PointerEvent) => {
    const x = clientX - currentTarget.getBoundingClientRect().left - margin.left;
    return range.from + Math.min(Math.max(x / widthOf(currentTarget), 0), 1) * spanMs;
  };
  const point = (at: number | null) => {
    setActive(at !== null);
    cursor.set(at);
  };
  const clear = () => {
    setDragged(null);
    setKeyed(null);
    point(null);
  };
  const press = (event: PointerEvent) => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    setKeyed(null);
    setDragged({ start: timeOf(event), end: timeOf(event) });
  };
  const move = (event: PointerEvent) => {
    point(timeOf(event));
    if (dragged !== null) setDragged({ ...dragged, end: timeOf(event) });
  };
  const release = (event: PointerEvent) => {
    if (dragged === null) return;
    const end = timeOf(event);
    clear();
    const distancePx = (Math.abs(end - dragged.start) / spanMs) * widthOf(event.currentTarget);
    if (distancePx >= dragMinPx) onSelect(dragged.start, end);
    else {
      onPin(end);
      point(end);
    }
  };
  const onKey = (event: KeyboardEvent) => {
    const index = nearestIndex(times, cursor.get() ?? range.to);
    if (index === null || event.altKey || event.ctrlKey || event.metaKey) return;
    const step = keySteps[event.key];
    if (step !== undefined) {
      const end = times[Math.min(Math.max(index + step, 0), times.length - 1)]!;
      setKeyed(event.shiftKey ? { start: keyed?.start ?? times[index]!, end } : null);
      point(end);
    } else if (event.key === 'Enter') {
      if (keyed === null || keyed.start === keyed.end) onPin(times[index]!);
      else onSelect(keyed.start, keyed.end);
      clear();
    } else if (event.key === 'Escape' && (isActive || dragged !== null)) clear();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="absolute inset-0 touch-pan-y touch-pinch-zoom select-none [&_svg]:-outline-offset-2 [&_svg:not(:focus-visible)]:outline-none [&_g]:pointer-events-none"
      onPointerDown={press}
      onPointerMove={move}
      onPointerUp={release}
      onPointerCancel={clear}
      // A finger cannot hover, so its tooltip stays until the chart loses the focus.
      onPointerLeave={({ pointerType }) => pointerType !== 'touch' && point(null)}
      onKeyDown={onKey}
      onBlur={() => dragged === null && clear()}
    >
      {children}
      <SelectionBox selection={dragged ?? keyed} range={range} margin={margin} />
      {isActive && dragged === null && (
        <div className="pointer-events-none absolute" style={margin}>
          {tooltip}
        </div>
      )}
    </div>
  );
}

function SelectionBox(props: Pick<PlotGesturesProps, 'range' | 'margin'> & { selection: Selection | null }) {
  const { selection, range, margin } = props;
  if (selection === null) return null;
  const percent = (ms: number) => `${(ms / (range.to - range.from)) * 100}%`;
  const { start, end } = selection;
  return (
    <div className="pointer-events-none absolute overflow-hidden" style={margin}>
      <div
        className="absolute inset-y-0 border-x border-accent-text bg-accent-text/15"
        style={{ left: percent(Math.min(start, end) - range.from), width: percent(Math.abs(end - start)) }}
      />
    </div>
  );
}
