import 'server-only';
import { isAssignedTo, roleSubjectsOf } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import { readArchivedAccess } from '@/lib/archive/archived-access';
import type { Listing } from '@/lib/archive/generation';
import type { ArchivedAccess } from '@/lib/archive/state';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { needsLogin, settingsRoles, type Person } from '@/lib/services/core/access/person';
import { storeOf, succession } from './succession';

/** Decides who may take over. A replaced console has outdated accounts and roles, so its successor's newest archive must agree. */

const advice = (): string =>
  `The operator of this machine can run "zoodeck takeover --data ${consoleHost().settings.dataDir}".`;

/** Returns the entries of `who` that have `settings` here. */
export const administrators = (): string[] =>
  needsLogin() ? [...new Set(settingsRoles().flatMap(({ who }) => who))] : ['*'];

async function successorsAccess(listing: Listing | null): Promise<ArchivedAccess> {
  const { archive } = consoleHost().settings;
  if (archive === undefined || listing === null) throw new Error('"archive" is not set in zoodeck.yaml.');
  const { attempts, replacedBy } = succession().state;
  const [newest] = listing.archives;
  const generation = Math.max(listing.generation, replacedBy?.generation ?? 0);
  if (newest === undefined || newest.generation < generation || attempts.includes(newest.name))
    throw new Error('The other console has no archive there.');
  return readArchivedAccess(storeOf(archive), newest, archive.keys);
}

/** The console stores no account of a login provider or a proxy, so only the roles count for those. */
function marksOf({ way, claims, facts }: Person): string[] {
  if (way !== 'password' && way !== 'token') return [];
  return accounts().marksOf({ user: claims.user, token: way === 'token' ? facts['token']! : null });
}

/** `listing` is null if the console has no location for archives. */
export async function requireSuccessorsAdministrator(person: Person, listing: Listing | null): Promise<void> {
  const access = await successorsAccess(listing).catch((cause: Error) => {
    const message = `This console cannot determine whether the other one has removed your account. ${cause.message} ${advice()}`;
    throw new ApiError('TAKEOVER_UNVERIFIED', message, {}, { cause });
  });
  const role = { name: '', who: access.administrators, can: new Set<never>(), clusters: null, paths: null };
  const isKnown = marksOf(person).every((mark) => access.accounts.includes(mark));
  if (isKnown && isAssignedTo(role, roleSubjectsOf(person.claims))) return;
  throw new ApiError(
    'TAKEOVER_DENIED',
    `On the other console, your account is missing, has another password or other groups, or lacks the permission settings. ${advice()}`,
  );
}
