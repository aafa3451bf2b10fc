import type { System } from '@/lib/api/applications/systems';
import type { Command } from '@/lib/lenses/command';
import type { Disclosure, LocalizedText } from '@/lib/lenses/lens';
import type { SeenFinding } from './open-findings';

/** A lens finding that needs action, with the target of its problem. */
export interface SystemFinding {
  readonly system: System;
  /** The findings of one system and target are one problem. */
  readonly target: string;
  /** The name of its subject. Null if it is about its root. */
  readonly subject: string | null;
  readonly application: string | null;
  /** `Kafka (/prod)` */
  readonly label: string;
  readonly root: string;
  /** The znodes of its subject, or else its own. */
  readonly paths: readonly string[];
  /** Null if only a role that covers the whole root sees it. */
  readonly disclosure: Disclosure | null;
  readonly tone: 'warn' | 'danger';
  readonly isDown: boolean;
  readonly affected: number | null;
  readonly since: number;
  readonly is: LocalizedText;
  readonly next: LocalizedText;
  readonly command: Command | null;
  readonly unchecked: SeenFinding['unchecked'];
  /** The subtrees that it derives from, or null for all of the system. */
  readonly from: readonly string[] | null;
}

/** A system's name has no space. */
export const problemKeyOf = ({ system, target }: SystemFinding): string => `${system} ${target}`;
