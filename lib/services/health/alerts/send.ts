import 'server-only';
import { shortened } from '@/lib/api/errors';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { type Refused, sendMail } from './mail';
import { requestTarget, targetTimeoutMs } from './request';
import type { Condition, Notice } from './notices';
import { utcText } from './sentences';

export type MessageTarget = Exclude<AlertTarget, { type: 'alertmanager' }>;

export interface Addressed extends Notice {
  readonly label: string;
}

/** The limit for one message. The rest follow in the next. */
export const noticesMax = 100;
/** Slack cuts off the rest of a longer message. */
const slackCharsMax = 40_000;
/** Texts and links can quote paths of any length. With these limits one notice always fits, even if it is all escapes. */
const textCharsMax = 4_000;
const linkCharsMax = 2_000;

const byCluster = <Item extends Notice>(notices: readonly Item[]): Item[][] => [
  ...Map.groupBy(notices, ({ condition }) => condition.cluster).values(),
];

/** Selects the notices for one message. No cluster gets a second one before all have their first. */
export const firstOfEachCluster = (notices: readonly Notice[]): Notice[] =>
  byCluster(notices)
    .flatMap((own) => own.map((notice, turn) => ({ notice, turn })))
    .sort((one, other) => one.turn - other.turn)
    .slice(0, noticesMax)
    .map(({ notice }) => notice);

/** The text of an end begins with its outcome. */
const prefixes = { opened: '', escalated: 'Now critical: ', changed: 'Worse: ', ended: '' };

function lineOf({ event, eased, isFurther, others = [], label, condition }: Addressed): string {
  // The cut may split a surrogate pair, which is not valid Unicode.
  const text = shortened(condition.text, textCharsMax).replace(/\p{Surrogate}/gu, '');
  const since = utcText(condition.since);
  const prefix = eased !== undefined || others.length > 0 ? '' : isFurther ? 'Also: ' : prefixes[event];
  return `${label}: ${prefix}${text}${event === 'ended' || eased ? '' : ` (since ${since})`}`;
}

const withLink = (text: string, { link }: Condition, gap = ' '): string =>
  link === undefined ? text : `${text}${gap}${link}`;

const linkedLine = (notice: Addressed, gap: string): string =>
  (notice.condition.link?.length ?? 0) > linkCharsMax
    ? lineOf(notice)
    : withLink(lineOf(notice), notice.condition, gap);

/** Slack reads `<…>` as a link and `&` as an entity. */
const slackLine = (notice: Addressed): string =>
  linkedLine(notice, ' ').replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Returns how many of the first notices fit into one message. */
export function countThatFits(type: MessageTarget['type'], notices: readonly Addressed[]): number {
  if (type !== 'slack') return notices.length;
  let chars = 0;
  return notices.filter((notice) => (chars += slackLine(notice).length + 1) <= slackCharsMax).length;
}

function bodyFor(type: 'webhook' | 'slack', notices: readonly Addressed[]): unknown {
  if (type === 'slack') return { text: notices.map(slackLine).join('\n') };
  const alerts = notices.map(({ status, label, condition, incident, event, expired }) => {
    const { cluster, kind, tone, member, check, target, since, link, differences, unchecked } = condition;
    return {
      status,
      cluster,
      kind,
      tone,
      member,
      check,
      target,
      unchecked,
      since: new Date(since).toISOString(),
      text: withLink(condition.text, condition),
      link,
      differences,
      label,
      incident,
      event,
      reason: expired && 'unchecked',
    };
  });
  return { alerts };
}

/**
 * Throws if the target did not accept the notices. An e-mail goes to `recipients`, by default all of the target's.
 * Returns the recipients that the server rejected.
 */
export async function send(
  target: MessageTarget,
  selected: readonly Addressed[],
  recipients?: readonly string[],
): Promise<readonly Refused[]> {
  const notices = byCluster(selected).flat();
  if (target.type !== 'email') {
    await requestTarget(target.url.reveal(), { method: 'POST', body: bodyFor(target.type, notices) });
    return [];
  }
  const [first = ''] = notices.map(lineOf);
  const more = notices.length < 2 ? '' : ` (and ${notices.length - 1} more)`;
  const subject = `${first.split('\n')[0]!}${more}`;
  const text = notices.map((notice) => linkedLine(notice, '\n')).join('\n\n');
  const mail = { subject, text };
  return sendMail(target, recipients ?? target.to, mail, targetTimeoutMs);
}
