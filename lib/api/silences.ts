import { isSystem } from './applications/systems';

/** Which problems a silence covers. Browsers load this, so it has no schema. */

interface Subject {
  readonly kind: string;
  readonly member: string | null;
  readonly target?: string | undefined;
}

type Silenced = Subject & {
  readonly check?: string | undefined;
  readonly words?: Readonly<Record<string, string>> | undefined;
};

/** Returns the silence of just this problem, without its end. */
export function silenceOf<Kind extends string>({
  kind,
  member,
  check,
  target,
  words,
}: Silenced & { readonly kind: Kind }): Subject & { readonly kind: Kind } {
  if (check === undefined) return { kind, member: target ?? member };
  // The silence of unreadable znodes must not cover those that fail.
  const own = target ?? (words?.['unread'] === 'yes' ? '' : undefined);
  return { kind, member: check, ...(own !== undefined && { target: own }) };
}

/** The silence of a check without a `target` covers all its znodes, and that of a system without a `member` all its subjects. */
export function silenceCovers({ kind, member, target }: Subject, problem: Silenced): boolean {
  if (kind !== problem.kind) return false;
  if (member === null && isSystem(kind)) return true;
  const own = silenceOf(problem);
  return member === own.member && (target === undefined || target === (own.target ?? ''));
}
