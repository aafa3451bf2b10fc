import type { LogMessage } from '@/lib/api/member-logs';
import type { ServerTexts } from '@/lib/i18n/localize';

/** A row in the catalogue of log messages. */

export type LogCause = keyof ServerTexts['evidence']['causes'];

interface Pattern {
  readonly kind: keyof ServerTexts['logs']['messages'];
  readonly message?: RegExp;
  /** Matches an exception's class and text, without its package. */
  readonly thrown?: RegExp;
  /** The exception counts only below such a message. */
  readonly under?: RegExp;
  /** Matches output that no logger wrote, so no client can have chosen it. */
  readonly output?: RegExp;
  /** The line names this cause outright. */
  readonly proves?: LogCause;
  /** The line fits this cause, and others too. */
  readonly suggests?: LogCause;
  /** It follows many failures, so it counts only if no other line gives the reason. */
  readonly isGeneral?: true;
  /** It can be current although the member has served since. */
  readonly whileServing?: true;
  /** A client got no session. A series of these is a problem by itself. */
  readonly isRefusal?: true;
  /** The line names clients or znodes. */
  readonly needs?: 'clients' | 'read';
}

/** A fatal message does not compile without a cause. */
export type KnownMessage = Pattern &
  (
    | { readonly tone: Exclude<LogMessage['tone'], 'danger'> }
    | { readonly tone: 'danger'; readonly proves: LogCause }
    | { readonly tone: 'danger'; readonly suggests: LogCause }
  );
