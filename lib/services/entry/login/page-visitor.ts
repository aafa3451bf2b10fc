import 'server-only';
import type { Visitor } from '@/lib/api/login';
import { safeRedirectPath } from '@/lib/base/redirect-path';
import { pageHeader } from '@/lib/config/host';
import { personOf, type RequestWithHeaders } from '@/lib/services/core/access/identify';
import type { Person } from '@/lib/services/core/access/person';
import { visitorOf } from './me';

export interface PageVisitor {
  readonly visitor: Visitor;
  /** The page to return to after the login, or null if no login is needed. */
  readonly loginFor: string | null;
}

const openPages = /^\/(login|logged-out)(\/|\?|$)/;

function personOrNull(request: RequestWithHeaders): Person | null {
  try {
    return personOf(request);
  } catch {
    // Show the page. Its first API request reports what is wrong with the token.
    return null;
  }
}

export function pageVisitor(headers: RequestWithHeaders['headers']): PageVisitor {
  const visitor = visitorOf(personOrNull({ headers }));
  const page = headers.get(pageHeader) ?? '/';
  const mustLogIn = visitor.needsLogin && visitor.person === null && !openPages.test(page);
  return { visitor, loginFor: mustLogIn ? safeRedirectPath(page) : null };
}
