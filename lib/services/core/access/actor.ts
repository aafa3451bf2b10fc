import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { ApiError } from '@/lib/api/errors';
import { reasonHeader, reasonLengthMax } from '@/lib/api/reason';
import { consoleHost, remoteAddressHeader } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { userIn } from './header-names';
import { personOf } from './identify';
import { oneLine } from './one-line';
import type { Person } from './person';

/** The author of a change, as shown in the history. */
export interface Author {
  readonly address: string | null;
  readonly name: string | null;
  readonly reason: string | null;
}

/**
 * The caller: the client address, the logged-in user (or else the name in the configured proxy header), and the reason
 * given. It follows the request through async calls, and a job stores it.
 */
export interface Actor extends Author {
  /** Null if the caller is not logged in; `console` for background work. */
  readonly person: Person | 'console' | null;
}

export const backgroundActor: Actor = { address: null, name: null, reason: null, person: 'console' };
const nameLengthMax = 200;

const storage = singleton('actor', () => new AsyncLocalStorage<Actor>());

export function currentActor(): Actor {
  return storage().getStore() ?? backgroundActor;
}

export function asActor<T>(actor: Actor, work: () => T): T {
  return storage().run(actor, work);
}

function reasonOf(request: Request): string | null {
  const header = request.headers.get(reasonHeader);
  if (header === null) return null;
  let text: string;
  try {
    text = oneLine(decodeURIComponent(header));
  } catch (cause) {
    throw new ApiError('BAD_REQUEST', `${reasonHeader} is not percent-encoded UTF-8.`, {}, { cause });
  }
  if (text.length > reasonLengthMax) {
    throw new ApiError(
      'BAD_REQUEST',
      `A reason can have at most ${reasonLengthMax} characters; this one has ${text.length}.`,
    );
  }
  return text === '' ? null : text;
}

function nameInHeader(request: Request): string | null {
  const { userHeader } = consoleHost().settings;
  return userHeader === null ? null : userIn(userHeader, request.headers.get(userHeader), nameLengthMax);
}

export function actorOf(request: Request): Actor {
  const person = personOf(request);
  return {
    address: request.headers.get(remoteAddressHeader),
    name: person === null ? nameInHeader(request) : (person.claims.user ?? person.claims.token),
    reason: reasonOf(request),
    person,
  };
}

/** The actor of a request with missing or invalid credentials. */
export function anonymousActorOf(request: Request): Actor {
  return { address: request.headers.get(remoteAddressHeader), name: null, reason: null, person: null };
}
