import type { AccountHistory, TokenRow, UserRow } from './account-history';

/** Finds what the replaced data has taken away from the accounts of an archive. It never adds an account or a group. */

export type Revocation =
  | { readonly kind: 'user' | 'disabled'; readonly name: string }
  | { readonly kind: 'password'; readonly name: string; readonly present: UserRow }
  | { readonly kind: 'groups'; readonly name: string; readonly lost: readonly string[] }
  | { readonly kind: 'token'; readonly token: TokenRow }
  | { readonly kind: 'tokenGroups'; readonly token: TokenRow; readonly lost: readonly string[] }
  | { readonly kind: 'login'; readonly hash: string };

const lostGroups = (before: UserRow | TokenRow, now: UserRow | TokenRow): string[] =>
  before.groups.filter((group) => !now.groups.includes(group));

function changesOf(user: UserRow, present: UserRow): Revocation[] {
  const { name } = user;
  const lost = lostGroups(user, present);
  const found: Revocation[] = [];
  if (present.password !== user.password) found.push({ kind: 'password', name, present });
  if (lost.length > 0) found.push({ kind: 'groups', name, lost });
  if (present.disabled && !user.disabled) found.push({ kind: 'disabled', name });
  return found;
}

/**
 * Returns null if the replaced data is that of another console, or was freshly created.
 *
 * If it continues the archive's audit log, it is newer in every respect, and each difference counts. Otherwise it is
 * older, or both went on separately, and a missing account may be one that it never had. Then only the changes in its
 * own audit log count. The same holds if everybody is missing, which looks like a loss, unless that log was pruned.
 */
export function revocationsIn(replaced: AccountHistory, restored: AccountHistory): Revocation[] | null {
  const users = [...restored.users.values()];
  const tokens = [...restored.tokens.values()];
  const isKept = ({ name, added }: UserRow): boolean => replaced.users.get(name)?.added === added;
  const commonSeq = replaced.lastCommonSeq(restored);
  if (commonSeq === 0 && !users.some(isKept) && !tokens.some(({ hash }) => replaced.tokens.has(hash)))
    return null;
  const lacksEntries = replaced.prunedSeq > restored.lastSeq;
  const hasNobody = replaced.users.size === 0 && (users.length > 0 || replaced.tokens.size === 0);
  const isNewer = lacksEntries || (commonSeq === restored.lastSeq && !hasNobody);
  const theirs = isNewer ? null : replaced.eventsAfter(commonSeq);
  const ours = isNewer ? null : restored.eventsAfter(commonSeq);
  const isAfter = (at: number | undefined, since: number | undefined): boolean =>
    isNewer || (at !== undefined && at >= (since ?? 0));

  const ofUser = (user: UserRow): Revocation[] => {
    const { name, added } = user;
    const present = replaced.users.get(name);
    const counts = isKept(user)
      ? isAfter(theirs?.changedUsers.get(name), ours?.changedUsers.get(name))
      : isAfter(theirs?.removedUsers.get(name), added);
    if (!counts) return [];
    return present === undefined ? [{ kind: 'user', name }] : changesOf(user, present);
  };
  const ofToken = (token: TokenRow): Revocation[] => {
    const present = replaced.tokens.get(token.hash);
    if (present !== undefined) {
      const lost = lostGroups(token, present);
      return isNewer && lost.length > 0 ? [{ kind: 'tokenGroups', token, lost }] : [];
    }
    const removals = [theirs?.removedTokens.get(token.name), theirs?.removedUsers.get(token.owner ?? '')];
    return removals.some((at) => isAfter(at, token.made)) ? [{ kind: 'token', token }] : [];
  };
  const ofUsers = users.flatMap(ofUser);
  const gone = new Set(ofUsers.flatMap((one) => (one.kind === 'user' ? one.name : [])));
  const ended = replaced.logins();
  return [
    ...ofUsers,
    ...tokens.flatMap((token) =>
      gone.has(token.owner ?? '') ? { kind: 'token' as const, token } : ofToken(token),
    ),
    ...[...restored.logins()].flatMap(([hash, hasEnded]) =>
      !hasEnded && (ended.get(hash) ?? isNewer) ? { kind: 'login' as const, hash } : [],
    ),
  ];
}
