import { z } from 'zod';
import { epochMs } from './common';
import { logTailChars } from './limits';

/** GET and POST /logs: the well-known messages at the end of a member's log. */

const text = z.object({ en: z.string(), zh: z.string() });
const member = z.string().min(1).max(300);

export const logQuery = z.object({ member });
/** An empty text discards the log that was pasted before. */
export const pasteLogRequest = z.strictObject({ member, text: z.string().max(logTailChars) });

export const logMessage = z.object({
  /** Such as `diskFull`, or `otherError` for errors that are not recognised. Later releases may add kinds. */
  kind: z.string(),
  tone: z.enum(['note', 'warn', 'danger']),
  title: text,
  meaning: text,
  count: z.int(),
  /** Null if the lines have no timestamps. */
  lastAt: epochMs.nullable(),
  /** The message no longer applies: the member served after its last line, or started again after a fatal one. */
  isPast: z.boolean(),
  /** The newest log lines with this message, newest first. */
  lines: z.array(z.string()),
});
export type LogMessage = z.infer<typeof logMessage>;

export const logReport = z.object({
  at: epochMs,
  /** Why the log could not be read, or not to its end. */
  fault: text.nullable(),
  lines: z.int(),
  /** The timestamps name no time zone, so the console's own is assumed. */
  assumesZone: z.boolean(),
  /** The server id in the log, if it is another member's. The diagnosis then ignores the log. */
  otherServer: z.string().nullable(),
  /** Current messages first, then by severity. */
  messages: z.array(logMessage),
});
export type LogReport = z.infer<typeof logReport>;

export const memberLogResponse = z.object({
  /** Null if the cluster has no `logs` setting. */
  read: logReport.nullable(),
  pasted: logReport.nullable(),
});
export type MemberLogResponse = z.infer<typeof memberLogResponse>;
