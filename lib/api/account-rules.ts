/** The rules for the names and passwords of accounts, shared by the command line, the API and the pages. */

export const accountNameMax = 300;
export const passwordLengthMin = 8;
export const passwordLengthMax = 1_000;

/** Roles compare names exactly, so names that look the same on screen must be equal. */
export function isAccountName(name: string): boolean {
  return name !== '' && name === name.trim() && !/[\p{Cc}\p{Cf}]/u.test(name);
}

export function hasPasswordLength(password: string): boolean {
  return [...password].length >= passwordLengthMin && password.length <= passwordLengthMax;
}

/** `revoked`: the user is disabled, or has been since the stamp was given out. */
export const stampStates = ['valid', 'revoked', 'removed'] as const;
export type StampState = (typeof stampStates)[number];

/** Browsers store a local user's data with this text. It has no name, and cannot be guessed. */
export const stampOf = ({ added, stamp }: { readonly added: number; readonly stamp: string }): string =>
  `${added}.${stamp}`;

export const addedOfStamp = (stamp: string): number => Number.parseInt(stamp, 10);

export function stampState(held: string, current: readonly string[]): StampState {
  if (current.includes(held)) return 'valid';
  return current.some((stamp) => addedOfStamp(stamp) === addedOfStamp(held)) ? 'revoked' : 'removed';
}
