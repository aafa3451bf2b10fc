import { isApiError } from '@/lib/api/errors';
import type { LocalizedText } from '@/lib/base/localized-text';
import { isConnectionFault } from '@/lib/client';
import { localize } from '@/lib/i18n/localize';

const withoutSession = ['disconnected', 'sessionEnded', 'closed', 'authFailed', 'lost'] as const;

/** Says in a clause why a lens could not read its root. An unexpected error keeps its own message. */
export function whyUnread(error: unknown): LocalizedText {
  if (isApiError(error, 'TIMEOUT') || isConnectionFault(error, 'timeout')) return localize('unread.timeout');
  if (isApiError(error, 'DISCONNECTED') || withoutSession.some((kind) => isConnectionFault(error, kind)))
    return localize('unread.disconnected');
  const message = String((error as Error).message ?? error).replace(/\.$/, '');
  return { en: message, zh: message };
}
