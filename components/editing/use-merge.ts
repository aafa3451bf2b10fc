'use client';

import { useMemo, useState } from 'react';
import {
  planSave,
  type Choice,
  type Current,
  type Edit,
  type Merger,
  type SavePlan,
} from '@/lib/data/editing/edit';

export interface Merge<Content> {
  readonly plan: SavePlan<Content>;
  readonly choose: (id: string, choice: Choice) => void;
}

/** Plans a save, and holds the user's choice for each conflict. */
export function useMerge<Content>(
  merger: Merger<Content>,
  edit: Edit<Content>,
  current: Current<Content>,
): Merge<Content> {
  const [choices, setChoices] = useState<ReadonlyMap<string, Choice>>(new Map());
  const plan = useMemo(() => planSave(merger, edit, current, choices), [merger, edit, current, choices]);
  return { plan, choose: (id, choice) => setChoices((before) => new Map(before).set(id, choice)) };
}
