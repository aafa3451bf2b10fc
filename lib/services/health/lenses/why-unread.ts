import { isApiError } from '@/lib/api/errors';
import type { LocalizedText } from '@/lib/base/localized-text';
import { isConnectionFault } from '@/lib/client';
import { localize } from '@/lib/i18n/localize';
import { HiddenZnodeError } from '@/lib/lenses/hidden';

export class TooManyReads extends Error {
  constructor(readonly max: number) {
    super(localize('unread.tooManyReads', { max }).en);
  }
}

const withoutSession = ['disconnected', 'sessionEnded', 'closed', 'authFailed', 'lost'] as const;

/** Says why a lens could not read its root. An unexpected error keeps its own message. */
export function whyUnread(error: unknown): LocalizedText | string {
  if (error instanceof HiddenZnodeError) return localize('unread.hidden', { path: error.path });
  if (error instanceof TooManyReads) return localize('unread.tooManyReads', { max: error.max });
  if (isApiError(error, 'TIMEOUT') || isConnectionFault(error, 'timeout')) return localize('unread.timeout');
  if (isApiError(error, 'DISCONNECTED') || withoutSession.some((kind) => isConnectionFault(error, kind)))
    return localize('unread.disconnected');
  return String((error as Error).message ?? error);
}
