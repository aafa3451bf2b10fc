import {
  ArrowLeftRight,
  CircleMinus,
  Crown,
  DatabaseBackup,
  MessageSquareText,
  Pencil,
  RotateCw,
  TriangleAlert,
  Unplug,
  type LucideIcon,
} from 'lucide-react';
import type { TimelineEntry, TimelineKind } from '@/lib/api/timeline';

/** The icon and colours for each kind of entry, in lane order. */
export const timelineKindStyles: Readonly<
  Record<TimelineKind, { readonly icon: LucideIcon; readonly text: string; readonly fill: string }>
> = {
  problem: { icon: TriangleAlert, text: 'text-warn-text', fill: 'bg-warn' },
  leader: { icon: Crown, text: 'text-role-leader', fill: 'bg-role-leader' },
  election: { icon: Crown, text: 'text-role-leader', fill: 'bg-role-leader' },
  member: { icon: ArrowLeftRight, text: 'text-danger-text', fill: 'bg-danger' },
  console: { icon: Unplug, text: 'text-danger-text', fill: 'bg-danger' },
  restart: { icon: RotateCw, text: 'text-accent-text', fill: 'bg-accent' },
  change: { icon: Pencil, text: 'text-ink-2', fill: 'bg-ink-3' },
  deletion: { icon: CircleMinus, text: 'text-danger-text', fill: 'bg-danger' },
  backup: { icon: DatabaseBackup, text: 'text-danger-text', fill: 'bg-danger' },
  note: { icon: MessageSquareText, text: 'text-accent-text', fill: 'bg-accent' },
};
export const kindOrder = Object.keys(timelineKindStyles) as TimelineKind[];

export const isCritical = (entry: TimelineEntry): boolean =>
  entry.kind === 'problem' && entry.problem.tone === 'danger';

/** A critical problem is red, as on the Overview. */
export const styleOf = (entry: TimelineEntry) =>
  isCritical(entry)
    ? { ...timelineKindStyles.problem, text: 'text-danger-text', fill: 'bg-danger' }
    : timelineKindStyles[entry.kind];
