import 'server-only';
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { problem } from '@/lib/api/problems';
import { parseStored } from '@/lib/base/stored-json';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import type { SentAlert } from './notices';

/** Stores which alerts each target accepted, so that a restart neither repeats nor loses one. */

/** A target, or one recipient of an e-mail. */
export interface Receiver {
  /** The database key. It does not reveal the address, which may be a secret. */
  readonly key: string;
  /** The key that an earlier release used for all recipients of the target together. */
  readonly formerKey: string;
  /** The recipient as configured, or null if the target is not an e-mail. */
  readonly recipient: string | null;
  /** The bare e-mail address in lower case, for matching rejections. */
  readonly address: string | null;
}

export function receiversOf(target: AlertTarget): Receiver[] {
  const formerKey = keyOf(target, target.type === 'email' ? target.to : []);
  if (target.type !== 'email') return [{ key: formerKey, formerKey, recipient: null, address: null }];
  return [...new Set(target.to)].map((recipient) => ({
    key: keyOf(target, [recipient]),
    formerKey,
    recipient,
    address: (/<([^<>]+)>$/.exec(recipient)?.[1]?.trim() ?? recipient).toLowerCase(),
  }));
}

/** Returns the URLs of a target, which may be secret. */
export function urlsOf(target: AlertTarget): string[] {
  if (target.type === 'email') return [target.smtp];
  return (target.type === 'alertmanager' ? target.urls : [target.url]).map((url) => url.reveal());
}

function keyOf(target: AlertTarget, to: readonly string[]): string {
  const { type, clusters, least, paths, applications } = target;
  const limits = (paths ?? applications) ? [{ paths, applications }] : [];
  const text = JSON.stringify([type, clusters, least, ...urlsOf(target), ...to, ...limits]);
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

const storedCondition = problem
  .pick({ tone: true, member: true, check: true, target: true, since: true, unchecked: true })
  .extend({
    kind: z.string(),
    text: z.string(),
    link: z.string().optional(),
    cannotRun: z.boolean().optional(),
    from: z.array(z.string()).optional(),
    sent: z
      .object({ tone: problem.shape.tone, incident: z.string(), cannotRun: z.boolean().optional() })
      .extend({
        headline: z.string().optional(),
        degree: z.number().optional(),
        wasCritical: z.boolean().optional(),
      })
      .optional(),
  })
  .loose();

interface Row {
  readonly cluster: string;
  readonly condition: string;
}

/** Earlier releases said only in the text that a check cannot run. */
function withCannotRun(alert: SentAlert): SentAlert {
  const { check, text, cannotRun, sent } = alert;
  if (cannotRun !== undefined || !text.startsWith(`The check “${check}” cannot run`)) return alert;
  return { ...alert, cannotRun: true, ...(sent && { sent: { ...sent, cannotRun: true } }) };
}

/** If they cannot be read, they are sent again, because the alert of a damaged database must not depend on it. */
export function loadSentAlerts(target: string): SentAlert[] {
  try {
    const rows = journalDatabase()
      .prepare<Row>('SELECT cluster, condition FROM alertsTold WHERE target = ?')
      .all(target);
    return rows.map(({ cluster, condition }) =>
      withCannotRun({ ...parseStored(storedCondition, condition, 'alert'), cluster }),
    );
  } catch (error) {
    consoleHost().log.warn({ event: 'sentAlertsNotRead', err: error }, 'alerts may be sent again');
    return [];
  }
}

export function saveSentAlerts(target: string, sent: readonly SentAlert[]): void {
  const db = journalDatabase();
  db.transaction(() => {
    db.prepare('DELETE FROM alertsTold WHERE target = ?').run(target);
    const insert = db.prepare('INSERT INTO alertsTold (target, cluster, condition) VALUES (?, ?, ?)');
    for (const condition of sent) insert.run(target, condition.cluster, JSON.stringify(condition));
  })();
}

/**
 * Copies rows of earlier releases to each receiver. These had one state for all targets, and later one for all
 * recipients of an e-mail. Also deletes the rows of receivers that are no longer configured.
 */
export function migrateSentAlerts(receivers: readonly Receiver[]): void {
  const db = journalDatabase();
  const keys = new Set(receivers.map(({ key }) => key));
  db.transaction(() => {
    const copy = db.prepare(
      'INSERT INTO alertsTold (target, cluster, condition) SELECT ?, cluster, condition FROM alertsTold WHERE target = ?',
    );
    for (const { key, formerKey } of receivers) {
      copy.run(key, '');
      if (!keys.has(formerKey)) copy.run(key, formerKey);
    }
    const known = db.prepare<{ target: string }>('SELECT DISTINCT target FROM alertsTold').all();
    for (const { target } of known)
      if (!keys.has(target)) db.prepare('DELETE FROM alertsTold WHERE target = ?').run(target);
  })();
}
