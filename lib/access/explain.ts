import { hasPath, hasSubtree } from './path-pattern';
import type { Right } from './rights';
import { concerns, namesFor, type Claims, type Role } from './roles';

/** Explains why a user has or lacks a permission. The pages and the command line share this code. */

export interface Question {
  readonly cluster: string;
  readonly right: Right;
  /** Null for the whole cluster. */
  readonly path: string | null;
  /** Includes the znode's descendants. */
  readonly isDeep: boolean;
}

/** The first part of a role that does not match, in the order a person would check. `grants` means that all match. */
export type Verdict = 'grants' | 'who' | 'cluster' | 'right' | 'path';

/** Returns the matching entries of `who`, which show the group that gave the user the role. */
export function matchedBy(role: Role, claims: Claims): readonly string[] {
  const names = namesFor(claims);
  return role.who.filter((who) => names.has(who));
}

function hasPlace({ paths }: Role, { path, isDeep }: Question): boolean {
  if (paths === null) return true;
  if (path === null) return paths.some((pattern) => hasSubtree(pattern, '/'));
  return paths.some((pattern) => (isDeep ? hasSubtree : hasPath)(pattern, path));
}

export function verdictOf(role: Role, claims: Claims, question: Question): Verdict {
  if (matchedBy(role, claims).length === 0) return 'who';
  if (!concerns(role, question.cluster)) return 'cluster';
  if (!role.can.has(question.right)) return 'right';
  return hasPlace(role, question) ? 'grants' : 'path';
}
